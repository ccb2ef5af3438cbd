<script lang="ts">
  import { onDestroy, tick, untrack } from 'svelte'
  import type { LabMessageId, LabScript } from '#shared/lab/lab'
  import { isCutShort, MAX_ADDRESS_LENGTH, MAX_LINK_LENGTH, parseLabLink, formatLabLink } from '#shared/lab/labLink'
  import { useFrame } from '../session/navigation/frameContext.ts'
  import { commonText } from '../i18n/index.ts'
  import FailedPart from '../ui/FailedPart.svelte'
  import { labText } from '../i18n/lab/lab.ts'
  import { browserStorage } from '../session/browserStorage.ts'
  import { RulesDraft } from './customRules/rulesDraft.svelte.ts'
  import { describeRules } from '../ui/familyText.ts'
  import FaultButtons from './FaultButtons.svelte'
  import FaultChips from './FaultChips.svelte'
  import { withFault } from './faults.ts'
  import PlaybackControls from './PlaybackControls.svelte'
  import { BackgroundSearch } from './search/backgroundSearch.svelte.ts'
  import { handleLabKey, handleUndoKey, isDiagramKey } from './keyboard.ts'
  import { Lab } from './labState.svelte.ts'
  import LevelHeader from './levels/LevelHeader.svelte'
  import { LevelRun } from './levels/levelRun.svelte.ts'
  import { levelHref, type Level } from './levels/levels.ts'
  import LevelSheet from './levels/LevelSheet.svelte'
  import MessageSheet from './MessageSheet.svelte'
  import { findMessageIndex } from './moment.ts'
  import NodeSheet from './NodeSheet.svelte'
  import { isPhone } from './phoneLayout.ts'
  import { type StepBy } from './playback.svelte.ts'
  import { startPlaybackLoop } from './playhead.svelte.ts'
  import FaultSearchPanel from './search/FaultSearchPanel.svelte'
  import RunDiagram from './diagram/RunDiagram.svelte'
  import TimeSlider from './TimeSlider.svelte'
  import ChangeSummary from './ChangeSummary.svelte'
  import { useApp } from '../session/appContext.ts'
  import LabToolbar from './LabToolbar.svelte'
  import { keepRunInAddress, reportRunToFrame } from './runAddress.svelte.ts'
  import ShareButtons from './ShareButtons.svelte'
  import RunOptions from './RunOptions.svelte'
  import './workspace.css'

  /**
   * The lab's main view: the diagram of one run, its playback controls and the tools for injecting
   * faults. With a `level`, it starts from that level's run and checks its goal. `opensEditor`
   * shows the editor for a proposer rule from the start.
   */
  let { query, level, opensEditor }: { query: string; level: Level | null; opensEditor: boolean } = $props()
  const { router, session } = useApp()

  const DEFAULT_SCRIPT: LabScript = { family: 'midnight', mode: 'lowestHash', nodes: 5, seed: 7, acts: [] }
  /**
   * The virtual time at which a run opens. The votes for block 3 are in flight then, so the first
   * frame shows some activity.
   */
  const DEFAULT_TIME_MS = 6120

  const COMPARISONS = {
    both: () => import('./whatIf/WhatIfView.svelte'),
    rules: () => import('./whatIf/RulesView.svelte')
  }

  const search = new BackgroundSearch(() => session.backend.openSim())
  let stepBy = $state<StepBy>('moment')
  let view = $state<'run' | 'both' | 'rules'>('run')
  let showsOptions = $state(false)

  // The URL is read only once. The parent recreates this component when the URL changes.
  const linked = untrack(() => (query === '' ? null : parseLabLink(query)))
  const isBadLink = untrack(() => query !== '' && linked === null)
  const goal = untrack(() => level)
  const lab = new Lab(session.backend.openSim(), linked?.cast, goal?.checkedMs)
  const levelRun = goal === null ? null : new LevelRun(goal, lab)

  async function open() {
    // A link from another build may name a consensus family that this build lacks. In that case,
    // show the default run and keep the error message.
    if (linked !== null) await lab.open(linked.script, linked.at)
    if (lab.trace !== null) return
    const linkFailure = lab.failure
    await lab.open(DEFAULT_SCRIPT, DEFAULT_TIME_MS)
    lab.failure ??= linkFailure
  }
  void (levelRun === null ? open() : levelRun.open(linked))
  const draft = new RulesDraft(browserStorage(), linked?.script.own?.text ?? '')
  let isEditorOpen = $state(untrack(() => opensEditor) || linked?.script.own !== undefined)
  /** A link with a script opens the editor too, but must leave the focus where it is. */
  let isEditorRequested = $state(untrack(() => opensEditor) && useFrame() === undefined)
  onDestroy(() => {
    lab.close()
    search.stop()
  })

  /** While a level waits for a prediction, the rest of the run is hidden and the controls are off. */
  const isLocked = $derived(levelRun?.question !== undefined)
  const hiddenFaults = levelRun?.hiddenFaults ?? []
  lab.hiddenFaults = hiddenFaults
  const givenFaults = $derived(levelRun?.givenFaults ?? [])
  const narration = $derived(lab.narration)

  /** Returns the address of the run as it is now, or null if it is longer than `maxLength`. */
  function hashOfRun(maxLength: number): string | null {
    if (lab.trace === null) return null
    if (goal?.isHidden === true && levelRun?.isSolved === false) return levelHref(goal)
    const link = { script: lab.script, at: lab.at, ...(lab.cast === null ? {} : { cast: lab.cast }) }
    const query = formatLabLink(link, maxLength)
    return query === null ? null : `${goal === null ? '#/lab' : levelHref(goal)}?${query}`
  }
  const runHash = $derived(hashOfRun(MAX_LINK_LENGTH))
  /** A run that is too long to share still fits into the browser's own address. */
  const fullHash = $derived(runHash ?? hashOfRun(MAX_ADDRESS_LENGTH))
  /** A revealed solution stays out of the address, because reopening it would count as solving. */
  function addressOfRun(): string | null {
    if (lab.trace === null) return null
    return (levelRun?.isRevealed === true ? null : fullHash) ?? (goal === null ? '#/lab' : levelHref(goal))
  }
  // The address of a run with hidden faults would give them away.
  if (hiddenFaults.length === 0) keepRunInAddress(lab, addressOfRun)
  reportRunToFrame(() => fullHash)
  $effect(() => startPlaybackLoop(lab))

  const addPartition = (left: number[]) =>
    lab.setFaults(withFault(lab.script.acts, { do: 'split', left, at: lab.at, until: null }))

  function sentAt(message: LabMessageId): number | null {
    void lab.version
    const index = findMessageIndex(lab.trace!, message)
    return index === null ? null : lab.trace!.messages.sentAt[index]!
  }

  function compare(what: keyof typeof COMPARISONS) {
    lab.isPlaying = false
    view = what
  }

  function openEditor() {
    lab.chosen = null
    showsOptions = false
    isEditorOpen = isEditorRequested = true
  }

  async function closeComparison() {
    view = 'run'
    await tick()
    document.querySelector<HTMLElement>('main h1')?.focus()
  }

  $effect(() => (view === 'run' ? undefined : router.onReturnToWork(() => void closeComparison())))

  function onkey(event: KeyboardEvent) {
    if (handleUndoKey(event, lab)) return
    if (view !== 'run' || isLocked || !isDiagramKey(event, session.settings.shortcuts)) return
    if (handleLabKey(lab, event.key, stepBy)) event.preventDefault()
  }
</script>

<svelte:window onkeydowncapture={onkey} />

{#snippet sheet()}
  {#if lab.chosen !== null}
    {#if 'node' in lab.chosen}
      <NodeSheet {lab} node={lab.chosen.node} />
    {:else}
      <MessageSheet {lab} message={lab.chosen.message} />
    {/if}
  {:else if isEditorOpen}
    {#await import('./customRules/CustomRulesPanel.svelte') then { default: CustomRulesPanel }}
      <CustomRulesPanel
        {lab}
        {draft}
        takesFocus={isEditorRequested}
        onclose={() => (isEditorOpen = false)}
        oncompare={() => compare('rules')}
      />
    {:catch}
      <div class="sheet stack">
        <p role="alert">{labText.own.missing}</p>
        <button class="button" type="button" onclick={() => (isEditorOpen = false)}>{commonText.close}</button>
      </div>
    {/await}
  {/if}
{/snippet}

{#if view !== 'run'}
  {#await COMPARISONS[view]()}
    <p class="muted">{commonText.loadingScreen}</p>
  {:then { default: Comparison }}
    <Comparison {lab} onclose={closeComparison} />
  {:catch}
    <FailedPart isScreen />
    <div><button class="button" type="button" onclick={closeComparison}>{labText.rows.back}</button></div>
  {/await}
{:else if levelRun !== null}
  <LevelHeader run={levelRun} {narration} />
{:else}
  {#if lab.trace !== null}
    <LabToolbar {lab} protocol="bft" hash={runHash}>
      <button class="button" type="button" aria-expanded={showsOptions} onclick={() => (showsOptions = !showsOptions)}>
        {labText.rules(lab.script.own?.isRule ? labText.own.yours : describeRules(lab.trace.room.rules))}
      </button>
      <button class="button" type="button" onclick={() => compare('rules')}>{labText.compare}</button>
    </LabToolbar>
    {#if showsOptions}
      <RunOptions
        {lab}
        {search}
        onwriterules={openEditor}
        onrestart={() => lab.change(DEFAULT_SCRIPT, DEFAULT_TIME_MS)}
      />
    {/if}
  {/if}
  <header class="lab-head">
    <div aria-live={lab.isPlaying ? 'off' : 'polite'}>
      <h1 tabindex="-1">{narration?.headline ?? labText.loading}</h1>
      <p class="muted narration-note" title={narration?.note}>{narration?.note ?? ''}</p>
    </div>
  </header>
{/if}

{#if isBadLink}<p class="card" role="status">{isCutShort(query) ? labText.cutLink : labText.notARun}</p>{/if}
{#if lab.failure !== null}
  <p class="card" role="alert">
    {lab.trace === null ? labText.failed(lab.failure) : labText.instead(lab.failure)}
  </p>
{/if}

{#if view === 'run' && lab.trace !== null && lab.moment !== null && narration !== null}
  {#if !showsOptions}<FaultSearchPanel {lab} {search} isOpen={false} />{/if}
  <div class="lab-table with-results" style:--band-right="{lab.band?.right ?? 0}px">
    <RunDiagram playback={lab} {narration} hidesFuture={isLocked} onpartition={left => void addPartition(left)} />
    {#if levelRun === null}{@render sheet()}{:else}<LevelSheet run={levelRun}>{@render sheet()}</LevelSheet>{/if}
  </div>
  <TimeSlider playback={lab} valueText={narration.headline} hidesFuture={isLocked} />
  <PlaybackControls playback={lab} bind:stepBy inert={isLocked}>
    <FaultButtons
      {lab}
      offersSplit={goal?.mayAdd.includes('split')}
      offersCrash={goal === null}
      offersEarlierRun={goal === null}
    />
    {#if goal !== null && runHash !== null && !isPhone.current}<ShareButtons hash={runHash} />{/if}
  </PlaybackControls>
  {#if lab.script.acts.length > givenFaults.length || lab.previous !== null}
    <div class="done">
      <FaultChips {lab} hidden={givenFaults} {sentAt} nameOf={node => lab.trace!.room.names[node]!} />
      {#if lab.previous !== null}<ChangeSummary {lab} oncompare={() => compare('both')} />{/if}
    </div>
  {:else if goal === null}
    <p class="hint">{isPhone.current ? labText.shortHint : labText.hint}</p>
  {/if}
  {#if goal !== null && runHash !== null && isPhone.current}
    <div class="flow"><ShareButtons hash={runHash} /></div>
  {/if}
{/if}

<style>
  .with-results {
    --below: var(--results-height, 3.25rem);
  }
  .hint {
    font-weight: 600;
  }
  @media (max-width: 719px) {
    .with-results {
      --below: 3rem;
    }
    :global(.coach) ~ .with-results,
    .with-results:has(> :global(.inspector)) {
      --below: 0rem;
    }
    .hint {
      align-content: center;
      min-height: var(--target);
      font-size: var(--step-small);
      line-height: 1.2;
      text-align: center;
    }
  }
  .done {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    gap: var(--gap-2) var(--gap-5);
  }
</style>
