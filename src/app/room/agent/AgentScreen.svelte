<script lang="ts">
  import { onMount, tick } from 'svelte'
  import { PRESETS, type ExampleName, type PresetName } from '#agent/config/presets'
  import type { AgentProgram } from '#agent/config/config'
  import { MAX_AGENT_FILE_BYTES } from '#shared/contest/contest'
  import { agentPartOf } from '#shared/contest/contestEntrants'
  import { plainTextOf } from '#shared/text/fileText'
  import type { DryRunRow } from '#shared/views/agents'
  import { agentText } from '../../i18n/agent/agent'
  import { draftText } from '../../i18n/ui/drafts'
  import { copyText } from '../../ui/clipboard'
  import { largeRoomText } from '../../i18n/node/nodeRole'
  import { useApp } from '../../session/appContext'
  import { pickedFiles } from '../../ui/pickedFiles'
  import { packAgent } from './agentLink'
  import type { Route } from '../../session/navigation/routes'
  import { saveFile } from '../../ui/saveFile'
  import type { RememberedProgram } from '../../session/node/agentPrograms'
  import { browserStorage } from '../../session/browserStorage'
  import type { EditorProblem } from '../../ui/editor/editorProblem'
  import { AgentEditor } from './agentEditor.svelte'
  import { t } from '../../i18n'
  import Disclosure from '../../ui/Disclosure.svelte'
  import DisclosureList from '../../ui/DisclosureList.svelte'
  import EarlierVersions from '../../ui/EarlierVersions.svelte'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'
  import { hasBacking } from '../backing/hasBacking'
  import OwnChance from '../backing/OwnChance.svelte'
  import { nameToJoinUnder } from '../joining/chosenName.svelte'
  import SocialActivity from './SocialActivity.svelte'
  import AgentActivity from './AgentActivity.svelte'
  import ProposalAttempts from './ProposalAttempts.svelte'
  import CodeEditor from '../../ui/editor/CodeEditor.svelte'
  import ConfigForm from './editor/ConfigForm.svelte'
  import DryRunTable from './DryRunTable.svelte'
  import PresetCards, { type ReadyProgram } from './PresetCards.svelte'
  import ContestCard from './contest/ContestCard.svelte'
  import ScriptPane from './editor/ScriptPane.svelte'
  import SharedAgent from './SharedAgent.svelte'
  import '../../ui/cards.css'

  /**
   * The Agent screen lets the user run a preset without restarting the node, and shows what the agent
   * did. The editor changes the draft as a form, as TOML or as a script. The draft can
   * be tested on past blocks, and against the presets.
   */
  let { route }: { route: Extract<Route, { screen: 'agent' }> } = $props()
  const { session, announcer, router } = useApp()
  const text = agentText.editor

  const editor = new AgentEditor(browserStorage())
  $effect(editor.follow)
  let files = $state.raw<ReadonlyMap<PresetName, string>>(new Map())
  let hasLoadFailed = $state(false)
  let view = $state<'form' | 'toml' | 'script'>('form')
  let isEditorOpen = $state(false)
  let goTo = $state.raw<{ line: number } | null>(null)
  let syntaxProblems = $state.raw<readonly EditorProblem[]>([])
  let failure = $state('')
  let busy = $state(false)
  let dryRunRows = $state.raw<readonly DryRunRow[] | null>(null)
  /**
   * The agent program that was running before the user last pressed "Run it", kept for undo. A null
   * `program` means the default agent.
   */
  let replaced = $state.raw<{ program: RememberedProgram | null } | null>(null)

  const preset = $derived(editor.matchingPreset(files))
  const scriptProblems = $derived(editor.draft.scripted ? syntaxProblems : [])
  const problemCount = $derived(editor.problems.length + scriptProblems.length)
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
  const starting = $derived(session.tab.phase === 'starting')

  const fetchText = async (file: string): Promise<string> => {
    const response = await fetch(new URL(`agents/${file}`, document.baseURI))
    if (!response.ok) throw new Error(t.fileFailed(file, response.status))
    return response.text()
  }

  async function loadPresets() {
    hasLoadFailed = false
    try {
      files = new Map(await Promise.all(PRESETS.map(async name => [name, await fetchText(`${name}.toml`)] as const)))
      // A new user's editor starts from the basic preset, whose comments explain every setting.
      if (!editor.resumed && editor.draft.toml === '') editor.replace({ toml: files.get('basic')! }, 'preset')
    } catch {
      hasLoadFailed = true
    }
  }
  onMount(() => void loadPresets())

  function choosePreset(name: PresetName) {
    editor.replace({ toml: files.get(name) ?? editor.draft.toml, scripted: false }, `preset ${name}`)
  }

  async function loadExample(name: ExampleName) {
    try {
      editor.replace({ script: await fetchText(`${name}.js`), scripted: true }, `example ${name}`)
    } catch {
      hasLoadFailed = true
    }
  }

  async function runPreset(name: ReadyProgram) {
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
    if (result.ok) announcer.announceNow(agentText.ran(result.value.fromHeight), { isOnScreen: !isEditorOpen })
    return result.ok
  }

  async function undoRun() {
    if (replaced !== null && (await switchTo(replaced.program))) replaced = null
  }

  const stopScript = () => switchTo({ ...(currentProgram ?? editor.program), script: null })

  async function dryRun() {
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
    isEditorOpen = true
    view = where
    if (line !== null) goTo = { line }
  }

  async function goToSetting(path: string) {
    isEditorOpen = true
    view = 'form'
    await tick()
    const field = document.querySelector(`[data-setting="${path}"]`)
    field?.querySelector<HTMLElement>('input, select')?.focus({ preventScroll: true })
    field?.scrollIntoView({ block: 'center' })
  }

  async function share() {
    const link = packAgent(editor.program).then(
      packed => `${location.origin}${location.pathname}#/agent/shared/${packed}`
    )
    announcer.announceNow((await copyText(link)) ? t.copied(text.shareName) : t.copyFailed)
  }

  // Each file has its own button, because iOS saves only one file for a tap.
  const exportConfig = () => saveFile('agent.toml', editor.draft.toml, 'application/toml')
  const exportScript = () => saveFile('agent.js', editor.draft.script, 'text/javascript')

  async function importFiles(files: readonly File[]) {
    failure = ''
    for (const file of files) {
      const part = agentPartOf(file.name)
      const isScript = part === 'script'
      const content =
        part === null || file.size > MAX_AGENT_FILE_BYTES ? null : plainTextOf(file.name, await file.arrayBuffer())
      if (part === null) failure = text.noFile(file.name)
      else if (content === null) failure = text.tooLong(file.name)
      else if (!content.ok) failure = content.message
      else {
        editor.replace(
          isScript ? { script: content.value, scripted: true } : { toml: content.value },
          `import ${file.name}`
        )
        view = isScript ? 'script' : 'toml'
        announcer.announceNow(text.imported(file.name))
      }
    }
  }

  function openSharedAgent({ toml, script }: AgentProgram) {
    editor.replace(script === null ? { toml, scripted: false } : { toml, script, scripted: true }, 'shared')
    view = script === null ? 'form' : 'script'
    router.go('#/agent?open=editor')
  }
</script>

<h1 class="visually-hidden" tabindex="-1">{t.nav.tabs.agent}</h1>
{#if route.shared !== null}
  <SharedAgent packed={route.shared} ontake={openSharedAgent} ondiscard={() => router.go('#/agent')} />
{:else}
  {#if session.live && hasBacking(session.node.status)}
    <div class="card"><OwnChance /></div>
  {/if}
  <div class="cards" style:--first="1.3fr">
    <div class="column">
      <section class="card stack wide" aria-label={agentText.presets}>
        <h2>{agentText.presets}</h2>
        <p class="muted">{agentText.lead}</p>
        {#if session.tab.role.votingDownload !== null}
          <p role="status">{largeRoomText.agentDownload(session.tab.role.votingDownload)}</p>
        {/if}
        <PresetCards {running} disabled={busy || starting} onrun={runPreset} />
        {#if starting}
          <p class="muted small" role="status">{t.start.heading}: {t.start.steps[session.tab.step]}.</p>
        {:else if !session.full}
          <p class="muted small">
            {session.live ? agentText.runLightNote : agentText.runJoinNote(joinName)}
            {#if !session.live && session.settings.name === null}<a href="#/you">{agentText.chooseName}</a>{/if}
          </p>
        {/if}
        {#if hasLoadFailed}
          <p role="alert">
            {agentText.presetFailed}
            <button class="button" type="button" onclick={loadPresets}>{agentText.retry}</button>
          </p>
        {/if}
        {#if !isEditorOpen}{@render runFailure()}{/if}
      </section>
      <DisclosureList>
        <Disclosure
          id="editor"
          title={text.heading}
          summary={text.summary(preset && agentText.preset[preset][0], editor.draft.scripted)}
          bind:open={isEditorOpen}
        >
          <div class="flow" role="group" aria-label={text.startFrom}>
            <span class="muted small">{text.startFrom}</span>
            {#each files.keys() as name (name)}
              <button class="button" type="button" onclick={() => choosePreset(name)}>
                {agentText.preset[name][0]}
              </button>
            {/each}
          </div>
          <p class="muted small">{text.draftNote}</p>
          <div class="flow apart">
            <SegmentedControl
              label={text.label}
              options={[
                ['form', text.form],
                ['toml', text.toml],
                ['script', text.script]
              ]}
              bind:value={view}
            />
            <div class="tools">
              <button
                class="button plain"
                type="button"
                disabled={editor.undoStack.length === 0}
                data-stepper
                onclick={() => editor.undo()}
              >
                {text.undo}
              </button>
              <label class="button plain">
                {text.import}<input
                  class="visually-hidden"
                  type="file"
                  multiple
                  onchange={event => importFiles(pickedFiles(event.currentTarget))}
                />
              </label>
              <button class="button plain" type="button" onclick={exportConfig}>
                {editor.draft.scripted ? text.exportConfig : text.export}
              </button>
              {#if editor.draft.scripted}
                <button class="button plain" type="button" onclick={exportScript}>{text.exportScript}</button>
              {/if}
              <button class="button plain" type="button" onclick={share}>{text.share}</button>
            </div>
          </div>

          <div class="stack wide">
            {#if view === 'form'}
              <ConfigForm {editor} />
            {:else if view === 'toml'}
              <CodeEditor
                value={editor.draft.toml}
                language="toml"
                label={text.tomlLabel}
                problems={editor.problems}
                {goTo}
                onchange={toml => editor.change({ toml }, 'toml')}
              />
            {:else}
              <ScriptPane
                {editor}
                problems={scriptProblems}
                {goTo}
                onexample={loadExample}
                onsyntax={found => (syntaxProblems = found)}
              />
            {/if}
          </div>

          <div class="problems" aria-live="polite">
            <p class={{ small: true, muted: problemCount === 0, count: problemCount > 0 }}>
              {text.problems(problemCount)}
            </p>
            <ul>
              {#each editor.problems as problem, i (i)}
                <li class={problem.severity}>
                  <button class="link" type="button" onclick={() => goToLine('toml', problem.line)}>
                    {[text.goTo(problem.line), problem.key].filter(part => part !== '').join(', ') || text.toml}
                  </button>
                  {problem.message}
                </li>
              {/each}
              {#each scriptProblems as problem, i (i)}
                <li class="error">
                  <button class="link" type="button" onclick={() => goToLine('script', problem.line)}>
                    {text.script}
                  </button>
                  {problem.message}
                </li>
              {/each}
            </ul>
          </div>

          <footer class="flow">
            <button
              class="button primary"
              type="button"
              disabled={!isValid || busy || starting || isAlreadyRunning}
              onclick={() => run(editor.program)}
            >
              {isAlreadyRunning ? agentText.running : session.live ? agentText.run : agentText.runJoin}
            </button>
            {#if editor.draft.scripted}
              <button class="button" type="button" disabled={!isValid || busy || !session.live} onclick={dryRun}>
                {agentText.dryRun}
              </button>
            {/if}
            {#if replaced !== null && session.live}
              <button class="button" type="button" onclick={undoRun}>
                {agentText.undoRun}
              </button>
            {/if}
            {#if editor.draft.scripted}
              <p class="muted small">
                {!session.live ? agentText.dryRunLive : busy ? agentText.dryRunning : ''}
              </p>
            {/if}
          </footer>
          {#if !editor.isPersisted}<p class="caution small" role="status">{text.notSaved}</p>{/if}
          {#if isEditorOpen}{@render runFailure()}{/if}
          {#if dryRunRows !== null}
            <section class="stack" aria-label={agentText.dryRun}>
              <h2>{agentText.dryRun}</h2>
              <p class="muted small">{agentText.dryRunNote}</p>
              <DryRunTable rows={dryRunRows} ongoto={line => goToLine('script', line)} />
            </section>
          {/if}
        </Disclosure>
        <EarlierVersions
          versions={editor.earlier}
          describe={({ value }) => draftText.lines(`${value.toml.trim()}\n${value.script}`)}
          onrestore={({ value }) => editor.restore(value)}
        />
      </DisclosureList>
    </div>
    <div class="column">
      <AgentActivity onstop={stopScript} onsetting={goToSetting} />
      <ContestCard draft={editor.program} {isValid} presets={files} ongoto={goToLine} />
    </div>
  </div>
  <DisclosureList><ProposalAttempts /><SocialActivity /></DisclosureList>
{/if}

{#snippet runFailure()}
  {#if failure !== '' || session.tab.phase === 'failed'}
    <p class="error" role="alert">
      {failure || session.tab.failure?.message}
    </p>
  {/if}
{/snippet}

<style>
  .tools {
    display: flex;
    flex-wrap: wrap;
  }
  .problems {
    display: grid;
    gap: var(--gap-1);
  }
  .count {
    color: var(--bad);
    font-weight: 650;
  }
  .problems li {
    overflow-wrap: anywhere;
  }
  .link {
    color: var(--bad);
    font-weight: 650;
  }
  .warning .link {
    color: var(--warn);
  }
  @media (max-width: 719px) {
    .tools {
      width: 100%;
      justify-content: space-between;
    }
    .tools .button {
      padding-inline: var(--gap-2);
    }
  }
</style>
