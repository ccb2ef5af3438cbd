<script lang="ts">
  import { labText } from '../i18n/lab'
  import { useApp } from '../context'
  import Mark from '../components/Mark.svelte'
  import type { Reel } from './reel.svelte'
  import { layoutOf, MANY, type Point } from './layout'
  import { nameOf, type Seat } from './moment'
  import { paint, placeOf } from './painter'
  import { readPalette, watchPalette, type Palette } from './palette'
  import type { Said } from './say'

  /**
   * The interactive diagram of a run at one point in time. A tap selects a message, a line drawn
   * through the ring partitions the network, and a drag anywhere else moves through time.
   *
   * `hidesFuture` hides all later events. If `observer` is set, the diagram shows only what that
   * node knows; null shows the whole network.
   */
  let {
    lab,
    said,
    oncut,
    isBlind = false,
    heardBy = null,
    after = labText.future
  }: { lab: Reel; said: Said; oncut?: (left: number[]) => void; isBlind?: boolean; heardBy?: number | null; after?: string } = $props()
  const { session } = useApp()

  /** A tap selects the nearest message within this distance. */
  const REACH = 24
  /** A pointer that moves less than this counts as a tap. */
  const STROKE = 10

  const trace = $derived(lab.trace!)
  const moment = $derived(lab.moment!)
  let width = $state(0)
  let height = $state(0)
  let palette = $state.raw<Palette | null>(null)
  const layout = $derived(layoutOf(width, height, trace.nodes))
  const marks = $derived(Array.from({ length: trace.nodes }, (_, node) => session.view.markOf(String(node))))
  const isMany = $derived(trace.nodes >= MANY)
  const leader = $derived(moment.leader === null ? null : trace.blocks[moment.leader]!)
  const looked = $derived(lab.chosenMessage !== null ? placeOf({ trace, layout, moment }, lab.chosenMessage) : layout.centre)

  function theme(canvas: HTMLCanvasElement) {
    const read = () => (palette = readPalette(canvas.parentElement!))
    read()
    return watchPalette(read)
  }

  function draw(canvas: HTMLCanvasElement) {
    $effect(() => {
      if (palette === null || width === 0 || height === 0) return
      const scale = devicePixelRatio || 1
      const [across, down] = [Math.round(width * scale), Math.round(height * scale)]
      if (canvas.width !== across || canvas.height !== down) [canvas.width, canvas.height] = [across, down]
      const context = canvas.getContext('2d')
      if (context === null) return
      context.setTransform(scale, 0, 0, scale, 0, 0)
      paint(context, { trace, script: lab.script, moment, layout, palette, marks, chosen: lab.chosenMessage, isBlind, heardBy })
    })
  }

  const look = ({ x, y }: Point): [number, number] => {
    const far = Math.hypot(looked.x - x, looked.y - y) || 1
    return [(looked.x - x) / far, (looked.y - y) / far]
  }

  // --------------------------------------------------------------------------------- pointer input

  let stroke = $state.raw<{ from: Point; to: Point; isCut: boolean; at: number } | null>(null)
  const pointAt = (event: PointerEvent): Point => {
    const { left, top } = (event.currentTarget as HTMLElement).getBoundingClientRect()
    return { x: event.clientX - left, y: event.clientY - top }
  }
  const distance = (a: Point, b: Point) => Math.hypot(a.x - b.x, a.y - b.y)

  function begin(event: PointerEvent) {
    if (isBlind || event.button !== 0 || (event.target as HTMLElement).closest('button')) return
    const from = pointAt(event)
    ;(event.currentTarget as HTMLElement).setPointerCapture(event.pointerId)
    lab.isPlaying = false
    const along = layout.isTall ? from.y : from.x
    stroke = { from, to: from, isCut: oncut !== undefined && along > layout.from && along < layout.to, at: lab.at }
  }
  function drag(event: PointerEvent) {
    if (stroke === null) return
    stroke = { ...stroke, to: pointAt(event) }
    if (stroke.isCut || distance(stroke.from, stroke.to) < STROKE) return
    const moved = layout.isTall ? stroke.from.y - stroke.to.y : stroke.from.x - stroke.to.x
    lab.goTo(trace.scale.time(Math.max(0, trace.scale.place(stroke.at) + moved / layout.pace)))
  }
  function end() {
    if (stroke === null) return
    const { from, to, isCut } = stroke
    stroke = null
    if (distance(from, to) < STROKE) return choose(from)
    if (!isCut) return
    const side = ({ x, y }: Point) => (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x) > 0
    const left = layout.nodes.flatMap((place, node) => (side(place) ? [node] : []))
    if (left.length > 0 && left.length < trace.nodes) oncut?.(left)
  }
  function choose(point: Point) {
    const near = moment.flying
      .map(index => ({ index, away: distance(placeOf({ trace, layout, moment }, index), point) }))
      .filter(({ away }) => away < REACH)
      .sort((a, b) => a.away - b.away)[0]
    lab.chosen = near === undefined ? null : { message: nameOf(trace, near.index) }
  }

  function heardOf(node: number, { isOut, isFinal, isProved, votes, finals }: Seat): string {
    const { seat: text } = labText.heard
    if (isOut) return text.away
    if (node === heardBy) return isFinal ? labText.seat.final : isProved ? text.finals(finals.length) : votes.length > 0 ? text.votes(votes.length) : ''
    return finals.length > 0 ? text.final : votes.length > 0 ? text.voted : ''
  }
  const stateOf = (node: number): string => {
    const seat = moment.seats[node]!
    const { quorum } = trace.room
    if (heardBy !== null) return heardOf(node, seat)
    if (seat.isOut) return labText.seat.out
    if (moment.story === null) return ''
    if (seat.isFinal) return labText.seat.final
    return seat.isProved ? labText.seat.finals(seat.finals.length, quorum) : labText.seat.votes(seat.votes.length, quorum)
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div
  class="stage"
  bind:clientWidth={width}
  bind:clientHeight={height}
  onpointerdown={begin}
  onpointermove={drag}
  onpointerup={end}
  onpointercancel={() => (stroke = null)}
>
  <canvas aria-hidden="true" {@attach theme} {@attach draw}></canvas>
  {#if !layout.isTall}
    <span class="side">{labText.past}</span>
    <span class="side after" style:left="{layout.to + 14}px">{after}</span>
  {/if}
  {#if leader !== null && !isMany && moment.split === null}
    {@const isFinal = moment.seats.some(seat => seat.isFinal)}
    {@const isProved = moment.seats.some(seat => seat.isProved)}
    <div class={['next', isFinal ? 'final' : isProved && 'proved']} style:left="{layout.centre.x}px" style:top="{layout.centre.y}px">
      <Mark publicKey={String(leader.maker)} size="22px" />
      <b>#{leader.height}</b>
      <small>{isFinal ? labText.block.final : isProved ? labText.block.proved : labText.block.voting}</small>
    </div>
  {/if}
  {#each layout.nodes as place, node (node)}
    {@const isAbove = !layout.isTall && place.y < layout.centre.y - 4}
    <button
      type="button"
      class={{ node: true, chosen: lab.chosen !== null && 'node' in lab.chosen && lab.chosen.node === node, many: isMany }}
      style:left="{place.x}px"
      style:top="{place.y}px"
      style:--size="{layout.node}px"
      aria-label="{trace.room.names[node]}, {stateOf(node)}"
      aria-pressed={lab.chosen !== null && 'node' in lab.chosen && lab.chosen.node === node}
      onclick={() => (lab.chosen = lab.chosen !== null && 'node' in lab.chosen && lab.chosen.node === node ? null : { node })}
    >
      <Mark
        publicKey={String(node)}
        size="{layout.node}px"
        eyes={layout.node < 28 ? 'none' : moment.seats[node]!.isOut ? (heardBy === null ? 'crossed' : 'closed') : 'open'}
        look={look(place)}
      />
      {#if !isMany}<span class={{ above: isAbove }}><b>{trace.room.names[node]}</b> {stateOf(node)}</span>{/if}
    </button>
  {/each}
  {#if said.quip !== null && !isMany && lab.chosen === null && !layout.isTall}
    {@const place = layout.nodes[said.quip.node]!}
    <span class={['quip', place.x > layout.centre.x && 'right']} style:left="{place.x}px" style:top="{place.y}px" aria-hidden="true">{said.quip.text}</span>
  {/if}
  {#if stroke?.isCut && distance(stroke.from, stroke.to) >= STROKE}
    <svg aria-hidden="true"><line x1={stroke.from.x} y1={stroke.from.y} x2={stroke.to.x} y2={stroke.to.y} /></svg>
  {/if}
</div>

<style>
  /* `--below` is the height of any extra content that the parent places under the diagram. */
  .stage {
    position: relative;
    height: clamp(20rem, 100dvh - 27rem - var(--below, 0rem), 38rem);
    overflow: hidden;
    cursor: grab;
    touch-action: none;
    user-select: none;
  }
  @media (max-width: 719px) {
    .stage {
      height: clamp(20rem, 100dvh - 25.25rem - var(--below, 0rem), 38rem);
    }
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
    stroke: var(--bad);
    stroke-width: 3;
    stroke-dasharray: 8 8;
    stroke-linecap: round;
  }
  .side {
    position: absolute;
    top: 0;
    left: 0;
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
    min-width: 5.25rem;
    padding: 5px 10px 6px;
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
  .next.proved {
    border: 3px solid var(--accent);
  }
  .next.final {
    border: 5px double var(--good);
  }
  .quip {
    position: absolute;
    padding: 3px 12px;
    border-radius: 14px;
    background: var(--text);
    color: var(--ground);
    font-size: var(--step-small);
    font-weight: 700;
    white-space: nowrap;
    pointer-events: none;
    translate: calc(-100% - 42px) -50%;
  }
  .quip.right {
    translate: 42px -50%;
  }
</style>
