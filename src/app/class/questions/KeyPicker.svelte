<script lang="ts">
  import type { OwnQuestion } from '#shared/classroom/classroom'
  import { partsOf } from '#shared/classroom/questionParts'
  import { editorText } from '#app/i18n/class/questionEditor'
  import { withExamples } from './keyExamples.ts'
  import MarkedAnswers from './MarkedAnswers.svelte'
  import QuestionDetails from './QuestionDetails.svelte'
  import type { QuestionProblem } from '#shared/classroom/questionProblems'
  import { isProblem, type KeyChoice } from './reading.ts'

  interface Props {
    choices: readonly KeyChoice[]
    entries: readonly (OwnQuestion | QuestionProblem)[]
    onpick: (text: string) => void
  }
  /** Asks the teacher what the numbers of the correct answers mean, and shows one question in each reading. */
  let { choices, entries, onpick }: Props = $props()
  const text = editorText.keys
</script>

<fieldset class="stack">
  <legend><strong>{text.heading}</strong></legend>
  <p class="small muted">{text.more}</p>
  <div class="readings">
    {#each withExamples(choices, entries) as { meaning, example, text: picked } (meaning)}
      <div class="reading" role="group" aria-label={text.meanings[meaning]}>
        {#if example && isProblem(example)}
          <p class="error">{editorText.problem(example)}</p>
        {:else if example}
          <p>
            <strong><bdi>{partsOf(example.text).heading}</bdi></strong>
          </p>
          <QuestionDetails text={example.text} />
          <MarkedAnswers question={example} />
        {/if}
        <button class="button primary" type="button" onclick={() => onpick(picked)}>{text.meanings[meaning]}</button>
      </div>
    {/each}
  </div>
</fieldset>

<style>
  fieldset {
    padding: var(--gap-3);
    border: 1px solid var(--edge);
    border-radius: var(--radius);
  }
  .readings {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 14rem), 1fr));
    gap: var(--gap-3);
  }
  .reading {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-2);
    align-content: start;
    padding: var(--gap-3);
    border-radius: var(--radius);
    background: var(--ground);
  }
  p {
    overflow-wrap: anywhere;
  }
</style>
