<script lang="ts">
  import type { MemeLayer } from '../../../bridge/memes'
  import { memeText } from '../../i18n/memes'
  import { describeMeme } from '../../memes/describe'
  import { strokeOf } from '../../memes/edit'
  import { loadFontFor, textOf } from '../../memes/font'
  import { extentOf, layerAt, paintMeme, paintOver, UNITS } from '../../memes/painter'
  import type { Studio } from '../../memes/studio.svelte'

  /**
   * The studio's interactive canvas. Dragging moves a layer, two fingers resize and rotate it, and
   * the pen draws strokes. The layer list offers the same layer edits by keyboard.
   */
  let { studio }: { studio: Studio } = $props()

  /**
   * The maximum canvas resolution in device pixels. It is sharp on a phone and still fast on a
   * school laptop.
   */
  const PIXELS_MAX = 1080
  /**
   * The most points recorded for the stroke being drawn, so that `strokeFromPoints` can process
   * them within one frame.
   */
  const TRAIL_MAX = 4000
  let width = $state(0)
  const side = $derived(Math.min(PIXELS_MAX, Math.max(1, Math.round(width * (globalThis.devicePixelRatio || 1)))))

  interface Gesture {
    index: number
    start: MemeLayer
    /** The pointer positions at the start of the gesture, in canvas units. */
    fingers: Map<number, [number, number]>
    name: string
  }
  let gesture: Gesture | null = null
  let gestures = 0
  const fingers = new Map<number, [number, number]>()
  let trail = $state.raw<[number, number][]>([])
  let canvas: HTMLCanvasElement
  const context = () => canvas.getContext('2d')!

  const at = (event: PointerEvent): [number, number] => {
    const box = canvas.getBoundingClientRect()
    return [((event.clientX - box.left) / box.width) * UNITS, ((event.clientY - box.top) / box.height) * UNITS]
  }

  function begin(index: number) {
    const layer = studio.picture.layers[index]
    gesture = layer ? { index, start: layer, fingers: new Map(fingers), name: `gesture ${++gestures}` } : null
  }

  function down(event: PointerEvent) {
    if (studio.draft.kind !== 'picture' || event.button !== 0) return
    canvas.setPointerCapture(event.pointerId)
    fingers.set(event.pointerId, at(event))
    if (studio.drawing) {
      if (fingers.size === 1) trail = [at(event)]
      return
    }
    if (fingers.size === 1) {
      studio.selected = layerAt(context(), studio.picture.layers, ...at(event))
      begin(studio.selected)
    } else if (fingers.size === 2) begin(studio.selected)
  }

  function move(event: PointerEvent) {
    if (!fingers.has(event.pointerId)) return
    fingers.set(event.pointerId, at(event))
    if (studio.drawing) {
      if (trail.length > 0 && trail.length < TRAIL_MAX) trail = [...trail, at(event)]
      return
    }
    if (!gesture) return
    const { start, index, name } = gesture
    const [a, b] = [...fingers.keys()].map(id => [gesture!.fingers.get(id), fingers.get(id)] as const)
    if (!a?.[0] || !a[1]) return
    if (!b?.[0] || !b[1]) return studio.changeLayer(index, { x: start.x + a[1][0] - a[0][0], y: start.y + a[1][1] - a[0][1] }, name)
    const [before, after] = [between(a[0], b[0]), between(a[1], b[1])]
    studio.changeLayer(
      index,
      {
        x: start.x + after.x - before.x,
        y: start.y + after.y - before.y,
        size: start.kind === 'stroke' ? start.size : (start.size * after.length) / Math.max(1, before.length),
        turn: start.turn + after.angle - before.angle
      },
      name
    )
  }

  function between([ax, ay]: [number, number], [bx, by]: [number, number]) {
    return { x: (ax + bx) / 2, y: (ay + by) / 2, length: Math.hypot(bx - ax, by - ay), angle: (Math.atan2(by - ay, bx - ax) * 180) / Math.PI }
  }

  function up(event: PointerEvent) {
    if (!fingers.delete(event.pointerId)) return
    if (studio.drawing && fingers.size === 0) {
      const stroke = strokeOf(trail, studio.pen.size, studio.pen.colour)
      trail = []
      if (stroke) studio.add(stroke)
    }
    // If a finger is still down, start a new gesture from the layer's current position.
    if (fingers.size > 0) begin(studio.selected)
    else gesture = null
  }

  const text = $derived(textOf(studio.content))
  /** Incremented when the font for `text` is ready, to trigger a repaint. */
  let fontVersion = $state(0)
  $effect(() => void loadFontFor(text).then(() => fontVersion++))

  /**
   * Caches the painted meme and the values it depends on, so that drawing a stroke does not repaint
   * every layer.
   */
  let under: { canvas: OffscreenCanvas; inputs: unknown[] } | null = null

  function painted(): OffscreenCanvas {
    const inputs = [studio.draft, studio.backdrop, side, fontVersion]
    if (under === null || under.inputs.some((each, i) => each !== inputs[i])) {
      const canvas = new OffscreenCanvas(side, side)
      paintMeme(canvas.getContext('2d')!, studio.content, side, studio.backdrop?.bitmap ?? null)
      under = { canvas, inputs }
    }
    return under.canvas
  }

  function paint() {
    const paper = context()
    paper.drawImage(painted(), 0, 0)
    const live = strokeOf(trail, studio.pen.size, studio.pen.colour)
    if (live) paintOver(paper, live, side)
    if (studio.layer && !studio.drawing && studio.draft.kind === 'picture') outline(paper, studio.layer)
  }

  function outline(paper: CanvasRenderingContext2D, layer: MemeLayer) {
    const { x, y, w, h } = extentOf(paper, layer)
    const scale = side / UNITS
    paper.save()
    paper.setTransform(scale, 0, 0, scale, 0, 0)
    paper.translate(x, y)
    paper.rotate((layer.turn * Math.PI) / 180)
    for (const [colour, dash] of [
      ['#fffefb', []],
      ['#3b3fb6', [16, 12]]
    ] as const) {
      paper.strokeStyle = colour
      paper.lineWidth = 5
      paper.setLineDash([...dash])
      paper.strokeRect(-w, -h, 2 * w, 2 * h)
    }
    paper.restore()
  }

  // Repaint at most once per frame, however often pointer events arrive.
  let frame = 0
  $effect(() => {
    void [studio.content, studio.selected, studio.drawing, studio.backdrop, trail, studio.pen, side, fontVersion]
    cancelAnimationFrame(frame)
    frame = requestAnimationFrame(paint)
    return () => cancelAnimationFrame(frame)
  })
</script>

<div class={['frame', studio.drawing && 'drawing']} bind:clientWidth={width} role="img" aria-label="{memeText.studio.canvas}. {describeMeme(studio.content)}">
  <canvas bind:this={canvas} width={side} height={side} onpointerdown={down} onpointermove={move} onpointerup={up} onpointercancel={up}></canvas>
</div>

<style>
  .frame {
    border: 1px solid var(--edge);
    border-radius: var(--radius);
    overflow: hidden;
    aspect-ratio: 1;
    background: var(--raised);
  }
  canvas {
    display: block;
    width: 100%;
    height: 100%;
    touch-action: none;
    cursor: grab;
  }
  canvas:active {
    cursor: grabbing;
  }
  .drawing canvas {
    cursor: crosshair;
  }
</style>
