<script lang="ts">
  import { fingerprintOf } from '#shared/classroom/classQuestions'
  import type { OwnQuestion } from '#shared/classroom/classroom'
  import { partsOf } from '#shared/classroom/questionParts'
  import { editorText } from '#app/i18n/class/questionEditor'
  import MarkedAnswers from './MarkedAnswers.svelte'
  import QuestionDetails from './QuestionDetails.svelte'
  import type { QuestionProblem } from '#shared/classroom/questionProblems'
  import { isProblem } from './reading.ts'

  interface Props {
    entries: readonly (OwnQuestion | QuestionProblem)[]
    /** The fingerprints of the questions to save, or null if there is nothing to choose. */
    ticked: ReadonlySet<string> | null
    ontick: (questions: OwnQuestion[], isTicked: boolean) => void
    onshowline: (line: number) => void
  }
  /**
   * Shows questions as a student's phone will, but with the correct answers, so that a misreading is plain to see.
   * A question that cannot be used has its problem in its place.
   */
  let { entries, ticked, ontick, onshowline }: Props = $props()
  const preparedText = editorText.prepared
  const usable = $derived(entries.flatMap(entry => (isProblem(entry) ? [] : entry)))
</script>

<section class="stack" aria-label={preparedText.preview}>
  {#if usable.length > 0}
    <p><strong>{preparedText.preview}.</strong> <span class="small muted">{preparedText.previewMore}</span></p>
  {/if}
  {#if ticked !== null}
    <p class="flow">
      <button class="link" type="button" onclick={() => ontick(usable, true)}>{preparedText.tickAll}</button>
      <button class="link" type="button" onclick={() => ontick(usable, false)}>{preparedText.tickNone}</button>
    </p>
  {/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ol tabindex="0" aria-label={preparedText.list}>
    {#each entries as entry, i (i)}
      {#if isProblem(entry)}
        <li class="question unusable">
          <p class="error">
            {#if entry.code !== 'text-too-long'}
              <button class="link" type="button" onclick={() => onshowline(entry.line)}>
                {preparedText.line(entry.line)}
              </button>:
            {/if}
            {editorText.problem(entry)}
          </p>
        </li>
      {:else}
        {const { correct, options, text } = $derived(entry)}
        <li class={['question', { 'with-code': partsOf(text).code !== null }]}>
          <label>
            {#if ticked !== null}
              <input
                type="checkbox"
                checked={ticked.has(fingerprintOf(entry))}
                onchange={event => ontick([entry], event.currentTarget.checked)}
              />
            {/if}
            <strong><bdi>{partsOf(text).heading}</bdi></strong>
          </label>
          <QuestionDetails {text} />
          <MarkedAnswers question={entry} />
          {#if new Set(options).size < options.length}<p class="caution small">{preparedText.sameAnswers}</p>{/if}
          {#if correct === null}<p class="small muted">{preparedText.unscored}</p>{/if}
        </li>
      {/if}
    {/each}
  </ol>
</section>

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 16rem), 1fr));
    grid-auto-rows: max-content;
    gap: var(--gap-3);
    /* The button that saves must stay near, however large the bank is. */
    overflow-y: auto;
    max-height: 65svh;
  }
  p {
    max-width: none;
    overflow-wrap: anywhere;
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  input {
    flex: none;
  }
  bdi {
    overflow-wrap: anywhere;
  }
  .question {
    display: grid;
    gap: var(--gap-2);
    align-content: start;
    padding: var(--gap-3);
    border-radius: var(--radius);
    background: var(--ground);
  }
  .with-code {
    grid-column: 1 / -1;
  }
  .unusable {
    background: var(--bad-soft);
  }
</style>
