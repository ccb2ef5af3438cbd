<script lang="ts">
  import type { Snippet } from 'svelte'
  import { labText } from '../i18n/lab/lab.ts'
  import SeekInput from './SeekInput.svelte'
  import type { TimeScale } from './timeScale.ts'

  /**
   * A time axis over a whole run, with its partitions shaded and a cursor at `at`.
   * `children` draws on it, using a
   * function from time to px. The axis is linear and has ticks, unless a `scale` is given.
   */
  let {
    until,
    partitions = [],
    scale,
    at,
    label = labText.slider,
    formatTime,
    valueText,
    onseek,
    children
  }: {
    until: number
    partitions?: readonly { at: number; until?: number | null }[]
    scale?: Pick<TimeScale, 'position' | 'time'>
    at: number
    label?: string
    /** Replaces the seconds since the start of the run. */
    formatTime?: (time: number) => string
    valueText: string
    onseek: (at: number) => void
    children: Snippet<[x: (time: number) => number]>
  } = $props()

  /** The space before the start and after the end of the axis, in px. */
  const MARGIN_PX = 20
  /** The least distance between two labels on the axis, in px. */
  const MIN_TICK_PX = 64
  /** The distances between labels to choose from, in seconds. */
  const TICK_SECONDS = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600, 7200]
  /** The narrowest partition that has room for its label, in px. */
  const MIN_LABELLED_PX = 70

  let width = $state(0)
  const now = $derived((formatTime ?? labText.time)(at))
  const position = (time: number) => scale?.position(time) ?? time
  const x = (time: number) => MARGIN_PX + (position(time) / position(until)) * (width - 2 * MARGIN_PX)
  const ticks = $derived.by(() => {
    if (scale !== undefined) return []
    const step = 1000 * (TICK_SECONDS.find(seconds => x(1000 * seconds) - x(0) >= MIN_TICK_PX) ?? until / 1000)
    return Array.from({ length: Math.floor(until / step) + 1 }, (_, i) => i * step)
  })
</script>

<div class="track" bind:clientWidth={width}>
  <div class="frame">
    {#if width > 0}
      {#each partitions.filter(({ at: from }) => from < until) as partition, i (i)}
        {const span = $derived(x(Math.min(partition.until ?? Infinity, until)) - x(partition.at))}
        <div class="partition" aria-hidden="true" style:left="{x(partition.at)}px" style:width="{span}px">
          {#if span >= MIN_LABELLED_PX}{labText.faultFlags.split}{/if}
        </div>
      {/each}
      <i style:left="{x(at)}px"></i>
      {@render children(x)}
    {/if}
  </div>
  <div class="axis" aria-hidden="true">
    {#each ticks as tick (tick)}
      {#if Math.abs(x(tick) - x(at)) > MIN_TICK_PX * 0.8}
        <span style:left="{x(tick)}px">
          {(formatTime ?? labText.tick)(tick)}
        </span>
      {/if}
    {/each}
    <b style:left="clamp(2.1rem, {x(at)}px, 100% - 2.1rem)">{now}</b>
  </div>
  <SeekInput
    max={position(until)}
    value={position(at)}
    aria-label={label}
    aria-valuetext="{now}: {valueText}"
    margin={MARGIN_PX}
    onseek={value => onseek(Math.round(scale?.time(value) ?? value))}
  />
</div>

<style>
  .track {
    position: relative;
  }
  .frame {
    position: relative;
    isolation: isolate;
    overflow: hidden;
    border-radius: var(--radius);
    background: var(--card);
    outline: 1px solid var(--line);
    outline-offset: -1px;
  }
  .partition {
    position: absolute;
    inset-block: 0;
    z-index: -1;
    display: grid;
    place-content: end center;
    border-inline: 1px dashed var(--warn);
    background: var(--warn-soft);
    color: var(--warn);
    font-size: 0.75rem;
    font-weight: 700;
  }
  .axis {
    position: relative;
    height: 26px;
    color: var(--muted);
    font-size: 0.75rem;
    font-variant-numeric: tabular-nums;
  }
  .axis > * {
    position: absolute;
    top: 0;
    line-height: 24px;
    translate: -50%;
    white-space: nowrap;
  }
  b {
    padding: 0 var(--gap-2);
    border: 1px solid transparent;
    border-radius: 12px;
    background: var(--accent);
    color: var(--on-accent);
    line-height: 22px !important;
  }
  i {
    position: absolute;
    inset-block: 0;
    z-index: -1;
    width: 3px;
    margin-left: -1.5px;
    background: var(--accent);
  }
</style>
