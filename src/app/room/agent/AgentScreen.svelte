<script lang="ts">
  import { onMount, tick } from 'svelte'
  import { PRESETS, type ExampleName, type PresetName } from '#agent/config/presets'
  import type { AgentProgram } from '#agent/config/config'
  import { formatScore } from '#shared/match/matchRanking'
  import type { DryRunRow } from '#shared/views/agents'
  import { agentText } from '../../i18n/agent/agent.ts'
  import { draftText } from '../../i18n/ui/drafts.ts'
  import { agentMatchText } from '../../i18n/agent/agentMatch.ts'
  import { largeRoomText } from '../../i18n/node/nodeRole.ts'
  import { useApp } from '../../session/appContext.ts'
  import { HAND_PLAY_HREF, type Route } from '../../session/navigation/routes.ts'
  import type { RememberedProgram } from '../../session/node/agentPrograms.ts'
  import { browserStorage } from '../../session/browserStorage.ts'
  import type { EditorProblem } from '../../ui/editor/editorProblem.ts'
  import { AgentEditor } from './agentEditor.svelte.ts'
  import { commonText } from '../../i18n/index.ts'
  import DisclosureList from '../../ui/DisclosureList.svelte'
  import EarlierVersions from '../../ui/EarlierVersions.svelte'
  import FailedPart from '../../ui/FailedPart.svelte'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'
  import { hasBacking } from '../backing/hasBacking.ts'
  import OwnChance from '../backing/OwnChance.svelte'
  import { nameToJoinUnder } from '../joining/chosenName.svelte.ts'
  import { hasOpinions } from '../live/turnSummary.ts'
  import SocialActivity from './SocialActivity.svelte'
  import AgentActivity from './AgentActivity.svelte'
  import ProposalAttempts from './ProposalAttempts.svelte'
  import CodeEditor from '../../ui/editor/CodeEditor.svelte'
  import ConfigForm from './editor/ConfigForm.svelte'
  import DraftProblems from './editor/DraftProblems.svelte'
  import DraftTools from './editor/DraftTools.svelte'
  import { draftMatch } from './match/draftMatch.svelte.ts'
  import { fetchAgentFile } from './presetProgram.ts'
  import DryRunTable from './DryRunTable.svelte'
  import PresetCards, { type ReadyProgram } from './PresetCards.svelte'
  import ScriptPane from './editor/ScriptPane.svelte'
  import SharedAgent from './SharedAgent.svelte'
  import '../../ui/cards.css'

  /**
   * The Agent screen: an editor for the draft, as a script, a form or TOML, beside the draft's match
   * against the house agents. Below are the presets, and what the running agent did in the room.
   */
  let { route }: { route: Extract<Route, { screen: 'agent' }> } = $props()
  const { session, announcer, router } = useApp()
  const text = agentText.editor

  const editor = new AgentEditor(browserStorage())
  $effect(editor.follow)
  let files = $state.raw<ReadonlyMap<PresetName, string>>(new Map())
  let hasLoadFailed = $state(false)
  let view = $state<'form' | 'toml' | 'script'>(editor.resumed && !editor.draft.scripted ? 'form' : 'script')
  let trialColumn = $state<HTMLElement>()
  let goTo = $state.raw<{ line: number } | null>(null)
  let syntaxProblems = $state.raw<readonly EditorProblem[]>([])
  let failure = $state('')
  /** The card whose button last started an agent, and which therefore reports how that goes. */
  let ranFrom = $state<'editor' | 'presets'>('editor')
  let busy = $state(false)
  let dryRunRows = $state.raw<readonly DryRunRow[] | null>(null)
  /**
   * The agent program that was running before the user last pressed "Run in the room", kept for undo. A null
   * `program` means the default agent.
   */
  let replaced = $state.raw<{ program: RememberedProgram | null } | null>(null)

  const isChaos = $derived(session.live && hasOpinions(session.view.status))
  /** How the draft is tried. A chaos room starts with the contest that has its own rules. */
  let trial = $derived<'match' | 'contest'>(isChaos ? 'contest' : 'match')
  const scriptProblems = $derived(editor.draft.scripted ? syntaxProblems : [])
  /** The error of the last match, for as long as the script is the one that played. */
  const matchProblems = $derived.by((): EditorProblem[] => {
    const own = draftMatch.verdict?.own
    if (!own?.problem || own.entrant.program.script !== editor.program.script) return []
    const { line, message } = own.problem
    return [{ line, message, severity: 'error' }]
  })
  const markedProblems = $derived([...scriptProblems, ...matchProblems])
  const isValid = $derived(editor.isValid && scriptProblems.length === 0)
  const currentProgram = $derived(session.full ? session.tab.agent.program : null)
  const running = $derived.by(() => {
    if (!session.full) return null
    if (currentProgram === null) return 'default'
    // Until the presets have loaded, it is unknown whether the program is one of them.
    if (files.size === 0 && !hasLoadFailed) return null
    return PRESETS.find(name => currentProgram.script === null && files.get(name) === currentProgram.toml) ?? 'own'
  })
  /** Running a script again renews its spend limit, so that stays possible once it has spent anything. */
  const hasSpent = $derived(session.full && (session.node.agent?.script?.spent ?? 0) > 0)
  const isAlreadyRunning = $derived(
    !hasSpent && currentProgram?.toml === editor.draft.toml && currentProgram.script === editor.program.script
  )
  const joinName = $derived(session.settings.name ?? editor.config.name ?? nameToJoinUnder(session))
  /** A new user's draft is blank until the starter has arrived. */
  const isBlank = $derived(files.size === 0 && !hasLoadFailed && editor.draft.toml + editor.draft.script === '')
  const starting = $derived(session.tab.phase === 'starting')

  async function loadPresets() {
    hasLoadFailed = false
    try {
      const fetchPreset = async (name: PresetName) => [name, await fetchAgentFile(`${name}.toml`)] as const
      const [script, ...presets] = await Promise.all([fetchAgentFile('starter.js'), ...PRESETS.map(fetchPreset)])
      files = new Map(presets)
      if (editor.resumed || editor.draft.toml !== '') return
      // A new user starts from the starter script, and from the basic preset, whose comments explain every setting.
      const toml = files.get('basic')!
      editor.replace(editor.draft.script === '' ? { toml, script, scripted: true } : { toml }, 'preset')
    } catch {
      hasLoadFailed = true
    }
  }
  onMount(() => void loadPresets())

  function choosePreset(name: PresetName) {
    editor.replace({ toml: files.get(name) ?? editor.draft.toml, scripted: false }, `preset ${name}`)
    if (view === 'script') view = 'form'
  }

  async function loadExample(name: ExampleName | 'starter') {
    try {
      editor.replace({ script: await fetchAgentFile(`${name}.js`), scripted: true }, `example ${name}`)
    } catch {
      hasLoadFailed = true
    }
  }

  async function runPreset(name: ReadyProgram) {
    ranFrom = 'presets'
    if (name === 'default') return run(null)
    // On a slow link, the user can press the button before the presets have arrived.
    if (!files.has(name)) {
      busy = true
      await loadPresets()
      busy = false
      if (hasLoadFailed) return
    }
    choosePreset(name)
    return run(editor.program)
  }

  function runDraft() {
    ranFrom = 'editor'
    return run(editor.program)
  }

  /** @param program null for the default program */
  async function run(program: RememberedProgram | null) {
    busy = true
    try {
      // A light node cannot propose blocks, so running an agent requires a full node.
      if (session.tab.role.current === 'light') await session.tab.changeRole('full')
      if (!session.live) await session.tab.join(null, joinName)
      // The room has turned out to be large. The screen now says what running the agent would download.
      if (session.tab.role.isLightForSize) return
      const before = currentProgram
      if (session.live && (await switchTo(program, { renewsSpendLimit: true }))) replaced = { program: before }
    } finally {
      busy = false
    }
  }

  async function switchTo(program: RememberedProgram | null, options = { renewsSpendLimit: false }): Promise<boolean> {
    const result = await session.tab.agent.run(program, options)
    failure = result.ok ? '' : result.message
    if (result.ok) announcer.announceNow(agentText.ran(result.value.fromHeight), { isOnScreen: true })
    return result.ok
  }

  async function undoRun() {
    if (replaced !== null && (await switchTo(replaced.program))) replaced = null
  }

  const stopScript = () => switchTo({ ...(currentProgram ?? editor.program), script: null })

  async function dryRun() {
    ranFrom = 'editor'
    failure = ''
    busy = true
    try {
      const result = await session.tab.ask(api => api.dryRun(editor.program))
      if (result.ok) dryRunRows = result.value
      else failure = result.message
    } finally {
      busy = false
    }
  }

  function goToLine(where: 'toml' | 'script', line: number | null) {
    view = where
    if (line !== null) goTo = { line }
  }

  async function goToSetting(path: string) {
    view = 'form'
    await tick()
    const field = document.querySelector(`[data-setting="${path}"]`)
    field?.querySelector<HTMLElement>('input, select')?.focus({ preventScroll: true })
    field?.scrollIntoView({ block: 'center' })
  }

  async function runMatch() {
    const [syntaxError] = scriptProblems
    if (!editor.isValid) return goToLine('toml', editor.problems.find(({ severity }) => severity === 'error')!.line)
    if (syntaxError && view === 'script') return goToLine('script', syntaxError.line)
    trial = 'match'
    // On a narrow screen, the match is below the editor.
    if (!matchMedia('(min-width: 60em)').matches) trialColumn?.scrollIntoView({ block: 'start' })
    if (!(await draftMatch.start(editor.program))) return
    const score = formatScore(draftMatch.verdict!.own.score.mean)
    announcer.announceNow(agentMatchText.finished(score), { isOnScreen: router.route.screen === 'agent' })
  }

  /** It runs before the code editor, in which the same key would insert a line. */
  function runOnKey(event: KeyboardEvent) {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || route.shared !== null) return
    if ((event.target as Element).closest('a, dialog')) return
    event.preventDefault()
    event.stopPropagation()
    if (!event.repeat && !isBlank) void runMatch()
  }

  function openSharedAgent({ toml, script }: AgentProgram) {
    editor.replace(script === null ? { toml, scripted: false } : { toml, script, scripted: true }, 'shared')
    view = script === null ? 'form' : 'script'
    router.go('#/agent')
  }
</script>

<svelte:window onkeydowncapture={runOnKey} />

<h1 class="visually-hidden" tabindex="-1">{commonText.nav.tabs.agent}</h1>
{#if route.shared !== null}
  <SharedAgent packed={route.shared} ontake={openSharedAgent} ondiscard={() => router.go('#/agent')} />
{:else}
  <div class="cards" style:--second="1.15fr">
    <div class="column">
      <section class="card stack editor" aria-label={text.heading} onfocusin={() => draftMatch.prepare()}>
        <h2 class="visually-hidden">{text.heading}</h2>
        <div class="flow runs">
          <button
            class="button primary"
            type="button"
            aria-keyshortcuts="Control+Enter Meta+Enter"
            disabled={isBlank}
            onclick={runMatch}
          >
            {agentMatchText.run}
            <kbd aria-hidden="true">{agentMatchText.key(/Mac|iPad|iPhone/.test(navigator.userAgent))}</kbd>
          </button>
          <button
            class="button"
            type="button"
            disabled={isBlank || !isValid || busy || starting || isAlreadyRunning}
            onclick={runDraft}
          >
            {isAlreadyRunning ? agentText.runningInRoom : agentText.run}
          </button>
          <a class="button plain" href={HAND_PLAY_HREF}>{agentMatchText.byHand}</a>
          {#if replaced !== null && session.live}
            <button class="button plain" type="button" onclick={undoRun}>{agentText.undoRun}</button>
          {/if}
        </div>
        {#if ranFrom === 'editor'}{@render runStatus()}{/if}
        <div class="tabs">
          <SegmentedControl
            label={text.label}
            options={[
              ['script', text.script],
              ['form', text.form],
              ['toml', text.toml]
            ]}
            bind:value={view}
          />
          {#if !session.full && !starting}
            <p class="muted small">
              {session.live ? agentText.runLightNote : agentText.runJoinNote(joinName)}
              {#if !session.live && session.settings.name === null}<a href="#/you">{agentText.chooseName}</a>{/if}
            </p>
          {/if}
        </div>

        {#if view === 'script'}
          <ScriptPane
            {editor}
            problems={markedProblems}
            {goTo}
            onexample={loadExample}
            onsyntax={found => (syntaxProblems = found)}
          >
            {@render belowDraft()}
          </ScriptPane>
        {:else}
          <div class="flow" role="group" aria-label={text.startFrom}>
            <span class="muted small">{text.startFrom}</span>
            {#each files.keys() as name (name)}
              <button class="button" type="button" onclick={() => choosePreset(name)}>
                {agentText.preset[name][0]}
              </button>
            {/each}
          </div>
          {#if view === 'form'}
            <ConfigForm {editor} />
          {:else}
            <CodeEditor
              value={editor.draft.toml}
              language="toml"
              label={text.tomlLabel}
              problems={editor.problems}
              {goTo}
              onchange={toml => editor.change({ toml }, 'toml')}
            />
          {/if}
          {@render belowDraft()}
        {/if}
        <DraftTools {editor} onimport={part => (view = part)} />
      </section>
      {#if editor.earlier.length > 0}
        <DisclosureList>
          <EarlierVersions
            versions={editor.earlier}
            describe={({ value }) => draftText.lines(`${value.toml.trim()}\n${value.script}`)}
            onrestore={({ value }) => editor.restore(value)}
          />
        </DisclosureList>
      {/if}
    </div>
    <div class="column" bind:this={trialColumn}>
      {#if isChaos}
        {const { label, match, contest } = $derived(agentMatchText.choice)}
        <div>
          <SegmentedControl
            {label}
            options={[
              ['contest', contest],
              ['match', match]
            ]}
            bind:value={trial}
          />
        </div>
      {/if}
      {#if trial === 'match'}
        {#await import('./match/DraftMatchCard.svelte')}
          {@render loading()}
        {:then { default: DraftMatchCard }}
          <DraftMatchCard draft={editor.program} online={line => goToLine('script', line)} />
        {:catch}
          <FailedPart />
        {/await}
      {:else}
        {#await import('./contest/ContestCard.svelte')}
          {@render loading()}
        {:then { default: ContestCard }}
          <ContestCard draft={editor.program} {isValid} presets={files} ongoto={goToLine} />
        {:catch}
          <FailedPart />
        {/await}
      {/if}
      {#if dryRunRows !== null}
        <section
          class="card stack"
          aria-label={agentText.dryRun}
          {@attach card => card.scrollIntoView({ block: 'nearest' })}
        >
          <h2>{agentText.dryRun}</h2>
          <p class="muted small">{agentText.dryRunNote}</p>
          <DryRunTable rows={dryRunRows} ongoto={line => goToLine('script', line)} />
        </section>
      {/if}
      {#if session.live && hasBacking(session.node.status)}
        <div class="card"><OwnChance /></div>
      {/if}
      <AgentActivity onstop={stopScript} onsetting={goToSetting} />
      <section class="card stack wide" aria-label={agentText.presets}>
        <h2>{agentText.presets}</h2>
        <p class="muted small">{agentText.lead}</p>
        <PresetCards {running} disabled={busy || starting} onrun={runPreset} />
        {#if ranFrom === 'presets'}{@render runStatus()}{/if}
      </section>
    </div>
  </div>
  <DisclosureList><ProposalAttempts /><SocialActivity /></DisclosureList>
{/if}

{#snippet loading()}<p class="card muted loading">{commonText.loadingScreen}</p>{/snippet}

{#snippet runStatus()}
  {#if starting}
    <p class="muted small" role="status">{commonText.start.heading}: {commonText.start.steps[session.tab.step]}.</p>
  {/if}
  {#if session.tab.role.votingDownload !== null}
    <p class="small" role="status">{largeRoomText.agentDownload(session.tab.role.votingDownload)}</p>
  {/if}
  {#if failure !== '' || session.tab.phase === 'failed'}
    <p class="error" role="alert">
      {failure || session.tab.failure?.message}
    </p>
  {/if}
  {#if hasLoadFailed}
    <p role="alert">
      {agentText.presetFailed}
      <button class="button" type="button" onclick={loadPresets}>{agentText.retry}</button>
    </p>
  {/if}
{/snippet}

{#snippet belowDraft()}
  <div class="flow apart">
    <DraftProblems config={editor.problems} script={markedProblems} ongoto={goToLine} />
    {#if editor.draft.scripted && session.live}
      <button class="button" type="button" disabled={!isValid || busy} onclick={dryRun}>{agentText.dryRun}</button>
      {#if busy}<p class="muted small">{agentText.dryRunning}</p>{/if}
    {/if}
  </div>
  {#if !editor.isPersisted}<p class="caution small" role="status">{text.notSaved}</p>{/if}
{/snippet}

<style>
  .editor {
    --editor-height: clamp(18rem, 100dvh - 18rem, 44rem);
    --editor-font-size: 0.78rem;
  }
  /* It is about as high as the card that replaces it, so that the presets stay where they are. */
  .loading {
    min-height: 33rem;
  }
  .tabs {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: var(--gap-3);
    line-height: 1.25;
  }
  kbd {
    font: inherit;
    font-size: var(--step-small);
    font-weight: 400;
  }
  @media (hover: none), (max-width: 479px) {
    kbd {
      display: none;
    }
  }
</style>
