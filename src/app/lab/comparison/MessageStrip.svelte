<script lang="ts">
  import type { LabAction } from '#shared/lab/lab'
  import { useAvatars } from '#app/session/appContext'
  import { isSampled } from '../diagram/scene.ts'
  import { ARRIVED, FINAL_VOTE } from '../moment.ts'
  import type { Trace } from '../trace.ts'
  import { lanePeriods } from './faultPeriods.ts'

  /** A miniature space-time diagram of a whole run: one lane per node, and a line per message. */
  let {
    trace,
    acts,
    width,
    x
  }: { trace: Trace; acts: readonly LabAction[]; width: number; x: (time: number) => number } = $props()
  const avatarOf = useAvatars()

  /** The strip's height, and the space above its first lane and below its last. */
  const HEIGHT_PX = 36
  const PADDING_PX = 6
  /** Messages are sampled down to this density, because more lines would merge into a band. */
  const LINES_PER_PX = 0.8
  /** Proposals are marked only while each has this much of the strip's width on average. */
  const PROPOSAL_PX = 4
  /** With more nodes than this, the lanes are too close together to draw. */
  const MAX_LANES = 12

  const lane = (node: number) => PADDING_PX + (node * (HEIGHT_PX - 2 * PADDING_PX)) / (trace.nodes - 1)
  const lanes = $derived.by(() => {
    const paths = { up: '', down: '' }
    for (let node = 0; node < trace.nodes; node++)
      for (const { from, to, isDown } of lanePeriods(acts, node, { from: 0, to: trace.until }))
        if (isDown || trace.nodes <= MAX_LANES) paths[isDown ? 'down' : 'up'] += `M${x(from)} ${lane(node)}H${x(to)}`
    return paths
  })
  const messages = $derived.by(() => {
    const { kind, from, to, fate, sentAt, arriveAt } = trace.messages
    const paths = { arrived: '', lost: '' }
    for (let i = 0; i < trace.length; i++) {
      if (kind[i]! > FINAL_VOTE || !isSampled(i, (LINES_PER_PX * width) / trace.length)) continue
      const share = fate[i] === ARRIVED ? 1 : 0.5
      const [left, top] = [x(sentAt[i]!), lane(from[i]!)]
      paths[fate[i] === ARRIVED ? 'arrived' : 'lost'] +=
        `M${left.toFixed(1)} ${top}l${((x(arriveAt[i]!) - left) * share).toFixed(1)} ${(lane(to[i]!) - top) * share}`
    }
    return paths
  })
  const proposals = $derived(trace.nodes > MAX_LANES || trace.blocks.length * PROPOSAL_PX > width ? [] : trace.blocks)
</script>

<svg viewBox="0 0 {width} {HEIGHT_PX}" preserveAspectRatio="none" style:height="{HEIGHT_PX}px" aria-hidden="true">
  <path class="up" d={lanes.up} />
  <path class="down" d={lanes.down} />
  <path class="arrived" d={messages.arrived} />
  <path class="lost" d={messages.lost} />
  {#each proposals as { hash, proposer, madeAt } (hash)}
    <rect
      x={x(madeAt) - 2.5}
      y={lane(proposer) - 2.5}
      width="5"
      height="5"
      rx="1.5"
      fill={avatarOf(String(proposer)).fill}
    />
  {/each}
</svg>

<style>
  svg {
    position: relative;
    display: block;
    width: 100%;
    border-radius: 7px;
    background: var(--card);
  }
  path {
    fill: none;
    stroke: var(--edge);
    stroke-width: 0.8;
  }
  .up {
    stroke: var(--line);
    stroke-width: 1;
  }
  .down {
    stroke-width: 1.5;
    stroke-dasharray: 1.5 3.5;
  }
  .lost {
    stroke: var(--bad);
  }
  rect {
    stroke: light-dark(var(--ink), var(--card));
  }
</style>
