<script lang="ts">
  import { untrack } from 'svelte'
  import { MAX_PREPARED_QUESTIONS } from '#bridge/classroom/classQuestions'
  import type { OwnQuestion } from '#bridge/classroom/classroom'
  import { questionText as q } from '#app/i18n/classroom/questions'
  import { pickedFiles } from '#app/ui/pickedFiles'
  import type { ClassClient } from '../classClient.svelte'
  import { formatQuestions, parseQuestions } from './parseQuestions'
  import { readQuestionFile } from './questionFile'
  import QuestionPreview from './QuestionPreview.svelte'

  interface Props {
    client: ClassClient
    saved: readonly OwnQuestion[]
    /** Whether the text starts as the saved questions and replaces them. Otherwise it adds to them. */
    replaces?: boolean
    /** Asks one question without saving it, and resolves to whether it was asked. */
    onask?: (question: OwnQuestion) => Promise<boolean>
    onclose: () => void
  }
  /** The text of the teacher's questions, which is checked and previewed as it is typed, pasted or opened. */
  let { client, saved, replaces = false, onask, onclose }: Props = $props()
  const p = q.prepared
  const id = $props.id()
  /** One mistake in the layout can cause a problem in every question, so only the first are listed. */
  const MAX_PROBLEMS_SHOWN = 3
  let text = $state(untrack(() => (replaces ? formatQuestions(saved) : '')))
  let field: HTMLTextAreaElement
  let failure = $state('')
  let caution = $state('')
  let isSaving = $state(false)
  const { problems, questions, skipped } = $derived(parseQuestions(text))
  const isEmpty = $derived(text.trim() === '')
  const offersAsking = $derived(onask !== undefined && questions.length + problems.length <= 1)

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

  async function askNow() {
    const [question] = questions
    if (question === undefined) return selectLine(problems[0]?.line ?? 1)
    if (await onask?.(question)) text = caution = ''
  }

  async function save(event: SubmitEvent) {
    event.preventDefault()
    if (problems[0] !== undefined) return selectLine(problems[0].line)
    if (isSaving) return
    const kept = replaces ? [] : saved.map(({ correct, options, text }) => ({ correct, options, text }))
    if (kept.length + questions.length > MAX_PREPARED_QUESTIONS) {
      failure = p.noRoom(kept.length, questions.length)
      return
    }
    isSaving = true
    const rejection = await client.prepare([...kept, ...questions])
    isSaving = false
    if (rejection !== null) {
      failure = rejection || p.notSaved
      return
    }
    text = caution = failure = ''
    onclose()
  }
</script>

<form class="stack" onsubmit={save}>
  <label for={id}>{replaces ? p.editLabel : p.label}</label>
  <p id="{id}-hint" class="small muted">{p.hint}</p>
  <textarea
    {id}
    dir="auto"
    rows={replaces || saved.length === 0 ? 9 : 5}
    required={!replaces}
    placeholder={p.example}
    aria-describedby="{id}-hint"
    aria-invalid={problems.length > 0}
    bind:this={field}
    bind:value={text}
    oninput={() => (failure = '')}></textarea>
  <div class="stack" role="status">
    {#each problems.slice(0, MAX_PROBLEMS_SHOWN) as problem, i (i)}
      <p class="error">
        {#if problem.code !== 'text-too-long'}
          <button class="link" type="button" onclick={() => selectLine(problem.line)}>
            {p.line(problem.line)}
          </button>:
        {/if}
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
  {#if questions.length > 0}<QuestionPreview {questions} />{/if}
  {#if failure}<p class="error" role="alert">{failure}</p>{/if}
  <div class="actions">
    <button class="button primary" type="submit">{isEmpty && replaces ? p.removeAll : p.save(questions.length)}</button>
    {#if offersAsking}<button class="button" type="button" onclick={askNow}>{p.askNow}</button>{/if}
    <label class="button">
      {p.open}<input class="visually-hidden" type="file" onchange={event => openFile(event.currentTarget)} />
    </label>
    {#if replaces}<button class="button" type="button" onclick={onclose}>{p.cancel}</button>{/if}
  </div>
  {#if saved.length === 0}<p class="small muted">{p.kept}</p>{/if}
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
