<script lang="ts">
  import { onDestroy, tick, untrack } from 'svelte'
  import { DEFAULT_PACE_MS } from '#shared/lab/lab'
  import { MAX_ADDRESS_LENGTH, MAX_LINK_LENGTH } from '#shared/lab/labLink'
  import { affectsLongestChain } from '#shared/lab/longestChain'
  import { formatChainLink, parseChainLink } from '#shared/lab/longestChainLink'
  import { labText } from '#app/i18n/lab/lab'
  import { chainText } from '#app/i18n/lab/longestChain'
  import { useApp } from '#app/session/appContext'
  import FaultButtons from '../FaultButtons.svelte'
  import FaultChips from '../FaultChips.svelte'
  import { handleUndoKey, isDiagramKey } from '../keyboard.ts'
  import LabToolbar from '../LabToolbar.svelte'
  import { type StepBy } from '../playback.svelte.ts'
  import { startPlaybackLoop } from '../playhead.svelte.ts'
  import PlaybackControls from '../PlaybackControls.svelte'
  import { keepRunInAddress, reportRunToFrame } from '../runAddress.svelte.ts'
  import BlockPanel from './BlockPanel.svelte'
  import BlockTable from './BlockTable.svelte'
  import BothFigure from './BothFigure.svelte'
  import { bothOutcome, narrateBoth } from './bothRuns.ts'
  import { handleChainKey } from './chainKeys.ts'
  import { ChainLab } from './chainLab.svelte.ts'
  import { narrateChain } from './chainNarration.ts'
  import ChainOptions from './ChainOptions.svelte'
  import ChainSlider from './ChainSlider.svelte'
  import { sentAt } from './chainStats.ts'
  import ChainTree from './ChainTree.svelte'
  import { EXAMPLE_FORK_MS, EXAMPLE_SCRIPT, examplePartition } from './exampleRuns.ts'
  import MinerList from './MinerList.svelte'
  import MinerPanel from './MinerPanel.svelte'
  import StatsPanel from './StatsPanel.svelte'
  import TreeLegend from './TreeLegend.svelte'
  import '../workspace.css'

  /**
   * The lab's view of longest-chain consensus, with playback and the tools for injecting faults.
   * With `withBft`, it shows the same script under BFT as well.
   */
  let { query, withBft }: { query: string; withBft: boolean } = $props()
  const { session } = useApp()

  let stepBy = $state<StepBy>('moment')
  let showsOptions = $state(false)

  // The props are read only once. The parent recreates this component when the URL changes.
  const linked = untrack(() => (query === '' ? null : parseChainLink(query)))
  let linkProblem = $state(untrack(() => (query !== '' && linked === null ? chainText.notARun : null)))
  const lab = untrack(() => new ChainLab(session.backend.openSim(), linked?.cast ?? null, withBft))

  async function open() {
    if (linked !== null) {
      if (await lab.open(linked.script, linked.at)) return
      linkProblem = chainText.badRun(lab.failure!)
    }
    const { script, at } = lab.withBft
      ? examplePartition(EXAMPLE_SCRIPT)
      : { script: EXAMPLE_SCRIPT, at: EXAMPLE_FORK_MS }
    await lab.open(script, at)
  }
  void open()
  onDestroy(() => lab.close())

  const both = $derived(lab.runs?.both ?? null)
  const outcome = $derived(both === null ? '' : bothOutcome(both))
  const narration = $derived.by(() => {
    if (both !== null) return { headline: narrateBoth(both, lab.at), note: outcome }
    if (lab.trace !== null) return narrateChain(lab.trace, lab.moment!)
    return { headline: withBft ? chainText.both.loading : chainText.loading, note: '' }
  })
  const nameOf = (node: number) => lab.trace!.names[node] ?? ''
  const ignored = $derived(lab.trace?.script.acts.filter(act => !affectsLongestChain(act)) ?? [])

  /** Returns the address of the run as it is now, or null if it is longer than `maxLength`. */
  function hashOfRun(maxLength: number): string | null {
    if (lab.trace === null) return null
    const link = { script: lab.script, at: lab.at, ...(lab.cast === null ? {} : { cast: lab.cast }) }
    const linkQuery = formatChainLink(link, maxLength)
    return linkQuery === null ? null : `#/lab/longest-chain${withBft ? '/both' : ''}?${linkQuery}`
  }
  const runHash = $derived(hashOfRun(MAX_LINK_LENGTH))
  /** A run that is too long to share still fits into the browser's own address. */
  const fullHash = $derived(runHash ?? hashOfRun(MAX_ADDRESS_LENGTH))
  keepRunInAddress(lab, () => fullHash)
  reportRunToFrame(() => fullHash)
  $effect(() => startPlaybackLoop(lab))

  let panel = $state<HTMLElement>()
  // A new choice replaces the panel's buttons, so the panel takes over the focus that one of them
  // had. On a phone, a node's faults would also be out of sight.
  $effect.pre(() => {
    const { chosen } = lab
    const hadFocus = untrack(() => panel?.contains(document.activeElement))
    void tick().then(() => {
      if (hadFocus && !panel?.querySelector(':focus:enabled')) panel?.focus({ preventScroll: true })
      if (chosen !== null && 'node' in chosen) panel?.scrollIntoView({ block: 'nearest' })
    })
  })

  const seek = (at: number) => lab.seek(at)

  function onkey(event: KeyboardEvent) {
    if (handleUndoKey(event, lab)) return
    // The hash power sliders need the arrow keys.
    const isInOptions = (event.target as Element).closest('.lab-options') !== null
    if (isInOptions || !isDiagramKey(event, session.settings.shortcuts)) return
    if (handleChainKey(lab, event.key, stepBy)) event.preventDefault()
  }
</script>

<svelte:window onkeydowncapture={onkey} />

{#if lab.trace !== null}
  <LabToolbar {lab} protocol={withBft ? 'both' : 'chain'} hash={runHash}>
    <button class="button" type="button" aria-expanded={showsOptions} onclick={() => (showsOptions = !showsOptions)}>
      {chainText.settings}
    </button>
  </LabToolbar>
  {#if showsOptions}<ChainOptions {lab} />{/if}
{/if}
<header class="lab-head">
  <div aria-live={lab.isPlaying ? 'off' : 'polite'}>
    <h1 tabindex="-1">{narration.headline}</h1>
    <p class="muted">{narration.note}</p>
  </div>
</header>

{#if linkProblem !== null}<p class="caution" role="alert">{linkProblem}</p>{/if}
{#if lab.failure !== null}
  <p class="caution" role="alert">
    {lab.trace === null ? labText.failed(lab.failure) : labText.instead(lab.failure)}
  </p>
{/if}

{#if lab.trace !== null && lab.moment !== null}
  {const trace = $derived(lab.trace)}
  {const chosen = $derived(lab.chosen)}
  {const node = $derived(chosen !== null && 'node' in chosen ? chosen.node : null)}
  {const block = $derived(chosen !== null && 'block' in chosen ? chosen.block : null)}
  <div class={['bench', withBft && 'both']}>
    {#if both === null}
      <div class="picture">
        <ChainTree
          {trace}
          at={lab.at}
          selected={block}
          onselect={id => (lab.chosen = id === block ? null : { block: id })}
        />
      </div>
      <div class="legend"><TreeLegend /></div>
      <div class="slider"><ChainSlider {trace} at={lab.at} valueText={narration.headline} onseek={seek} /></div>
    {:else}
      <div class="picture">
        <BothFigure runs={both} bind:at={() => lab.at, seek} />
        <p class="progress" role="status">{lab.isSimulating ? chainText.simulating : ''}</p>
      </div>
    {/if}
    <div class="deck">
      <PlaybackControls playback={lab} bind:stepBy><FaultButtons {lab} /></PlaybackControls>
    </div>
    <div class="nodes"><MinerList {lab} /></div>
    <div class="panel" tabindex="-1" bind:this={panel}>
      {#if node !== null}
        <MinerPanel {lab} {node} />
      {:else if block !== null}
        <BlockPanel {lab} {block} />
      {:else if both === null}
        <StatsPanel {lab} />
      {/if}
    </div>
  </div>
  {#if lab.script.acts.length > 0}<FaultChips {lab} {nameOf} sentAt={message => sentAt(trace, message)} />{/if}
  {#if ignored.length > 0}
    <p class="caution small">
      {chainText.ignored(ignored.map(act => labText.act(act, nameOf)))}
    </p>
  {/if}
  {#if lab.script.own !== undefined}<p class="caution small">{chainText.ignoredRules}</p>{/if}
  <p class="muted small">
    {#if withBft}{chainText.both.sameNetwork}{/if}
    {chainText.scale(lab.script.pace ?? DEFAULT_PACE_MS, trace.latencyMs)}
  </p>
  <nav class="flow" aria-label={chainText.attacks.label}>
    <span aria-hidden="true">{chainText.attacks.label}:</span>
    <a class="button" href="#/lab/double-spend">{chainText.attacks.doubleSpend}</a>
    <a class="button" href="#/lab/selfish-mining">{chainText.attacks.selfishMining}</a>
  </nav>
  <BlockTable {trace} moment={lab.moment} />
{/if}

<style>
  .bench {
    display: grid;
    grid-template:
      'picture panel' minmax(14.5rem, auto)
      'legend panel' auto
      'nodes panel' auto
      'slider slider' auto
      'deck deck' auto / minmax(0, 1fr) 20rem;
    gap: var(--gap-2) var(--gap-3);
  }
  .bench.both {
    grid-template: 'picture' 'deck' 'nodes' / minmax(0, 1fr);
  }
  .bench > * {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .picture {
    position: relative;
    grid-area: picture;
  }
  .progress {
    position: absolute;
    top: var(--gap-2);
    justify-self: center;
    border-radius: 99px;
    background: var(--text);
    color: var(--ground);
  }
  .progress:not(:empty) {
    padding: var(--gap-1) var(--gap-4);
  }
  .legend {
    grid-area: legend;
  }
  .slider {
    grid-area: slider;
  }
  .deck {
    grid-area: deck;
  }
  .nodes {
    grid-area: nodes;
  }
  .bench:not(.both) .panel {
    grid-area: panel;
    min-height: 20.5rem;
  }
  @media (max-width: 959px) {
    .bench {
      grid-template: 'picture' 'slider' 'deck' 'nodes' 'panel' 'legend' / minmax(0, 1fr);
    }
    .bench:not(.both) .panel {
      min-height: 0;
    }
  }
  @media (max-width: 719px) {
    .panel {
      scroll-margin-bottom: calc(var(--bottom-bar) + 0.9rem);
    }
    nav span {
      flex-basis: 100%;
    }
  }
</style>
