<script lang="ts">
  import { untrack } from 'svelte'
  import { SvelteMap } from 'svelte/reactivity'
  import { fingerprintOf, MAX_PREPARED_QUESTIONS, questionsBeyond } from '#shared/classroom/classQuestions'
  import type { OwnQuestion } from '#shared/classroom/classroom'
  import { editorText } from '#app/i18n/class/questionEditor'
  import { pickedFiles } from '#app/ui/pickedFiles'
  import type { ClassClient } from '../classClient.svelte.ts'
  import ColumnPicker from './ColumnPicker.svelte'
  import KeyPicker from './KeyPicker.svelte'
  import { checkQuestions, formatQuestions } from './parseQuestions.ts'
  import { readQuestionFile } from './questionFile.ts'
  import QuestionPreview from './QuestionPreview.svelte'
  import { isProblem } from './reading.ts'
  import { loadUnsaved, storeUnsaved, type Base } from './unsavedText.ts'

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
  const preparedText = editorText.prepared
  const id = $props.id()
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
  let isPartlySaved = $state(false)
  const { entries, skipped, table, keyChoices, hasFinalStars } = $derived(checkQuestions(text))
  const problems = $derived(entries.filter(isProblem))
  const questions = $derived(entries.flatMap(entry => (isProblem(entry) ? [] : entry)))
  const freePlaces = $derived(MAX_PREPARED_QUESTIONS - (replaces ? 0 : saved.length))
  const countNew = (some: readonly OwnQuestion[]) => (replaces ? some : questionsBeyond(saved, some)).length
  /** The teacher's ticks, by fingerprint. The others follow from whether all questions fit. */
  const ticks = new SvelteMap<string, boolean>()
  const doAllFit = $derived(countNew(questions) <= freePlaces)
  const chosen = $derived(questions.filter(question => ticks.get(fingerprintOf(question)) ?? doAllFit))
  const isAllChosen = $derived(chosen.length === entries.length)
  const isEmpty = $derived(text.trim() === '')
  /** Until the teacher has explained a table, each of its rows would show the same problem. */
  const awaitsChoice = $derived(questions.length === 0 && (table !== undefined || keyChoices !== undefined))
  const showsPreview = $derived(entries.length > 0 && !awaitsChoice)
  /** The numbers of the asked questions that this edit rewords or deletes. The class cannot know which it is. */
  const detached = $derived.by(() => {
    if (!replaces || problems.length > 0) return []
    const wordingOf = (question: OwnQuestion) => fingerprintOf({ ...question, correct: null })
    const kept = new Set(questions.map(wordingOf))
    return (client.prepared?.questions ?? []).flatMap((each, i) =>
      each.isAsked && !kept.has(wordingOf(each)) ? i + 1 : []
    )
  })
  const offersAsking = $derived(onask !== undefined && entries.length <= 1)

  $effect(() => {
    const isChanged = text !== formatQuestions(base.questions)
    survivesReload = storeUnsaved(replaces, isChanged ? { text, base } : null) || !isChanged
  })

  function close() {
    if (replaces) storeUnsaved(replaces, null)
    else text = caution = failure = ''
    ticks.clear()
    isPartlySaved = false
    onclose()
  }

  /** Continues from the list that another screen has saved, and keeps the questions that it has added. */
  function takeInOtherChanges() {
    const added = questionsBeyond([...base.questions, ...questions], saved)
    if (added.length > 0) text = formatQuestions([...questions, ...added])
    base = currentList()
    failure = preparedText.changed(added.length)
  }

  async function openFile(input: HTMLInputElement) {
    const [file] = pickedFiles(input)
    if (file === undefined) return
    const read = await readQuestionFile(file)
    failure = 'problem' in read ? preparedText.fileProblem(file.name, read.problem) : ''
    caution = ''
    if ('problem' in read) return
    if (read.sheet !== undefined) caution = preparedText.sheet(read.sheet)
    text = read.text
    isPartlySaved = false
    ticks.clear()
  }

  function tick(some: readonly OwnQuestion[], isTicked: boolean) {
    for (const question of some) ticks.set(fingerprintOf(question), isTicked)
    failure = ''
  }

  /** The text stays, because the teacher may want to mend the other questions. */
  function noteSaved() {
    caution = preparedText.partlySaved(chosen.length)
    isPartlySaved = true
    tick(chosen, false)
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
    // An edit that left out a question with a mistake would delete it.
    if (problems[0] !== undefined && (replaces || questions.length === 0)) return selectLine(problems[0].line)
    if (isSaving) return
    failure = countNew(chosen) > freePlaces ? preparedText.noRoom(freePlaces, countNew(chosen)) : ''
    if (chosen.length === 0 && questions.length > 0) failure = preparedText.noneTicked
    if (failure !== '') return
    isSaving = true
    const rejection = await client.saveQuestions(chosen, replaces ? (base.revision ?? '') : undefined)
    isSaving = false
    if (rejection === null && (replaces || isAllChosen)) close()
    else if (rejection === null) noteSaved()
    else if (rejection === '') failure = preparedText.notSaved
    else if (replaces && client.prepared?.revision !== base.revision) takeInOtherChanges()
    else failure = rejection
  }
</script>

<svelte:window onbeforeunload={event => survivesReload || event.preventDefault()} />

<form class="stack" onsubmit={save}>
  <label for={id}>{replaces ? preparedText.editLabel : preparedText.label}</label>
  <p id="{id}-hint" class="small muted">{preparedText.hint}</p>
  <textarea
    {id}
    dir="auto"
    rows={replaces || saved.length === 0 ? 9 : 5}
    required={!replaces}
    readonly={isSaving}
    placeholder={preparedText.example}
    aria-describedby="{id}-hint"
    aria-invalid={problems.length > 0}
    bind:this={field}
    bind:value={text}
    oninput={() => (failure = '')}
  ></textarea>
  <div class="stack" role="status">
    {#if !isEmpty && showsPreview}
      <p>
        <strong>
          {preparedText.found(questions.length, questions.filter(({ correct }) => correct !== null).length)}
        </strong>
        {#if problems.length > 0}<span class="error">{preparedText.unusable(problems.length)}</span>{/if}
        {#if !doAllFit}{preparedText.choose(freePlaces)}{/if}
        {#if skipped.length > 0}{preparedText.skipped(skipped)}{/if}
        {#if hasFinalStars}{preparedText.finalStars}{/if}
      </p>
    {/if}
  </div>
  {#if table}
    {#key table}<ColumnPicker {table} onpick={picked => (text = picked)} />{/key}
  {/if}
  {#if keyChoices}<KeyPicker choices={keyChoices} {entries} onpick={picked => (text = picked)} />{/if}
  {#if showsPreview}
    <QuestionPreview
      {entries}
      ticked={entries.length > 1 && questions.length > 0 ? new Set(chosen.map(fingerprintOf)) : null}
      ontick={tick}
      onshowline={selectLine}
    />
  {/if}
  <div role="status">
    {#if detached.length > 0}<p class="caution">{preparedText.detached(detached)}</p>{/if}
    {#if caution}<p class="caution">{caution}</p>{/if}
  </div>
  {#if failure}<p class="error" role="alert">{failure}</p>{/if}
  <div class="actions">
    <button class="button primary" type="submit">
      {#if isSaving}
        {preparedText.saving}
      {:else}
        {isEmpty && replaces
          ? preparedText.removeAll
          : isAllChosen || questions.length === 0
            ? preparedText.save(questions.length)
            : preparedText.saveSome(chosen.length, entries.length)}
      {/if}
    </button>
    {#if isPartlySaved && !isEmpty}
      <button class="button" type="button" onclick={close}>{preparedText.clear}</button>
    {/if}
    {#if offersAsking}<button class="button" type="button" onclick={askNow}>{preparedText.askNow}</button>{/if}
    <label class="button">
      {preparedText.open}<input class="visually-hidden" type="file" onchange={event => openFile(event.currentTarget)} />
    </label>
    {#if replaces}<button class="button" type="button" onclick={close}>{preparedText.cancel}</button>{/if}
  </div>
  {#if saved.length === 0}<p class="small muted">{preparedText.kept}</p>{/if}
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
