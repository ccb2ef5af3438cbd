<script lang="ts">
  import type { LabScript } from '#shared/lab/lab'
  import { comparisonText as text } from '../i18n/lab/comparison.ts'
  import { faultPeriods } from './comparison/faultPeriods.ts'
  import Legend from './comparison/Legend.svelte'
  import MiniRing from './comparison/MiniRing.svelte'
  import { chipWidthFor, waitsOf } from './comparison/rowLayout.ts'
  import RunFigures from './comparison/RunFigures.svelte'
  import RunTrack from './comparison/RunTrack.svelte'
  import { SharedAxis } from './comparison/sharedAxis.ts'
  import WaitStrip from './comparison/WaitStrip.svelte'
  import { ARRIVED, momentAt } from './moment.ts'
  import { forkOf, haltOf } from './runStats.ts'
  import SeekInput from './SeekInput.svelte'
  import type { Trace } from './trace.ts'

  /** Shows one or more runs as rows on a shared time axis. Each row is a slider for that time. */
  let {
    runs,
    at,
    onseek,
    onopen = null,
    marker = null,
    comparesRules = false
  }: {
    runs: readonly { name: string; note: string; script: LabScript; trace: Trace | null }[]
    at: number
    /** Receives the chosen time, and the index of the row in which it was chosen. */
    onseek: (time: number, row: number) => void
    onopen?: ((script: LabScript) => void) | null
    /** A labelled line through every row. */
    marker?: { at: number; label: string } | null
    /** Adds a strip that says which rules wait, and shortens the rows on a phone to make room. */
    comparesRules?: boolean
  } = $props()

  /** The size of the ring that shows a run's nodes at the chosen time. */
  const RING_PX = 84
  /** The space that a label on the time axis needs. */
  const TICK_PX = 44

  let width = $state(0)
  const traces = $derived(runs.flatMap(({ trace }) => trace ?? []))
  const until = $derived(Math.max(1, ...traces.map(trace => trace.until)))
  const axis = $derived(new SharedAxis({ from: 0, to: until }, traces, traces.flatMap(waitsOf)))
  const chipPx = $derived(chipWidthFor(traces, time => axis.position(time) * width))
  const percent = (time: number) => `${100 * axis.position(time)}%`
  const faultsOf = (row: number) => JSON.stringify(runs[row]?.script.acts)
  const finalHeightAt = ({ timelines }: Trace, time: number) =>
    timelines.findLast(({ final }) => [...final.values()].some(each => each.at <= time))?.height ?? 0

  const legend = $derived(
    (
      [
        ['block', true],
        ['wait', traces.some(trace => waitsOf(trace).length > (haltOf(trace) === null ? 0 : 1))],
        ['halt', traces.some(trace => haltOf(trace) !== null)],
        ['fork', traces.some(trace => forkOf(trace) !== null)],
        ['fault', runs.some(({ script, trace }) => trace !== null && faultPeriods(script.acts, trace).length > 0)],
        ['message', true],
        ['lost', traces.some(({ messages }) => messages.fate.some(fate => fate !== ARRIVED))]
      ] as const
    ).flatMap(([key, isShown]) => (isShown ? [key] : []))
  )
</script>

<div class={['comparison', comparesRules && 'rules']}>
  {#if marker !== null}
    <div class="head">
      <b class={{ late: axis.position(marker.at) > 0.5 }} style:--at={percent(marker.at)}>{marker.label}</b>
    </div>
  {/if}
  {#each runs as { name, note, script, trace }, row (name)}
    <article>
      <div class="name">
        <h2>
          {#if onopen === null}
            {name}
          {:else}
            <button type="button" onclick={() => onopen(script)} title={text.open(name)}>{name} ›</button>
          {/if}
        </h2>
        {#if note !== ''}<p class="muted small">{note}</p>{/if}
      </div>
      <div class="track">
        {#if trace === null}
          <p class="muted small">{text.simulating}</p>
        {:else}
          {#if width > 0}
            <RunTrack
              {trace}
              acts={script.acts}
              {axis}
              {width}
              {chipPx}
              namesFaults={faultsOf(row) !== faultsOf(row - 1)}
            />
          {/if}
          {#if marker !== null}<i class="marker" style:left={percent(marker.at)}></i>{/if}
          <i class="cursor" style:left={percent(at)}></i>
          <SeekInput
            max="1"
            value={axis.position(at)}
            aria-label={text.slider(name)}
            aria-valuetext={text.sliderValue(at, finalHeightAt(trace, at))}
            onseek={position => onseek(axis.time(position), row)}
          />
        {/if}
      </div>
      {#if trace !== null}
        <div class="nodes"><MiniRing moment={momentAt(trace, script, Math.min(at, trace.until))} size={RING_PX} /></div>
        <div class="figures"><RunFigures {trace} /></div>
      {/if}
    </article>
  {/each}
  <div class="foot" aria-hidden="true">
    <div class="axis" bind:clientWidth={width}>
      {#if traces.length > 0 && width > 0}
        {#each axis.ticks(TICK_PX / width, (until * TICK_PX) / width / 2) as time (time)}
          <span class={{ last: (1 - axis.position(time)) * width < TICK_PX / 2 }} style:left={percent(time)}>
            {text.tick(time)}
          </span>
        {/each}
        <i class="thumb" style:left={percent(at)}></i>
      {/if}
    </div>
    <b class="now">{text.seconds(at)}</b>
  </div>
  {#if comparesRules && width > 0 && traces.length === runs.length}
    <div class="waits">
      <WaitStrip
        runs={runs.map(({ name }, row) => ({ name, trace: traces[row]! }))}
        x={time => axis.position(time) * width}
        {width}
      />
    </div>
  {/if}
  <Legend
    keys={legend}
    note="{text.compressed} {traces.some(trace => haltOf(trace) === null && forkOf(trace) === null)
      ? text.meanNote
      : ''}"
  />
</div>

<style>
  .comparison {
    container-type: inline-size;
    isolation: isolate;
    width: 100%;
    break-inside: avoid;
  }
  article,
  .head,
  .foot,
  .waits {
    display: grid;
    grid-template: 'name track nodes figures' / clamp(7rem, 16cqw, 13rem) minmax(0, 1fr) 84px 13rem;
    align-items: center;
    column-gap: var(--gap-4);
  }
  article {
    border-bottom: 1px solid var(--line);
  }
  .waits {
    margin-bottom: var(--gap-3);
  }
  .name {
    grid-area: name;
    padding-block: var(--gap-2);
  }
  .name p {
    line-height: 1.3;
  }
  h2 {
    font-size: var(--step-1);
    line-height: 1.2;
  }
  h2 button {
    min-height: 1.75rem;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-weight: 700;
  }
  .track {
    position: relative;
    display: grid;
    grid-area: track;
    grid-template-columns: minmax(0, 1fr);
    align-content: center;
    align-self: stretch;
    min-height: 6.25rem;
    padding-block: var(--gap-2) var(--gap-3);
  }
  .track > :global(input) {
    z-index: 3;
  }
  .nodes {
    grid-area: nodes;
  }
  .figures {
    grid-area: figures;
  }
  .head b {
    grid-area: track;
    margin-left: calc(var(--at) - 1px);
    padding-inline: 7px;
    border-left: 2px dashed;
    font-size: var(--step-small);
  }
  .head .late {
    margin: 0 calc(100% - var(--at) - 1px) 0 0;
    border-right: 2px dashed;
    border-left: 0;
    text-align: right;
  }
  .marker {
    position: absolute;
    inset-block: 0;
    z-index: 1;
    margin-left: -1px;
    border-left: 2px dashed;
  }
  .cursor,
  .thumb {
    position: absolute;
    z-index: 1;
    background: var(--accent);
    translate: -50%;
    pointer-events: none;
  }
  .cursor {
    inset-block: 0 -1px;
    width: 3px;
  }
  .thumb {
    top: -8px;
    width: 16px;
    height: 16px;
    border-radius: 50%;
  }
  .foot {
    margin-bottom: var(--gap-2);
    color: var(--muted);
    font-size: 0.75rem;
    font-variant-numeric: tabular-nums;
  }
  .axis {
    position: relative;
    grid-area: track;
    height: 1.75rem;
  }
  .axis span {
    position: absolute;
    padding-top: 9px;
    background: linear-gradient(var(--edge) 0 0) 50% 0 / 1px 6px no-repeat;
    white-space: nowrap;
    translate: -50%;
  }
  .axis span:first-child {
    background-position-x: 0;
    translate: 0;
  }
  .axis span.last {
    background-position-x: 100%;
    translate: -100%;
  }
  .now {
    grid-area: nodes;
    color: var(--accent);
    text-align: center;
  }
  @container (max-width: 46rem) {
    article,
    .head,
    .foot {
      grid-template: 'name' 'figures' 'track' / minmax(0, 1fr);
    }
    .waits {
      grid-template: 'name' 'track' / minmax(0, 1fr);
    }
    .rules article {
      grid-template: 'name figures' 'track track' / auto minmax(0, 1fr);
      align-items: baseline;
      column-gap: var(--gap-2);
    }
    .rules .name {
      padding-top: var(--gap-1);
    }
    .rules .figures {
      justify-self: end;
    }
    /* The number of blocks can be read from the row itself. */
    .rules .figures :global(dl > :last-child) {
      display: none;
    }
    .name {
      padding-bottom: 0;
    }
    h2 {
      font-size: var(--step-0);
    }
    .track {
      min-height: 5.25rem;
      margin-top: var(--gap-1);
      padding-block: var(--gap-1) var(--gap-2);
    }
    .nodes,
    .now {
      display: none;
    }
  }
</style>
