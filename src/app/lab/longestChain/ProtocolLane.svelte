<script lang="ts" module>
  export interface LaneBlock {
    id: number
    /** The id of the parent, or 0 for the genesis block. */
    parent: number
    height: number
    miner: number
    at: number
    /** -1 on the first side of a partition, 1 on the other side, and 0 outside a partition. */
    side: number
    look: 'final' | 'mined' | 'dropped' | 'future'
  }
</script>

<script lang="ts">
  import type { ChainTrace } from '#shared/lab/longestChain'
  import { DEFAULT_PACE_MS } from '#shared/lab/lab'
  import { useAvatars } from '#app/session/appContext'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import { partitionAt } from '../moment.ts'
  import { partitionsOf } from './chainStats.ts'

  /**
   * One protocol's blocks on a time axis. During a partition, each side's blocks and nodes are
   * drawn on its own side of the cut. `blocks` lists every parent before its children.
   */
  let {
    title,
    status,
    blocks,
    trace,
    x,
    cutLabel = () => null
  }: {
    title: string
    status: string
    blocks: readonly LaneBlock[]
    /** The run that provides the duration, the nodes and the partitions. */
    trace: ChainTrace
    x: (time: number) => number
    /** Returns the text to show on the cut of the partition that starts at this time. */
    cutLabel?: (at: number) => string | null
  } = $props()

  const avatarOf = useAvatars()
  /** The smallest and largest side of a block, and the smallest that shows its height, in px. */
  const BLOCK_PX = { min: 8, max: 30, labelled: 18 }
  /** The most nodes that are drawn for one side of a partition. */
  const MAX_AVATARS = 5
  /** The side of a node's avatar, in px. */
  const AVATAR_PX = 18

  const size = $derived(
    Math.max(BLOCK_PX.min, Math.min(BLOCK_PX.max, 0.7 * (x(trace.script.pace ?? DEFAULT_PACE_MS) - x(0))))
  )
  /** The side of the frame around a final block. */
  const seal = $derived(1.2 * size)
  /** The distance from the middle of the lane to the blocks of one side. */
  const spread = $derived(size / 2 + 15)
  const middle = $derived(spread + size / 2 + AVATAR_PX + 8)

  /** A block moves right of a parent that it would hide, and aside from a sibling. */
  const placed = $derived.by(() => {
    const points: Record<number, { x: number; y: number }> = { 0: { x: x(0), y: middle } }
    for (const [i, { id, parent, height, at, side }] of blocks.entries()) {
      const siblings = blocks.slice(0, i).filter(other => other.height === height && other.side === side).length
      points[id] = {
        x: Math.max(x(at), points[parent]!.x + 0.9 * size),
        y: middle + side * spread + (side || 1) * Math.min(siblings, 2) * 0.75 * size
      }
    }
    return points
  })
  function link({ id, parent, at }: LaneBlock): string {
    const [from, to] = [placed[parent]!, placed[id]!]
    const bend = Math.min(to.x - from.x, 2 * spread)
    // A branch leaves the middle where the partition starts, and returns just before its child.
    const cutX = x(partitionAt(trace.script, at)?.at ?? 0) - bend / 2
    const start = from.y === middle ? Math.min(Math.max(from.x, cutX), to.x - bend) : to.x - bend
    return `M${from.x} ${from.y}H${start}c${bend / 2} 0 ${bend / 2} ${to.y - from.y} ${bend} ${to.y - from.y}H${to.x}`
  }
  const cuts = $derived(
    partitionsOf(trace.script)
      .filter(({ at }) => at < trace.until)
      .map(({ left, at, until }) => ({
        from: x(at),
        to: x(Math.min(until ?? Infinity, trace.until)),
        label: cutLabel(at),
        sides: [left, [...trace.names.keys()].filter(node => !left.includes(node))]
      }))
  )
</script>

<section aria-label={title}>
  <p><b>{title}</b> <span class="small">{status}</span></p>
  <div class="lane" aria-hidden="true">
    <svg height={2 * middle}>
      {#each cuts as { from, to }, i (i)}<path class="cut" d="M{from} {middle}H{to}" />{/each}
      {#each blocks as block (block.id)}<path class={['link', block.look]} d={link(block)} />{/each}
      <circle cx={x(0)} cy={middle} r="4" />
      {#each blocks as { id, height, miner, look } (id)}
        <g class={look} transform="translate({placed[id]!.x} {placed[id]!.y})">
          {#if look === 'final'}
            <rect class="seal" x={-seal / 2} y={-seal / 2} width={seal} height={seal} rx={seal / 3} />
          {/if}
          <rect
            class="body"
            x={-size / 2}
            y={-size / 2}
            width={size}
            height={size}
            rx={size / 4}
            style:--fill={avatarOf(String(miner)).fill}
          />
          {#if look === 'dropped'}
            <path
              class="cross"
              d="M{-size / 4} {-size / 4}l{size / 2} {size / 2}m0 {-size / 2}l{-size / 2} {size / 2}"
            />
          {:else if size >= BLOCK_PX.labelled}
            <text>{height}</text>
          {/if}
        </g>
      {/each}
    </svg>
    {#each cuts as { from, to, label, sides }, i (i)}
      <div class="sides" style:left="{from}px" style:width="{to - from}px">
        {#each sides as nodes, side (side)}
          <span class="side">
            {#each nodes.slice(0, MAX_AVATARS) as node (node)}
              <Avatar publicKey={String(node)} size="{AVATAR_PX}px" />
            {/each}
            {#if nodes.length > MAX_AVATARS}+{nodes.length - MAX_AVATARS}{/if}
          </span>
          {#if side === 0 && label !== null}<b>{label}</b>{/if}
        {/each}
      </div>
    {/each}
  </div>
</section>

<style>
  section {
    padding-block: var(--gap-2);
  }
  p {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: var(--gap-3);
    padding-inline: var(--gap-4);
    font-variant-numeric: tabular-nums;
  }
  p b {
    font-size: var(--step-1);
  }
  p span {
    font-weight: 600;
    text-align: end;
  }
  @media (min-width: 720px) {
    p span {
      margin-inline-end: var(--gap-2);
      font-size: var(--step-0);
    }
  }
  .lane {
    position: relative;
  }
  .lane > svg {
    display: block;
    width: 100%;
  }
  circle {
    fill: var(--text);
  }
  .cut {
    stroke: var(--warn);
    stroke-width: 2;
    stroke-dasharray: 7 5;
  }
  .link {
    fill: none;
    stroke: var(--text);
    stroke-width: 2.5;
  }
  .link.final {
    stroke: var(--good);
  }
  .link.dropped {
    stroke: var(--bad);
    stroke-dasharray: 2 3;
  }
  .link.future {
    stroke: var(--line);
    stroke-width: 1.5;
  }
  .body {
    fill: var(--fill);
    stroke: light-dark(var(--ink), var(--card));
    stroke-width: 1.5;
  }
  .seal {
    fill: var(--card);
    stroke: var(--good);
    stroke-width: 1.5;
  }
  .final .body {
    stroke: var(--good);
  }
  .dropped .body {
    fill: var(--bad-soft);
    stroke: var(--bad);
  }
  .future .body {
    fill: var(--card);
    stroke: var(--edge);
    stroke-width: 1;
    stroke-dasharray: 3 2;
  }
  .cross {
    stroke: var(--bad);
    stroke-width: 2;
    stroke-linecap: round;
  }
  text {
    fill: var(--ink);
    font-size: 13px;
    font-weight: 700;
    text-anchor: middle;
    dominant-baseline: central;
  }
  .future text {
    fill: var(--muted);
    font-weight: 400;
  }
  .sides {
    position: absolute;
    inset-block: 0;
    display: flex;
    flex-direction: column;
    justify-content: space-between;
    overflow: hidden;
    color: var(--warn);
    font-size: var(--step-small);
    white-space: nowrap;
  }
  .side {
    display: flex;
    align-items: center;
    gap: 2px;
    padding: 1px var(--gap-2);
  }
  .sides b {
    align-self: center;
    padding: 0 var(--gap-1);
    background: var(--warn-soft);
  }
</style>
