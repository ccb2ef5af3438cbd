<script lang="ts">
  import { confirmations } from '#shared/lab/longestChain'
  import { chainText } from '#app/i18n/lab/longestChain'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import type { ChainLab } from './chainLab.svelte.ts'
  import { confirmationHistory } from './chainStats.ts'
  import Panel from '../Panel.svelte'

  /** Shows how many confirmations each node counts for a block, and how that number has changed. */
  let { lab, block }: { lab: ChainLab; block: number } = $props()

  const { block: text } = chainText
  /** The size of the chart, in the units of its view box. */
  const CHART = { width: 300, height: 44 }
  /** The lowest top of the chart's scale, so that one confirmation does not fill it. */
  const MIN_SCALE = 3

  const trace = $derived(lab.trace!)
  const { height, miner, minedAt } = $derived(trace.blocks[block]!)
  const counts = $derived(lab.moment!.tips.map(tip => confirmations(trace.blocks, tip, block)))
  const levels = $derived([...new Set(counts)].sort((a, b) => b - a))
  const wholeHistory = $derived(confirmationHistory(trace, block))
  const history = $derived(wholeHistory.filter(({ at }) => at <= lab.at))
  const peak = $derived(Math.max(0, ...history.map(({ count }) => count)))
  const steps = $derived.by(() => {
    const x = (at: number) => (CHART.width * (at - minedAt)) / Math.max(1, lab.at - minedAt)
    const y = (count: number) => CHART.height * (1 - count / Math.max(MIN_SCALE, peak))
    return `M0 ${CHART.height}${history.map(({ at, count }) => `H${x(at)}V${y(count)}`).join('')}H${CHART.width}`
  })
</script>

<Panel title={text.title(height, trace.names[miner]!)} node={miner} onclose={() => (lab.chosen = null)}>
  {#if minedAt > lab.at}
    <p class="muted">{text.unmined(minedAt - lab.at)}</p>
  {:else}
    <ul aria-live={lab.isPlaying ? 'off' : 'polite'}>
      {#each levels as level (level)}
        {const nodes = $derived([...counts.keys()].filter(node => counts[node] === level))}
        <li>
          <b class={{ none: level === 0 }}>{text.confirmations(level)}</b>
          <span role="img" aria-label={text.countedBy(nodes.map(node => trace.names[node]!))}>
            {#each nodes as node (node)}<Avatar publicKey={String(node)} size="20px" />{/each}
          </span>
        </li>
      {/each}
    </ul>
    <p class="muted small">{levels[0] === 0 && peak > 0 ? text.lost(peak) : text.meaning}</p>
    <figure>
      <svg
        viewBox="0 0 {CHART.width} {CHART.height}"
        preserveAspectRatio="none"
        role="img"
        aria-label={text.chart(peak, levels[0]!)}
      >
        <path class="area" d="{steps}V{CHART.height}z" />
        <path d={steps} />
      </svg>
      <figcaption class="muted small">{text.chartCaption(peak)}</figcaption>
    </figure>
  {/if}
  <div class="deeds">
    <button
      class="button"
      type="button"
      disabled={block <= 1}
      data-stepper
      onclick={() => (lab.chosen = { block: block - 1 })}
    >
      {text.earlier}
    </button>
    <button
      class="button"
      type="button"
      disabled={block >= lab.moment!.status.length - 1}
      data-stepper
      onclick={() => (lab.chosen = { block: block + 1 })}
    >
      {text.later}
    </button>
  </div>
</Panel>

<style>
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--gap-2);
  }
  li b {
    color: var(--accent);
    white-space: nowrap;
  }
  li .none {
    color: var(--bad);
  }
  li span {
    display: flex;
    flex-wrap: wrap;
    justify-content: end;
    gap: 2px;
  }
  svg {
    display: block;
    width: 100%;
    height: 44px;
    overflow: visible;
    border-bottom: 1px solid var(--edge);
  }
  path {
    fill: none;
    stroke: var(--accent);
    stroke-width: 2;
    vector-effect: non-scaling-stroke;
  }
  .area {
    fill: var(--accent-soft);
    stroke: none;
  }
</style>
