<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import type { FamilyRules } from '../../../bridge/views'
  import type { LabScript } from '../../../bridge/lab'
  import { MIN_LAB_NODES, MAX_LAB_NODES } from '../../../bridge/lab'
  import { parseLabLink, formatLabLink } from '../../../bridge/labLink'
  import { mainPageUrl, useFrame } from '../../embed/frameContext'
  import { t } from '../../i18n'
  import { embedText } from '../../i18n/embed'
  import { labText } from '../../i18n/lab'
  import { levelText } from '../../i18n/levels'
  import { familyName, familyText, modeName, rulesName } from '../../ui/familyText'
  import type { Session } from '../../session/session.svelte'
  import CopyButton from '../../ui/CopyButton.svelte'
  import FamilyChoice from '../../ui/FamilyChoice.svelte'
  import SegmentedControl from '../../ui/SegmentedControl.svelte'
  import EmbedButton from './embedding/EmbedButton.svelte'
  import FaultList from './FaultList.svelte'
  import PlaybackControls from './PlaybackControls.svelte'
  import { faultsForNodeCount, endFault } from './faults'
  import { Progress } from './progress.svelte'
  import { BackgroundSearch } from './search/backgroundSearch.svelte'
  import { isDiagramKey, isTyping, handleLabKey } from './keyboard'
  import { Lab } from './labState.svelte'
  import PredictionPrompt from './levels/PredictionPrompt.svelte'
  import LevelStatus from './levels/LevelStatus.svelte'
  import type { Verdict } from './levels/levelChecks'
  import { CHECKED_PERIOD_MS, LEVELS, LEVELS_KEY, countMoves, type Level } from './levels/levels'
  import MessageSheet from './MessageSheet.svelte'
  import { partitionAt } from './moment'
  import NodeSheet from './NodeSheet.svelte'
  import { startPlaybackLoop, type StepBy } from './playback.svelte'
  import RunComparison from './RunComparison.svelte'
  import { narrateMoment } from './narration'
  import { rulesOfEveryFamily, simulateWithRules, disableCustomRules, type ComparedRun } from './sideBySide'
  import FaultSearchPanel from './search/FaultSearchPanel.svelte'
  import RunDiagram from './diagram/RunDiagram.svelte'
  import type { Trace } from './trace'
  import TimeSlider from './TimeSlider.svelte'
  import ChangeSummary from './ChangeSummary.svelte'
  import './workspace.css'

  /**
   * The lab's main view: the diagram of one run, its playback controls and the tools for injecting
   * faults. With a `level`, it starts from that level's run and checks its goal.
   */
  let { session, query, level }: { session: Session; query: string; level: Level | null } = $props()

  const DEFAULT_SCRIPT: LabScript = { family: 'midnight', mode: 'lowestHash', nodes: 5, seed: 7, acts: [] }
  /**
   * The virtual time at which a run opens. The votes for block 3 are in flight then, so the first
   * frame shows some activity.
   */
  const DEFAULT_TIME_MS = 6120

  const search = new BackgroundSearch(() => session.backend.openSim())
  let stepBy = $state<StepBy>('moment')
  let view = $state<'run' | 'both' | 'rules'>('run')
  let comparedRuns = $state.raw<readonly ComparedRun[]>([])
  let showsOptions = $state(false)
  /** The source code of the user's custom rules, as it currently reads in the editor. */
  let rulesSource = $state('')
  let isEditorOpen = $state(false)

  // The URL is read only once. The parent recreates this component when the URL changes.
  const linked = untrack(() => (query === '' ? null : parseLabLink(query)))
  const isBadLink = untrack(() => query !== '' && linked === null)
  const goal = untrack(() => level)
  const lab = new Lab(
    untrack(() => session.backend.openSim()),
    linked?.cast,
    goal === null ? undefined : CHECKED_PERIOD_MS
  )
  const initial = { script: goal?.script ?? DEFAULT_SCRIPT, at: goal?.at ?? DEFAULT_TIME_MS }

  /** The trace of the unmodified run, which level checks use for comparison. */
  let baseline = $state.raw<Trace | null>(null)
  let guess = $state<number | null>(null)
  const solved =
    goal === null
      ? null
      : new Progress(
          LEVELS_KEY,
          LEVELS.map(({ name }) => name)
        )

  async function open() {
    // A link from another build may name a consensus family that this build lacks. In that case,
    // show the default run and keep the error message.
    if (linked !== null && goal === null) await lab.open(linked.script, linked.at)
    if (lab.trace !== null) return
    const linkFailure = lab.failure
    await lab.open(initial.script, initial.at)
    baseline = lab.trace
    if (linked !== null && goal !== null) await lab.open(linked.script, linked.at)
    lab.failure ??= linkFailure
  }
  void open()
  untrack(() => {
    rulesSource = linked?.script.own?.text ?? ''
    isEditorOpen = rulesSource !== ''
  })
  // Pause the start screen's demo simulation, which is not visible while the lab is open.
  untrack(() => {
    if (!session.live) void session.simulation.setVisible(false)
  })
  onDestroy(() => {
    lab.close()
    search.stop()
    if (!session.live) void session.simulation.setVisible(true)
  })

  // ---------------------------------------------------------------------------------------- levels

  const question = $derived(
    goal === null || goal.answer === null || guess !== null ? undefined : levelText.asks[goal.name]
  )
  const moves = $derived(goal === null || lab.script === null ? 0 : countMoves(goal.script.acts, lab.script.acts))
  const verdict = $derived.by((): Verdict | null => {
    if (goal === null || baseline === null || lab.version === 0) return null
    const node = lab.chosen !== null && 'node' in lab.chosen ? lab.chosen.node : null
    return goal.check({
      trace: lab.trace!,
      script: lab.shownScript!,
      baseline,
      at: lab.at,
      node,
      families: goal.comparesRules ? comparedRuns : null
    })
  })
  $effect(() => {
    if (
      goal !== null &&
      verdict?.isSolved === true &&
      question === undefined &&
      (goal.maxMoves === null || moves <= goal.maxMoves)
    )
      solved?.add(goal.name, moves)
  })
  // Some puzzle levels compare consensus rules. For those, simulate the same faults under every
  // other consensus family.
  $effect(() => {
    if (goal?.comparesRules !== true || lab.script === null) return
    void lab.script
    untrack(() => void compare(rulesOfEveryFamily(lab.script, families)))
  })

  const narration = $derived(
    lab.trace === null || lab.moment === null ? null : narrateMoment(lab.trace, lab.script, lab.moment)
  )
  const partition = $derived(lab.trace === null ? null : partitionAt(lab.script, lab.at))
  const rules = $derived<FamilyRules>(
    lab.trace?.room.rules ?? { family: DEFAULT_SCRIPT.family, mode: DEFAULT_SCRIPT.mode! }
  )
  const families = $derived(lab.trace?.room.families ?? [])

  /** The address of the run as it is now, or null if it does not fit into a link. */
  const runHash = $derived.by(() => {
    if (lab.trace === null) return null
    const query = formatLabLink({ script: lab.script, at: lab.at, ...(lab.cast === null ? {} : { cast: lab.cast }) })
    return query === null ? null : `#/lab${goal === null ? '' : `/level/${goal.number}`}?${query}`
  })
  const frame = useFrame()
  const linkTo = (hash: string) => (frame ? mainPageUrl(hash) : `${location.origin}${location.pathname}${hash}`)
  $effect(() => {
    if (frame === undefined) return
    frame.runHash = runHash
    return () => (frame.runHash = null)
  })

  $effect(() => startPlaybackLoop(lab))

  const addPartition = (left: number[]) =>
    lab.setFaults([...lab.script.acts, { do: 'split', left, at: lab.at, until: null }])
  const partitionInHalf = () =>
    addPartition(Array.from({ length: Math.floor(lab.trace!.nodes / 2) }, (_, node) => node))
  const reconnect = () => lab.setFaults(endFault(lab.script.acts, partition!, lab.at))

  /** Changes the number of nodes and drops the faults that refer to removed nodes. */
  const resize = (nodes: number) =>
    lab.open({ ...lab.script, nodes, acts: faultsForNodeCount(lab.script.acts, nodes) }, lab.at)

  /** Numbers the comparisons, so that results from a superseded one are ignored. */
  let latestComparison = 0
  async function compare(choices: Parameters<typeof simulateWithRules>[1]) {
    const run = ++latestComparison
    await simulateWithRules(lab, choices, rows => {
      if (run === latestComparison) comparedRuns = rows
    })
  }
  let comparisonKind = $state<'families' | 'modes'>('families')
  const modes = $derived(families.find(({ name }) => name === rules.family)?.modes ?? [])
  async function compareRules(which: 'families' | 'modes' = 'families') {
    view = 'rules'
    comparisonKind = which
    lab.isPlaying = false
    const choices =
      which === 'modes'
        ? modes.map(mode => ({ family: rules.family, mode, ...disableCustomRules(lab.script) }))
        : rulesOfEveryFamily(lab.script, families)
    await compare(choices)
  }
  const rows = $derived.by(() => {
    void lab.version
    if (view === 'both' && lab.previous !== null)
      return [
        { name: labText.whatIf.was, note: '', ...lab.previous },
        { name: labText.whatIf.now, note: '', script: lab.script, trace: lab.trace }
      ]
    return comparedRuns.map(row => {
      const rowRules = { family: row.script.family, mode: row.script.mode ?? '' }
      if (row.script.own?.isRule === true) return { ...row, name: labText.own.yours, note: labText.own.yoursNote }
      return {
        ...row,
        name: comparisonKind === 'modes' ? modeName(rowRules) : familyName(rowRules.family),
        note: familyText(rowRules).rule
      }
    })
  })

  function onkey(event: KeyboardEvent) {
    const isUndo = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'z'
    if (isUndo && !event.defaultPrevented && !isTyping(event)) {
      event.preventDefault()
      void (event.shiftKey ? lab.redo() : lab.undo())
      return
    }
    if (view !== 'run' || question !== undefined || !isDiagramKey(event, session.settings.shortcuts)) return
    if (handleLabKey(lab, event.key, stepBy)) event.preventDefault()
  }
</script>

<svelte:window onkeydowncapture={onkey} />

<header class="lab-head">
  {#if goal !== null && view === 'run'}
    <div>
      <h1 tabindex="-1">{levelText.titles[goal.name][1]}</h1>
      <p class="muted" aria-live={lab.isPlaying ? 'off' : 'polite'}>{narration?.headline ?? labText.loading}</p>
    </div>
    {#if verdict !== null && question === undefined}<LevelStatus level={goal} {verdict} {moves} {guess} />{/if}
  {:else}
    <div class={{ fixed: view !== 'run' }}>
      <h1 tabindex="-1" aria-live={lab.isPlaying ? 'off' : 'polite'}>
        {view === 'run' ? (narration?.headline ?? labText.loading) : labText.rows[view === 'both' ? 'both' : 'heading']}
      </h1>
      <p class="muted">
        {view === 'run' ? (narration?.note ?? '') : labText.rows[view === 'both' ? 'bothLead' : 'lead']}
      </p>
    </div>
    <div class="actions">
      {#if view === 'run'}
        {#if session.full}<a class="button" href="#/lab/room">{labText.recorded.link}</a>{/if}
        <a class="button" href="#/lab/lessons">{labText.lessons}</a>
        <a class="button" href="#/lab/levels">{labText.levels}</a>
        <button class="button" type="button" onclick={() => compareRules()}>{labText.compare}</button>
        <button class="button" type="button" aria-expanded={showsOptions} onclick={() => (showsOptions = !showsOptions)}
          >{labText.rules(lab.script?.own?.isRule ? labText.own.yours : rulesName(rules, families))}</button
        >
      {:else}
        {#if view === 'rules'}<a class="button" href="#/lab/rules">{labText.written.link}</a>{/if}
        <button class="button primary" type="button" onclick={() => (view = 'run')}>{labText.rows.back}</button>
      {/if}
    </div>
  {/if}
</header>

{#if isBadLink}<p class="card" role="status">{labText.notARun}</p>{/if}
{#if lab.failure !== null}<p class="card" role="alert">
    {lab.trace === null ? labText.failed(lab.failure) : labText.instead(lab.failure)}
  </p>{/if}

{#if (showsOptions || goal?.chapter === 'design') && view === 'run'}
  <section class="card stack wide" aria-label={labText.rules('')}>
    <FamilyChoice
      {families}
      {rules}
      onchoose={({ family, mode }) => void lab.open({ ...lab.script, family, mode }, lab.at)}
    />
    <div class="flow">
      <label class="flow"
        >{labText.nodes}
        <input
          class="nodes"
          type="number"
          min={MIN_LAB_NODES}
          max={MAX_LAB_NODES}
          value={lab.script?.nodes ?? DEFAULT_SCRIPT.nodes}
          onchange={event => void resize(Number(event.currentTarget.value))}
        /></label
      >
      <button
        class="button"
        type="button"
        onclick={() => void lab.open({ ...lab.script, seed: crypto.getRandomValues(new Uint32Array(1))[0]! }, lab.at)}
        >{labText.newSeed}</button
      >
      {#if goal === null}<button class="button" type="button" onclick={() => (isEditorOpen = true)}
          >{labText.own.write}</button
        >{/if}
      <a class="button" href="#/experiment">{labText.practice}</a>
    </div>
    {#if goal === null && lab.trace}<FaultSearchPanel {lab} {search} isOpen />{/if}
    {#if lab.trace}<p class="muted small">
        {labText.digest}: <b>{(void lab.version, lab.trace.fingerprint)}</b>. {labText.digestNote}
      </p>{/if}
  </section>
{/if}

{#if !showsOptions && view === 'run'}<FaultSearchPanel {lab} {search} isOpen={false} />{/if}

{#if view === 'rules' && modes.length > 1}
  <div>
    <SegmentedControl
      label={labText.rows.which}
      options={[
        ['families', labText.rows.families],
        ['modes', labText.rows.modes(familyName(rules.family))]
      ]}
      bind:value={() => comparisonKind, which => void compareRules(which)}
    />
  </div>
{/if}
{#if view !== 'run'}
  <RunComparison
    runs={rows}
    at={lab.at}
    onseek={time => lab.goTo(time)}
    onopen={view === 'both'
      ? null
      : script => {
          view = 'run'
          void lab.open(script, lab.at)
        }}
  />
{:else if lab.trace !== null && lab.moment !== null && narration !== null}
  <div class="lab-table">
    <RunDiagram
      playback={lab}
      {narration}
      hidesFuture={question !== undefined}
      onpartition={left => void addPartition(left)}
    />
    {#if question !== undefined}<PredictionPrompt {question} onanswer={answer => (guess = answer)} />
    {:else if lab.chosen !== null}
      {#if 'node' in lab.chosen}<NodeSheet {lab} node={lab.chosen.node} />{:else}<MessageSheet
          {lab}
          message={lab.chosen.message}
        />{/if}
    {:else if isEditorOpen}
      {#await import('./customRules/CustomRulesPanel.svelte') then { default: CustomRulesPanel }}
        <CustomRulesPanel
          {lab}
          bind:rulesSource
          onclose={() => (isEditorOpen = false)}
          oncompare={() => void compareRules()}
        />
      {:catch}
        <div class="sheet stack">
          <p role="alert">{labText.own.missing}</p>
          <button class="button" type="button" onclick={() => (isEditorOpen = false)}>{t.close}</button>
        </div>
      {/await}
    {/if}
  </div>
  <TimeSlider playback={lab} valueText={narration.headline} hidesFuture={question !== undefined} />
  <PlaybackControls playback={lab} bind:stepBy inert={question !== undefined}>
    {#if partition}<button class="button" type="button" onclick={reconnect}>{labText.join}</button>
    {:else}<button class="button" type="button" onclick={partitionInHalf}>{labText.split}</button>{/if}
    {#if lab.canUndo}<button class="button" type="button" onclick={() => lab.undo()}>{labText.undo}</button>{/if}
    {#if lab.canRedo}<button class="button" type="button" onclick={() => lab.redo()}>{labText.redo}</button>{/if}
    {#if runHash !== null}
      <CopyButton text={linkTo(runHash)} what={labText.theLink} label={labText.copyLink} />
      <EmbedButton hash={runHash} title={embedText.labTitle} />
      {#if lab.cast !== null}<p class="muted small">{labText.namesInLink}</p>{/if}
    {:else}<p class="muted small">
        {lab.script.own === undefined ? labText.tooLong : labText.own.tooLong}
      </p>{/if}
  </PlaybackControls>
  {#if (lab.script.acts.length > 0 && !(goal?.isHidden === true && moves === 0)) || lab.previous !== null}
    <div class="done">
      <FaultList {lab} hidden={goal?.isHidden === true ? goal.script.acts : []} />
      {#if lab.previous !== null}<ChangeSummary {lab} oncompare={() => (view = 'both')} />{/if}
    </div>
  {:else}<p class="muted">{labText.hint}</p>{/if}
{/if}

<style>
  .nodes {
    width: 5rem;
  }
  .done {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    gap: var(--gap-2) var(--gap-5);
  }
</style>
