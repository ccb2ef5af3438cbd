<script lang="ts">
  import type { ChainTrace } from '#shared/lab/longestChain'
  import { useAvatars } from '#app/session/appContext'
  import { partitionsOf, reorganisations } from './chainStats.ts'
  import TimeTrack from '../TimeTrack.svelte'

  /**
   * The time slider of a longest-chain run. Each node has a lane with the blocks that it mines and
   * its outages, and a triangle marks each reorganisation.
   */
  let {
    trace,
    at,
    valueText,
    onseek
  }: { trace: ChainTrace; at: number; valueText: string; onseek: (at: number) => void } = $props()

  const avatarOf = useAvatars()
  /** The top and the bottom lane, and the height of the drawing, in px. */
  const LANES = { top: 16, bottom: 48, height: 66 }
  /** The side of the square that marks a block, in px. */
  const MARK_PX = 7

  const lane = (node: number) => LANES.top + (node * (LANES.bottom - LANES.top)) / (trace.names.length - 1)
  const outages = $derived(trace.script.acts.flatMap(act => (act.do === 'off' || act.do === 'forget' ? [act] : [])))
  const switches = $derived(reorganisations(trace))
</script>

<TimeTrack until={trace.until} partitions={partitionsOf(trace.script)} {at} {valueText} {onseek}>
  {#snippet children(x)}
    <svg aria-hidden="true" height={LANES.height}>
      {#each trace.names.keys() as node (node)}<path class="lane" d="M{x(0)} {lane(node)}H{x(trace.until)}" />{/each}
      {#each outages as { node, at: from, until }, i (i)}
        <path class="outage" d="M{x(from)} {lane(node)}H{x(until ?? trace.until)}" />
      {/each}
      {#each trace.blocks.slice(1) as { id, miner, minedAt } (id)}
        <rect
          class={{ later: minedAt > at }}
          x={x(minedAt) - MARK_PX / 2}
          y={lane(miner) - MARK_PX / 2}
          width={MARK_PX}
          height={MARK_PX}
          rx="1.5"
          style:--fill={avatarOf(String(miner)).fill}
        />
      {/each}
      {#each switches as { previous, at: time } (previous)}<path class="switch" d="M{x(time) - 5} 2h10l-5 8z" />{/each}
    </svg>
  {/snippet}
</TimeTrack>

<style>
  svg {
    display: block;
    width: 100%;
  }
  .lane {
    stroke: var(--line);
  }
  .outage {
    stroke: var(--bad);
    stroke-width: 2;
    stroke-dasharray: 2 3;
  }
  rect {
    fill: var(--fill);
    stroke: light-dark(var(--ink), var(--fill));
  }
  .later {
    fill: var(--card);
    stroke: var(--edge);
  }
  .switch {
    fill: var(--bad);
  }
</style>
