<script lang="ts">
  import { FATES } from '../../../../bridge/lab'
  import { useAvatars } from '../../../shell/appContext'
  import type { SharedAxis } from '../comparison/sharedAxis'
  import { isSampled } from '../diagram/scene'
  import { ARRIVED, BLOCK, FINAL_VOTE } from '../moment'
  import { forkOf } from '../runStats'
  import type { Trace } from '../trace'
  import { laneAt, type Lanes } from './geometry'

  /**
   * Draws one run's messages, proposals, quorums and finalisations on a set of lanes, as part of an
   * SVG image. Messages that differ from the other run are thick.
   */
  let {
    trace,
    differs,
    axis,
    lanes,
    keyMessage
  }: {
    trace: Trace
    differs: Uint8Array
    axis: SharedAxis
    lanes: Lanes
    /** The index of the message that differs first, which is never left out of the sample. */
    keyMessage: number | null
  } = $props()
  const avatarOf = useAvatars()

  /** Messages are sampled down to this density, because more lines would merge into a band. */
  const LINES_PER_PX = 0.45
  /** Lanes that are closer together than this get smaller marks. */
  const ROOMY_GAP_PX = 15
  const CORRUPTED = FATES.indexOf('changed')

  const x = (time: number) => lanes.left + axis.position(time) * (lanes.right - lanes.left)
  const fillOf = (node: number) => avatarOf(String(node)).fill
  const isShown = (time: number) => time >= axis.period.from && time < axis.period.to
  const isRoomy = $derived(lanes.gap >= ROOMY_GAP_PX)

  const indices = $derived.by(() => {
    const { kind, arriveAt } = trace.messages
    const found: number[] = []
    for (
      let i = trace.sentBy(axis.period.from - trace.maxLatencyMs - 1), end = trace.sentBy(axis.period.to);
      i < end;
      i++
    )
      if (kind[i]! <= FINAL_VOTE && arriveAt[i]! > axis.period.from) found.push(i)
    // Each group has its own limit, so that a few differing messages all remain among many others.
    const different = found.filter(i => differs[i] === 1).length
    const limit = LINES_PER_PX * (lanes.right - lanes.left) * (isRoomy ? 1 : 0.6)
    return found.filter(
      i => i === keyMessage || isSampled(i, limit / (differs[i] === 1 ? different : found.length - different))
    )
  })

  const messages = $derived.by(() => {
    const { kind, from, to, fate, sentAt, arriveAt } = trace.messages
    const drawn = { same: '', different: '', key: '', crosses: '' }
    const beads: { index: number; x: number; y: number; size: number; fill: string; isCommit: boolean }[] = []
    for (const i of indices) {
      const [top, bottom, duration] = [laneAt(lanes, from[i]!), laneAt(lanes, to[i]!), arriveAt[i]! - sentAt[i]!]
      const y = (time: number) => top + ((bottom - top) * (time - sentAt[i]!)) / Math.max(1, duration)
      const ends = fate[i] === ARRIVED || fate[i] === CORRUPTED ? arriveAt[i]! : sentAt[i]! + duration / 2
      const [start, stop] = [Math.max(sentAt[i]!, axis.period.from), Math.min(ends, axis.period.to)]
      if (stop <= start) continue
      const isDifferent = differs[i] === 1
      drawn[i === keyMessage ? 'key' : isDifferent ? 'different' : 'same'] +=
        `M${x(start)} ${y(start)}L${x(stop)} ${y(stop)}`
      if (!isShown(ends) || !(isRoomy || i === keyMessage)) continue
      if (fate[i] !== ARRIVED) drawn.crosses += isDifferent ? `M${x(ends) - 3} ${y(ends) - 3}l6 6m0 -6l-6 6` : ''
      else if (kind[i] !== BLOCK)
        beads.push({
          index: i,
          x: x(ends),
          y: bottom,
          size: isDifferent ? 4.6 : 3.3,
          fill: fillOf(from[i]!),
          isCommit: kind[i] === FINAL_VOTE
        })
    }
    return { ...drawn, beads }
  })

  const milestones = (kind: 'notarised' | 'final') =>
    trace.timelines.flatMap(timeline =>
      [...timeline[kind]]
        .filter(([, { at }]) => isShown(at))
        .map(([node, { at, block }]) => ({
          x: x(at),
          y: laneAt(lanes, node),
          isConflicting:
            timeline.height === forkOf(trace)?.height && block !== timeline.final.values().next().value?.block
        }))
    )
  const proposals = $derived(trace.blocks.filter(({ madeAt }) => isShown(madeAt)))
  const half = $derived(Math.max(1.5, Math.min(6.5, lanes.gap * 0.3)))
</script>

<path class="same" d={messages.same} />
<path class={['different', (!isRoomy || indices.length > 120) && 'dense']} d={messages.different} />
<path class="key" d={messages.key} />
<path class="cross" d={messages.crosses} />
{#each proposals as { hash, proposer, madeAt } (hash)}
  <rect
    x={x(madeAt) - half}
    y={laneAt(lanes, proposer) - half}
    width={2 * half}
    height={2 * half}
    rx={half / 2}
    fill={fillOf(proposer)}
    stroke-width={half / 5}
  />
{/each}
{#each messages.beads as bead (bead.index)}
  <circle class="bead" cx={bead.x} cy={bead.y} r={bead.size} fill={bead.fill} />
  {#if bead.isCommit}<circle class="eye" cx={bead.x} cy={bead.y} r={bead.size * 0.35} />{/if}
{/each}
<path
  class="quorum"
  stroke-width={isRoomy ? 4 : 2.5}
  d={milestones('notarised')
    .map(mark => `M${mark.x} ${mark.y - 1.3 * half}v${2.6 * half}`)
    .join('')}
/>
{#each milestones('final') as mark, i (i)}
  <g class={['final', mark.isConflicting && 'conflicting']} transform="translate({mark.x} {mark.y})">
    {#if isRoomy}
      <circle r={Math.min(9, lanes.gap / 2)} />
      <path d={mark.isConflicting ? 'M0 -4v4m0 3.5v.5' : 'M-3.6 .2l2.8 2.8l4.6 -5.8'} />
    {:else}<circle class="dot" r={half + 0.5} />{/if}
  </g>
{/each}

<style>
  path {
    fill: none;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .same {
    stroke: var(--edge);
    stroke-width: 0.7;
  }
  .different {
    stroke: var(--muted);
    stroke-width: 2;
  }
  .dense {
    stroke-width: 1.3;
  }
  .key {
    stroke: var(--warn);
    stroke-width: 3.5;
  }
  .cross {
    stroke: var(--bad);
    stroke-width: 2;
  }
  rect,
  .bead {
    stroke: light-dark(var(--ink), var(--card));
  }
  .bead {
    stroke-width: 1.2;
  }
  .eye {
    fill: var(--ink);
  }
  .quorum {
    stroke: var(--accent);
  }
  .final {
    --colour: var(--good);
    fill: var(--card);
    stroke: var(--colour);
    stroke-width: 2;
  }
  .conflicting {
    --colour: var(--bad);
  }
  .dot {
    fill: var(--colour);
    stroke: none;
  }
</style>
