<script lang="ts">
  import { untrack } from 'svelte'
  import type { OwnQuestion } from '../../../../bridge/classroom'
  import { questionText as q } from '../../../i18n/questions'
  import { pickedFiles } from '../../../ui/pickedFiles'
  import type { ClassClient } from '../classClient.svelte'
  import { formatQuestions, parseQuestions } from './parseQuestions'
  import { readQuestionFile } from './questionFile'

  /** The text of the prepared questions, which is checked as it is typed, pasted or opened. */
  let { client, saved, onclose }: { client: ClassClient; saved: readonly OwnQuestion[]; onclose: () => void } = $props()
  const p = q.prepared
  const id = $props.id()
  /** One mistake in the layout can cause a problem in every question, so only the first are listed. */
  const MAX_PROBLEMS_SHOWN = 3
  let text = $state(untrack(() => formatQuestions(saved)))
  let field: HTMLTextAreaElement
  let failure = $state('')
  let caution = $state('')
  let isSaving = $state(false)
  const { problems, questions, skipped } = $derived(parseQuestions(text))
  const isEmpty = $derived(text.trim() === '')

  async function openFile(input: HTMLInputElement) {
    const [file] = pickedFiles(input)
    if (file === undefined) return
    const read = await readQuestionFile(file)
    failure = 'problem' in read ? p.fileProblem(file.name, read.problem) : ''
    caution = 'text' in read && read.isLegacy ? p.legacy(file.name) : ''
    if ('text' in read) text = read.text
  }

  function selectLine(line: number) {
    const lines = text.split('\n')
    const start = lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, 0)
    // Browsers scroll to the caret when the field gets the focus, but not to a selection.
    field.setSelectionRange(start, start)
    field.focus()
    field.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0))
  }

  async function save(event: SubmitEvent) {
    event.preventDefault()
    if (problems[0] !== undefined) return selectLine(problems[0].line)
    if (isSaving) return
    isSaving = true
    const rejection = await client.prepare(questions)
    isSaving = false
    if (rejection === null) onclose()
    else failure = rejection || p.notSaved
  }
</script>

<form class="stack" onsubmit={save}>
  <label for={id}>{p.label}</label>
  <p id="{id}-hint" class="small muted">{p.hint}</p>
  <textarea
    {id}
    dir="auto"
    rows="9"
    required={saved.length === 0}
    placeholder={p.example}
    aria-describedby="{id}-hint"
    aria-invalid={problems.length > 0}
    bind:this={field}
    bind:value={text}
    oninput={() => (failure = '')}></textarea>
  <div class="stack" role="status">
    {#each problems.slice(0, MAX_PROBLEMS_SHOWN) as problem, i (i)}
      <p class="error">
        {#if problem.code !== 'text-too-long'}<button
            class="link"
            type="button"
            onclick={() => selectLine(problem.line)}>{p.line(problem.line)}</button
          >:{/if}
        {q.problem(problem)}
      </p>
    {:else}
      {#if !isEmpty}<p>
          <strong>{p.found(questions.length, questions.filter(({ correct }) => correct !== null).length)}</strong>
          {#if skipped.length > 0}{p.skipped(skipped)}{/if}
        </p>{/if}
    {/each}
    {#if problems.length > MAX_PROBLEMS_SHOWN}<p class="small muted">
        {p.moreProblems(problems.length - MAX_PROBLEMS_SHOWN)}
      </p>{/if}
    {#if caution}<p class="caution">{caution}</p>{/if}
  </div>
  {#if failure}<p class="error" role="alert">{failure}</p>{/if}
  <div class="actions">
    <button class="button primary" type="submit">{isEmpty && saved.length > 0 ? p.removeAll : p.save}</button>
    <label class="button"
      >{p.open}<input class="visually-hidden" type="file" onchange={event => openFile(event.currentTarget)} /></label
    >
    {#if saved.length > 0}<button class="button" type="button" onclick={onclose}>{p.cancel}</button>{/if}
  </div>
</form>

<style>
  label[for] {
    font-weight: 600;
  }
  p {
    overflow-wrap: anywhere;
  }
  textarea {
    resize: vertical;
  }
</style>
