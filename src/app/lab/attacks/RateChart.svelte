<script lang="ts" module>
  import type { Estimate } from './estimates.ts'

  export interface Curve {
    label: string
    stroke: 'solid' | 'dashed'
    points: readonly (readonly [x: number, rate: number])[]
  }

  export interface Measured {
    label: string
    points: readonly { x: number; estimate: Estimate }[]
  }
</script>

<script lang="ts">
  import { attackText as text } from '#app/i18n/lab/attacks'
  import Table from '#app/ui/Table.svelte'

  /**
   * Plots measured rates with error bars against theory curves, on a scale from 0 to 100 %. The
   * series differ in shape as well as colour, and a table holds the same numbers.
   */
  let {
    title,
    summary,
    xLabel,
    xTicks,
    formatX = String,
    chosenX = null,
    curves,
    measured,
    columns,
    rows
  }: {
    title: string
    /** Describes the picture for screen readers. */
    summary: string
    xLabel: string
    /** The labelled values in rising order. The first and the last are the ends of the axis. */
    xTicks: readonly number[]
    formatX?: (x: number) => string
    chosenX?: number | null
    curves: readonly Curve[]
    measured: Measured
    columns: readonly string[]
    rows: readonly (readonly string[])[]
  } = $props()

  const MARGIN = { top: 10, right: 20, bottom: 46, left: 56 }
  const Y_TICKS = [0, 0.25, 0.5, 0.75, 1]
  /** How far the gridlines and the band of the chosen value reach beyond a point. */
  const OVERHANG_PX = 11

  let measuredWidth = $state(0)
  const width = $derived(Math.max(260, measuredWidth))
  const height = $derived(Math.round(Math.min(340, Math.max(250, width * 0.5))))
  const x = (value: number) =>
    MARGIN.left + ((value - xTicks[0]!) / (xTicks.at(-1)! - xTicks[0]!)) * (width - MARGIN.left - MARGIN.right)
  const y = (rate: number) => MARGIN.top + (1 - rate) * (height - MARGIN.top - MARGIN.bottom)
</script>

{#snippet marker(at: number, middle: number, top: number, bottom: number)}
  <g class="circle">
    <path d="M{at - 6} {top}h12m-6 0V{bottom}m-6 0h12" />
    <circle cx={at} cy={middle} r="3.5" />
  </g>
{/snippet}

<figure class="stack">
  <figcaption>{title}</figcaption>
  <ul class="small">
    <li><svg width="26" height="18" aria-hidden="true">{@render marker(13, 9, 1, 17)}</svg>{measured.label}</li>
    {#each curves as { label, stroke } (label)}
      <li>
        <svg width="26" height="18" aria-hidden="true"><path class={stroke} d="M0 9h26" /></svg>{label}
      </li>
    {/each}
  </ul>
  <div bind:clientWidth={measuredWidth}>
    <svg class="plot" viewBox="0 0 {width} {height}" role="img" aria-label={summary}>
      {#if chosenX !== null}
        <rect
          class="chosen"
          x={x(chosenX) - OVERHANG_PX}
          y={y(1) - 8}
          width={2 * OVERHANG_PX}
          height={y(0) - y(1) + 16}
          rx="7"
        />
      {/if}
      {#each Y_TICKS as rate (rate)}
        <path
          class={rate === 0 ? 'axis' : 'grid'}
          d="M{MARGIN.left - OVERHANG_PX} {y(rate)}H{width - MARGIN.right + OVERHANG_PX}"
        />
        <text x={MARGIN.left - OVERHANG_PX - 5} y={y(rate) + 4} text-anchor="end">{text.percent(rate * 100)}</text>
      {/each}
      {#each xTicks as tick (tick)}
        <text x={x(tick)} y={y(0) + 22} text-anchor="middle">{formatX(tick)}</text>
      {/each}
      <text x={(MARGIN.left + width - MARGIN.right) / 2} y={height - 4} text-anchor="middle">{xLabel}</text>
      {#each curves as { label, stroke, points } (label)}
        <polyline class={stroke} points={points.map(([at, rate]) => `${x(at)},${y(rate)}`).join(' ')} />
      {/each}
      {#each measured.points as { x: at, estimate } (at)}
        {@render marker(x(at), y(estimate.rate), y(estimate.high), y(estimate.low))}
      {/each}
    </svg>
  </div>
  <details>
    <summary>{text.showTable}</summary>
    <Table label={title} {columns}>
      {#each rows as [head, ...cells] (head)}
        <tr>
          <th scope="row">{head}</th>
          {#each cells as cell, column (column)}<td>{cell}</td>{/each}
        </tr>
      {/each}
    </Table>
  </details>
</figure>

<style>
  figcaption {
    font-weight: 700;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-1) var(--gap-4);
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--gap-2);
  }
  li svg {
    flex: none;
  }
  .plot {
    display: block;
    width: 100%;
  }
  text {
    fill: var(--muted);
    font-size: 13px;
    font-variant-numeric: tabular-nums;
  }
  .chosen {
    fill: var(--accent-soft);
  }
  .grid {
    stroke: var(--line);
  }
  .axis {
    stroke: var(--edge);
  }
  .solid,
  .dashed {
    fill: none;
    stroke: var(--accent);
    stroke-width: 2;
    stroke-linejoin: round;
  }
  .dashed {
    stroke: var(--warn);
    stroke-dasharray: 6 4;
  }
  .circle {
    fill: var(--text);
    stroke: var(--text);
    stroke-width: 1.25;
  }
  td {
    font-size: var(--step-small);
    white-space: nowrap;
  }
  @media print {
    details:not([open]) {
      display: none;
    }
  }
</style>
