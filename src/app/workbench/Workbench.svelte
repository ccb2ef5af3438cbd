<script module lang="ts">
  import type { Outcome } from './protocolRuns.svelte.ts'

  /** What the workbench showed when the user left it, and for which draft and task. */
  let left: { key: string; outcome: Outcome | null } | null = null
</script>

<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte'
  import type { CheckOptions, CheckResult, FaultModel } from '#shared/workbench/workbench'
  import { WorkbenchClient } from '#shared/workbench/workbenchClient'
  import { draftText } from '#app/i18n/ui/drafts'
  import { workbenchText as text } from '#app/i18n/lab/workbench'
  import { browserStorage } from '#app/session/browserStorage'
  import { useApp } from '#app/session/appContext'
  import DisclosureList from '#app/ui/DisclosureList.svelte'
  import EarlierVersions from '#app/ui/EarlierVersions.svelte'
  import type { EditorProblem } from '../ui/editor/editorProblem.ts'
  import CodeEditor from '../ui/editor/CodeEditor.svelte'
  import ApiReference from './ApiReference.svelte'
  import DraftActions from './DraftActions.svelte'
  import { ProtocolDraft } from './protocolDraft.svelte.ts'
  import { ProtocolRuns } from './protocolRuns.svelte.ts'
  import ResultPane from './ResultPane.svelte'
  import SearchSettings from './SearchSettings.svelte'
  import { fileNameOf, openQuery, type Opened } from './sharing.ts'
  import { spawnWorker } from './spawnWorker.ts'

  /** A protocol's editor beside its result. Recreate the component for another `draftKey`. */
  let {
    draftKey,
    original,
    options,
    planted = null,
    onresult,
    passed,
    children
  }: {
    draftKey: string
    original: string
    /** Fixes the search. Without it, the user chooses. */
    options?: CheckOptions
    /** The line of `original` that holds a planted bug. The workbench then attacks at once. */
    planted?: { line: number; text: string; name: string; seed?: number | undefined } | null
    /** `isLinked` marks the code of a link, which is someone else's until the user changes it. */
    onresult?: (result: CheckResult, source: string, isLinked: boolean) => void
    /** Shown in the result while the code in the editor is code that survived the search. */
    passed?: Snippet<[source: string]>
    /** Shown above the editor. `bugLine` is 0 without the planted bug. */
    children?: Snippet<[bugLine: number]>
  } = $props()

  const { router } = useApp()
  /** A corrected assignment keeps its draft, but must judge it again. */
  const outcomeKey = untrack(() => JSON.stringify([draftKey, options]))
  const draft = untrack(() => new ProtocolDraft(browserStorage(), draftKey, original))
  const client = new WorkbenchClient(spawnWorker)
  const runs = untrack(() => new ProtocolRuns(client, draft, options?.checks))
  const address = untrack(() => `#/lab/${router.route.screen === 'lab' ? router.route.path : ''}`)

  let settings = $state<SearchSettings>()
  let syntaxProblems = $state.raw<EditorProblem[]>([])
  let goTo = $state.raw(untrack(() => planted && { line: planted.line, keepsFocus: true }))
  let notice = $state<keyof typeof text.openProblems | 'replaced' | null>(null)
  let isWide = $state(false)
  let isDestroyed = false

  const isStale = $derived(runs.outcome !== null && runs.outcome.source !== draft.source)
  /** Read from the text, because the settings must follow an edit before the code has run. */
  const model = $derived<FaultModel>(/^[^/\n]*\bmodel\s*=\s*['"`]byzantine/m.test(draft.source) ? 'byzantine' : 'crash')
  const bugLine = $derived(planted === null ? 0 : draft.source.split('\n').indexOf(planted.text) + 1)
  const problems = $derived.by((): EditorProblem[] => {
    const error = isStale ? null : runs.outcome?.error
    return [
      ...(error?.line ? [{ line: error.line, severity: 'error' as const, message: error.message }] : syntaxProblems),
      ...(bugLine > 0
        ? [{ line: bugLine, severity: 'warning' as const, message: text.plantedHere(planted!.name) }]
        : [])
    ]
  })

  async function attack() {
    const chosen = options ?? settings?.chosenOptions()
    if (!chosen) return
    const { isPreview, source } = draft
    const result = await runs.attack(chosen)
    if (result !== null) onresult?.(result, source, isPreview)
  }

  /** Fills the result pane for code that was just opened. */
  function showFirstResult() {
    if (draft.scenario !== null) void runs.replay(draft.scenario)
    else void (planted === null ? runs.run() : attack())
  }

  function open(opened: Opened) {
    if (typeof opened === 'string') return void (notice = opened)
    const isReplaced = draft.replace(opened.source, opened.scenario)
    notice = opened.isScenarioUnreadable ? 'scenario' : isReplaced ? 'replaced' : null
    router.replace(address)
    showFirstResult()
  }

  const restore = (source: string) => open({ source, scenario: draft.scenario, isScenarioUnreadable: false })

  async function followLink(query: string) {
    const opened = await openQuery(query)
    if (isDestroyed) return
    if (opened === null || typeof opened === 'string') {
      draft.load()
      notice = opened
    } else {
      draft.preview(opened.source, opened.scenario)
      notice = opened.isScenarioUnreadable ? 'scenario' : null
    }
    const kept = left?.key === outcomeKey ? left.outcome : null
    left = null
    if (kept?.source === draft.source && !draft.isPreview) runs.outcome = kept
    else showFirstResult()
  }

  function edit(source: string) {
    if (source === draft.source) return
    // A reload must now show the draft, and not the link's code again.
    if (draft.isPreview) router.replace(address)
    notice = null
    draft.edit(source)
  }

  function runOnEnter(event: KeyboardEvent) {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    void (event.shiftKey ? runs.run() : attack())
  }

  function stopOnEscape({ key, defaultPrevented }: KeyboardEvent) {
    if (key === 'Escape' && !defaultPrevented && document.querySelector('dialog[open]') === null) runs.stop()
  }

  $effect(() => {
    const { route } = router
    if (route.screen === 'lab' && `#/lab/${route.path}` === address) void followLink(route.query)
  })
  $effect(() => draft.follow())
  onDestroy(() => {
    isDestroyed = true
    // The outcome of an unfinished search says how far it got.
    if (runs.progress?.phase !== 'start') runs.stop()
    left = { key: outcomeKey, outcome: runs.outcome }
    client.stop()
  })
</script>

<svelte:window onkeydowncapture={runOnEnter} onkeydown={stopOnEscape} />

<div class={['workbench', isWide && 'wide-editor']}>
  {#if children}<div class="intro stack">{@render children(bugLine)}</div>{/if}
  <div class="code stack">
    {#if notice === 'replaced'}
      <p class="caution small" role="status">
        {text.replaced}
        <button class="link" type="button" onclick={() => restore(draft.earlier[0]!.source)}>{text.undo}</button>
      </p>
    {:else if notice !== null}
      <p class="caution small" role="alert">{text.openProblems[notice]}</p>
    {/if}
    {#if draft.isPreview && draft.hasOwnCode}
      <p class="caution small">{text.fromLink} <a href={address}>{text.showDraft}</a></p>
    {:else if !draft.isSaved && !draft.isPreview && draft.source !== original}
      <p class="caution small" role="alert">{text.notSaved}</p>
    {/if}
    <CodeEditor
      value={draft.source}
      language="javascript"
      label={text.code}
      completes={{ name: 'node', members: text.members }}
      {problems}
      {goTo}
      onchange={edit}
      onsyntax={found => (syntaxProblems = found)}
    />
  </div>
  <div class="result">
    <ResultPane {runs} {isStale} onattack={attack} ongoto={line => (goTo = { line, keepsFocus: false })}>
      {#if runs.outcome?.tone === 'passed' && runs.progress === null && !isStale}{@render passed?.(draft.source)}{/if}
    </ResultPane>
  </div>
  <div class="stack">
    <DraftActions {draft} {address} fileName={fileNameOf(draftKey.replace(/^assignment./, ''), 'js')} onopen={open}>
      <button class="button widen" type="button" title={text.widthHint} onclick={() => (isWide = !isWide)}>
        {isWide ? text.narrow : text.widen}
      </button>
    </DraftActions>
    <DisclosureList>
      <ApiReference />
      {#if options === undefined}<SearchSettings bind:this={settings} {model} firstSeed={planted?.seed} />{/if}
      <EarlierVersions
        versions={draft.earlier}
        describe={({ source }) => draftText.lines(source)}
        onrestore={({ source }) => restore(source)}
      />
    </DisclosureList>
  </div>
</div>

<style>
  .workbench {
    --editor-font-size: var(--step-small);
    /* In a single column, the buttons that run the code and their verdict stay in view below it. */
    --editor-height: clamp(14rem, 100svh - 29.5rem, 26rem);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
    gap: var(--gap-2) var(--gap-4);
  }
  .widen {
    display: none;
  }
  @media (min-width: 960px) {
    .workbench {
      --editor-height: max(20rem, 100vh - 24rem);
      grid-template: auto auto 1fr / minmax(0, 9fr) minmax(0, 11fr);
    }
    /* Room for the references' lines of 100 characters. */
    .wide-editor {
      grid-template-columns: minmax(0, 1fr) 24rem;
    }
    .result {
      grid-area: 1 / 2 / -1;
    }
    .widen {
      display: inline-flex;
    }
  }
</style>
