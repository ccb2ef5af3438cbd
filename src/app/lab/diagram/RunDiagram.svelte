<script lang="ts">
  import { labText } from '#app/i18n/lab/lab'
  import { useAvatars } from '#app/session/appContext'
  import Avatar from '#app/ui/avatars/Avatar.svelte'
  import type { Playback } from '../playback.svelte.ts'
  import { drawing } from './canvas.ts'
  import { centreBlockOf } from './centreBlock.ts'
  import DiagramLegend from './DiagramLegend.svelte'
  import LaneLabels from './LaneLabels.svelte'
  import PartitionSides from './PartitionSides.svelte'
  import SpeechBubble from './SpeechBubble.svelte'
  import { layoutOf, COMPACT_NODE_COUNT, CROWDED_NODE_COUNT, type Point } from './layout.ts'
  import { countsCommits, messageNameOf, type NodeSnapshot } from '../moment.ts'
  import { paint, messagePosition } from './painter.ts'
  import type { Palette } from './palette.ts'
  import type { Narration } from '../narration.ts'

  /**
   * The interactive diagram of a run at one point in time. A tap selects a message, a line drawn
   * through the ring partitions the network, and a drag anywhere else moves through time.
   *
   * `hidesFuture` hides all later events. If `observer` is set, the diagram shows only what that
   * node knows; null shows the whole network. `hidesQuorum` is for rules that do not use the
   * room's quorum.
   */
  let {
    playback,
    narration,
    onpartition,
    hidesFuture = false,
    hidesQuorum = false,
    observer = null,
    futureLabel = labText.future
  }: {
    playback: Playback
    narration: Narration
    onpartition?: (left: number[]) => void
    hidesFuture?: boolean
    hidesQuorum?: boolean
    observer?: number | null
    futureLabel?: string
  } = $props()
  const avatarOf = useAvatars()

  /** A tap selects the nearest message within this distance. */
  const HIT_RADIUS_PX = 24
  /** A pointer that moves less than this counts as a tap. */
  const MIN_DRAG_PX = 10
  /** Shorter lanes than this leave no room for the legend. */
  const MIN_LEGEND_SPACE_PX = 28
  /** In a smaller ring, the block's label shrinks so that it does not hide the messages. */
  const ROOMY_RADIUS_PX = 120

  const trace = $derived(playback.trace!)
  const moment = $derived(playback.moment!)
  let width = $state(0)
  let height = $state(0)
  const layout = $derived(layoutOf(width, height, trace.nodes))
  const avatars = $derived(Array.from({ length: trace.nodes }, (_, node) => avatarOf(String(node))))
  const isCompact = $derived(trace.nodes >= COMPACT_NODE_COUNT)
  const centre = $derived(centreBlockOf(moment))
  const isCrowded = $derived(trace.nodes >= CROWDED_NODE_COUNT)
  /** A real room's quorum depends on who is a validator, which its recording does not tell. */
  const showsQuorum = $derived(observer === null && !hidesQuorum)
  const votingLabel = $derived(showsQuorum ? labText.block.needs(trace.room.quorum) : labText.block.voting)
  const chosenNode = $derived(playback.chosen !== null && 'node' in playback.chosen ? playback.chosen.node : null)
  const positionOf = (index: number) => messagePosition({ trace, script: playback.script, layout, moment }, index)
  const gazeTarget = $derived(playback.chosenMessage === null ? layout.centre : positionOf(playback.chosenMessage))

  let stage = $state<HTMLElement>()
  /** The height of the page above the diagram. The diagram fills what is left of the screen. */
  let top = $state<number | null>(null)
  function measureTop(element: HTMLElement) {
    const measure = () => (top = Math.round(element.getBoundingClientRect().top + scrollY))
    let frame = 0
    // Measuring in the next frame avoids resizing the observed page from within the observer.
    const observer = new ResizeObserver(() => (frame = requestAnimationFrame(measure)))
    observer.observe(element.closest('main') ?? document.body)
    measure()
    return () => {
      observer.disconnect()
      cancelAnimationFrame(frame)
    }
  }
  $effect(() => {
    const offset = stage?.offsetLeft ?? 0
    playback.band = layout.isTall ? null : { left: offset + layout.from, right: offset + layout.to }
  })

  function draw(context: CanvasRenderingContext2D, palette: Palette) {
    const { script, chosenMessage: chosen } = playback
    const quorum = showsQuorum ? trace.room.quorum : null
    paint(context, { trace, script, moment, layout, palette, avatars, chosen, hidesFuture, observer, quorum })
  }

  const gazeFrom = ({ x, y }: Point): [number, number] => {
    const length = Math.hypot(gazeTarget.x - x, gazeTarget.y - y) || 1
    return [(gazeTarget.x - x) / length, (gazeTarget.y - y) / length]
  }

  // --------------------------------------------------------------------------------- pointer input

  let stroke = $state.raw<{ from: Point; to: Point; isPartition: boolean; at: number } | null>(null)
  const pointAt = (event: PointerEvent): Point => {
    const { left, top } = (event.currentTarget as HTMLElement).getBoundingClientRect()
    return { x: event.clientX - left, y: event.clientY - top }
  }
  const distance = (a: Point, b: Point) => Math.hypot(a.x - b.x, a.y - b.y)

  function startDrag(event: PointerEvent) {
    if (hidesFuture || event.button !== 0 || (event.target as HTMLElement).closest('button')) return
    const from = pointAt(event)
    ;(event.currentTarget as HTMLElement).setPointerCapture(event.pointerId)
    playback.isPlaying = false
    const along = layout.isTall ? from.y : from.x
    stroke = {
      from,
      to: from,
      isPartition: onpartition !== undefined && along > layout.from && along < layout.to,
      at: playback.at
    }
  }
  function drag(event: PointerEvent) {
    if (stroke === null) return
    stroke = { ...stroke, to: pointAt(event) }
    if (stroke.isPartition || distance(stroke.from, stroke.to) < MIN_DRAG_PX) return
    const moved = layout.isTall ? stroke.from.y - stroke.to.y : stroke.from.x - stroke.to.x
    playback.goTo(trace.scale.time(Math.max(0, trace.scale.position(stroke.at) + moved / layout.pixelsPerMs)))
  }
  function endDrag() {
    if (stroke === null) return
    const { from, to, isPartition } = stroke
    stroke = null
    if (distance(from, to) < MIN_DRAG_PX) return selectMessageAt(from)
    if (!isPartition) return
    const side = ({ x, y }: Point) => (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x) > 0
    const left = layout.nodes.flatMap((place, node) => (side(place) ? [node] : []))
    if (left.length > 0 && left.length < trace.nodes) onpartition?.(left)
  }
  function selectMessageAt(point: Point) {
    const near = moment.inFlight
      .map(index => ({ index, away: distance(positionOf(index), point) }))
      .filter(({ away }) => away < HIT_RADIUS_PX)
      .sort((a, b) => a.away - b.away)[0]
    playback.chosen = near === undefined ? null : { message: messageNameOf(trace, near.index) }
  }

  function observedStatusOf(node: number, nodeState: NodeSnapshot): string {
    const { isDown, isFinal, votes, finalVotes } = nodeState
    const { nodeStatus: text } = labText.recorded
    if (isDown) return text.away
    if (node === observer)
      return isFinal
        ? labText.nodeStatus.final
        : countsCommits(nodeState, node)
          ? text.finals(finalVotes.length)
          : votes.length > 0
            ? text.votes(votes.length)
            : ''
    return finalVotes.length > 0 ? text.final : votes.length > 0 ? text.voted : ''
  }
  const statusOf = (node: number): string => {
    const nodeState = moment.nodeStates[node]!
    if (observer !== null) return observedStatusOf(node, nodeState)
    if (nodeState.isDown) return labText.nodeStatus.out
    if (moment.timeline === null) return ''
    if (nodeState.isFinal) return labText.nodeStatus.final
    return countsCommits(nodeState, node)
      ? labText.nodeStatus.finals(nodeState.finalVotes.length)
      : labText.nodeStatus.votes(nodeState.mostVotes.length)
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div
  class="stage"
  data-measured
  style:--stage-top={top === null ? undefined : `${top}px`}
  bind:this={stage}
  {@attach measureTop}
  bind:clientWidth={width}
  bind:clientHeight={height}
  onpointerdown={startDrag}
  onpointermove={drag}
  onpointerup={endDrag}
  onpointercancel={() => (stroke = null)}
>
  <canvas aria-hidden="true" {@attach drawing(width, height, draw)}></canvas>
  {#if !layout.isTall}
    <span class="side">{labText.past}</span>
    {#if !hidesFuture}<span class="side" style:left="{layout.to + 14}px">{futureLabel}</span>{/if}
  {/if}
  <LaneLabels {layout} names={trace.room.names} />
  {#if (layout.isTall ? height : width) - layout.to >= MIN_LEGEND_SPACE_PX}
    <DiagramLegend left={layout.isTall ? -4 : layout.to} />
  {/if}
  {#if showsQuorum && !hidesFuture}
    <PartitionSides {layout} script={playback.script} at={moment.at} quorum={trace.room.quorum} />
  {/if}
  {#if centre !== null && moment.partition === null}
    {const block = $derived(trace.blocks[centre.block]!)}
    {const isFinal = $derived(centre.status === 'final')}
    {const isNotarised = $derived(centre.status === 'notarised')}
    <div
      class={['next', layout.radius < ROOMY_RADIUS_PX && 'tight', isFinal ? 'final' : isNotarised && 'proved']}
      style:left="{layout.centre.x}px"
      style:top="{layout.centre.y}px"
    >
      <Avatar publicKey={String(block.proposer)} size="1.2em" />
      <b>#{block.height}</b>
      <small>{isFinal ? labText.block.final : isNotarised ? labText.block.proved : votingLabel}</small>
    </div>
  {/if}
  {#each layout.nodes as place, node (node)}
    {const isAbove = $derived((isCrowded || !layout.isTall) && place.y < layout.centre.y - 4)}
    <button
      type="button"
      class={['node', chosenNode === node && 'chosen', isCompact && 'many']}
      style:left="{place.x}px"
      style:top="{place.y}px"
      style:--size="{layout.avatarSize}px"
      aria-label="{trace.room.names[node]}, {statusOf(node)}"
      aria-pressed={chosenNode === node}
      onclick={() => (playback.chosen = chosenNode === node ? null : { node })}
    >
      <Avatar
        publicKey={String(node)}
        size="{layout.avatarSize}px"
        eyes={
          layout.avatarSize < 28
            ? 'none'
            : moment.nodeStates[node]!.isDown
              ? observer === null
                ? 'crossed'
                : 'closed'
              : 'open'
        }
        gaze={gazeFrom(place)}
      />
      {#if !isCompact && (layout.isTall || !isCrowded)}
        <span class={{ above: isAbove, tight: layout.isTall }}>
          <b dir="auto">{trace.room.names[node]}</b>
          {isCrowded ? '' : statusOf(node)}
        </span>
      {/if}
    </button>
  {/each}
  {#if narration.quip !== null && playback.chosen === null}<SpeechBubble {layout} {...narration.quip} />{/if}
  {#if stroke?.isPartition && distance(stroke.from, stroke.to) >= MIN_DRAG_PX}
    <svg aria-hidden="true"><line x1={stroke.from.x} y1={stroke.from.y} x2={stroke.to.x} y2={stroke.to.y} /></svg>
  {/if}
</div>

<style>
  /*
   * `--stage-controls` is the height of the slider and the playback controls, and `--below` that of
   * any further content that must stay on screen.
   */
  .stage {
    --around: calc(var(--stage-top, 12rem) + var(--stage-controls, 11.5rem) + var(--below, 0rem));
    position: relative;
    height: clamp(var(--stage-min, 18rem), 100dvh - var(--around), 40rem);
    overflow: hidden;
    cursor: grab;
    touch-action: var(--stage-touch, none);
    user-select: none;
    -webkit-touch-callout: none;
  }
  canvas,
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
  }
  svg {
    pointer-events: none;
  }
  line {
    stroke: var(--warn);
    stroke-width: 3;
    stroke-dasharray: 8 8;
    stroke-linecap: round;
  }
  .side {
    position: absolute;
    top: 0;
    right: 0;
    left: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    color: var(--muted);
    font-size: var(--step-small);
    font-weight: 600;
    pointer-events: none;
  }
  .node {
    position: absolute;
    display: grid;
    place-items: center;
    width: max(var(--target), calc(var(--size) + 16px));
    height: max(var(--target), calc(var(--size) + 16px));
    padding: 0;
    border: 0;
    border-radius: 50%;
    background: none;
    translate: -50% -50%;
    cursor: pointer;
  }
  .node.many {
    width: max(24px, var(--size));
    height: max(24px, var(--size));
  }
  .node > :global(svg) {
    position: static;
  }
  .node.chosen {
    box-shadow: 0 0 0 4px var(--accent);
  }
  .node span {
    position: absolute;
    top: calc(100% + 1px);
    color: var(--muted);
    font-size: var(--step-small);
    font-variant-numeric: tabular-nums;
    line-height: 1.2;
    white-space: nowrap;
    padding: 0 0.3em;
    border-radius: 99px;
    background: var(--card);
  }
  .node span.above {
    top: auto;
    bottom: calc(100% + 1px);
  }
  .node span.tight {
    top: calc(100% + 3px);
    font-size: 0.75rem;
  }
  .node span.tight.above {
    top: auto;
    bottom: calc(100% - 1px);
  }
  .node b {
    color: var(--text);
  }
  .next {
    position: absolute;
    display: grid;
    grid-template-columns: auto auto;
    align-items: center;
    justify-content: center;
    gap: 0 6px;
    padding: 3px 8px 4px;
    line-height: 1.25;
    border: 2.5px dashed var(--edge);
    border-radius: 14px;
    background: var(--card);
    translate: -50% -50%;
    pointer-events: none;
  }
  .next b {
    font-size: var(--step-1);
    font-variant-numeric: tabular-nums;
  }
  .next small {
    grid-column: 1 / -1;
    color: var(--muted);
    font-size: 0.75rem;
    font-weight: 600;
    text-align: center;
  }
  .next.tight {
    padding: 1px 4px;
    font-size: var(--step-small);
  }
  .next.tight b {
    font-size: inherit;
  }
  .next.tight small {
    font-size: 0.6875rem;
  }
  .next.proved {
    border: 3px solid var(--accent);
  }
  .next.final {
    border: 5px double var(--good);
  }
</style>
