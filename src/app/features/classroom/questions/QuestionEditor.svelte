<script lang="ts">
  import { untrack } from 'svelte'
  import { MAX_PREPARED_QUESTIONS, questionsBeyond } from '#bridge/classroom/classQuestions'
  import type { OwnQuestion } from '#bridge/classroom/classroom'
  import { questionText as q } from '#app/i18n/classroom/questions'
  import { pickedFiles } from '#app/ui/pickedFiles'
  import type { ClassClient } from '../classClient.svelte'
  import { formatQuestions, parseQuestions } from './parseQuestions'
  import { readQuestionFile } from './questionFile'
  import QuestionPreview from './QuestionPreview.svelte'
  import { loadUnsaved, storeUnsaved, type Base } from './unsavedText'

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
  const currentList = (): Base => ({ revision: client.prepared?.revision, questions: replaces ? [...saved] : [] })
  const start = untrack(
    () => loadUnsaved(replaces) ?? { text: replaces ? formatQuestions(saved) : '', base: currentList() }
  )
  let text = $state(start.text)
  let base = $state.raw(start.base)
  let survivesReload = true
  let field: HTMLTextAreaElement
  let failure = $state('')
  let caution = $state('')
  let isSaving = $state(false)
  const { problems, questions, skipped } = $derived(parseQuestions(text))
  const isEmpty = $derived(text.trim() === '')
  const offersAsking = $derived(onask !== undefined && questions.length + problems.length <= 1)

  $effect(() => {
    const isChanged = text !== formatQuestions(base.questions)
    survivesReload = storeUnsaved(replaces, isChanged ? { text, base } : null) || !isChanged
  })

  function close() {
    if (replaces) storeUnsaved(replaces, null)
    else text = caution = failure = ''
    onclose()
  }

  /** Continues from the list that another screen has saved, and keeps the questions that it has added. */
  function takeInOtherChanges() {
    const added = questionsBeyond([...base.questions, ...questions], saved)
    if (added.length > 0) text = formatQuestions([...questions, ...added])
    base = currentList()
    failure = p.changed(added.length)
  }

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
    const addedCount = questionsBeyond(saved, questions).length
    if (!replaces && saved.length + addedCount > MAX_PREPARED_QUESTIONS) {
      failure = p.noRoom(saved.length, addedCount)
      return
    }
    failure = ''
    isSaving = true
    const rejection = await client.saveQuestions(questions, replaces ? (base.revision ?? '') : undefined)
    isSaving = false
    if (rejection === null) close()
    else if (rejection === '') failure = p.notSaved
    else if (replaces && client.prepared?.revision !== base.revision) takeInOtherChanges()
    else failure = rejection
  }
</script>

<svelte:window onbeforeunload={event => survivesReload || event.preventDefault()} />

<form class="stack" onsubmit={save}>
  <label for={id}>{replaces ? p.editLabel : p.label}</label>
  <p id="{id}-hint" class="small muted">{p.hint}</p>
  <textarea
    {id}
    dir="auto"
    rows={replaces || saved.length === 0 ? 9 : 5}
    required={!replaces}
    readonly={isSaving}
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
    <button class="button primary" type="submit">
      {#if isSaving}{p.saving}{:else}{isEmpty && replaces ? p.removeAll : p.save(questions.length)}{/if}
    </button>
    {#if offersAsking}<button class="button" type="button" onclick={askNow}>{p.askNow}</button>{/if}
    <label class="button">
      {p.open}<input class="visually-hidden" type="file" onchange={event => openFile(event.currentTarget)} />
    </label>
    {#if replaces}<button class="button" type="button" onclick={close}>{p.cancel}</button>{/if}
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
