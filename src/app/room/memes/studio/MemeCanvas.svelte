<script lang="ts">
  import type { MemeLayer } from '#shared/social/memes'
  import { memeText } from '#app/i18n/social/memes'
  import { describeMeme } from '../describeMeme.ts'
  import { strokeFromPoints } from './pictureEdits.ts'
  import { loadFontFor, textOf } from '../font.ts'
  import { extentOf, layerAt, paintMeme, paintOver, CANVAS_UNITS } from '../memePainter.ts'
  import type { StudioState } from './studioState.svelte.ts'

  /**
   * The studio's interactive canvas. Dragging moves a layer, two fingers resize and rotate it, and
   * the pen draws strokes. The layer list offers the same layer edits by keyboard.
   */
  let { studio, ontexttap }: { studio: StudioState; ontexttap: () => void } = $props()

  /**
   * The maximum canvas resolution in device pixels. It is sharp on a phone and still fast on a
   * school laptop.
   */
  const MAX_SIDE_PX = 1080
  /**
   * The most points recorded for the stroke being drawn, so that `strokeFromPoints` can process
   * them within one frame.
   */
  const MAX_PEN_POINTS = 4000
  let width = $state(0)
  const side = $derived(Math.min(MAX_SIDE_PX, Math.max(1, Math.round(width * (globalThis.devicePixelRatio || 1)))))

  interface Gesture {
    index: number
    start: MemeLayer
    /** The pointer positions at the start of the gesture, in canvas units. */
    fingers: Map<number, [number, number]>
    name: string
  }
  let gesture: Gesture | null = null
  let gestureCount = 0
  /** Where the latest press began, in CSS pixels. */
  let pressed = { x: 0, y: 0 }
  /** How far a finger may slip during a tap. */
  const TAP_SLIP_PX = 6
  const fingers = new Map<number, [number, number]>()
  let penPoints = $state.raw<[number, number][]>([])
  let canvas: HTMLCanvasElement
  const context = () => canvas.getContext('2d')!

  const toCanvasPoint = (event: PointerEvent): [number, number] => {
    const box = canvas.getBoundingClientRect()
    return [
      ((event.clientX - box.left) / box.width) * CANVAS_UNITS,
      ((event.clientY - box.top) / box.height) * CANVAS_UNITS
    ]
  }

  function beginGesture(index: number) {
    const layer = studio.picture.layers[index]
    gesture = layer ? { index, start: layer, fingers: new Map(fingers), name: `gesture ${++gestureCount}` } : null
  }

  function onPointerDown(event: PointerEvent) {
    if (studio.draft.kind !== 'picture' || event.button !== 0) return
    pressed = { x: event.clientX, y: event.clientY }
    canvas.setPointerCapture(event.pointerId)
    fingers.set(event.pointerId, toCanvasPoint(event))
    if (studio.drawing) {
      if (fingers.size === 1) penPoints = [toCanvasPoint(event)]
      return
    }
    if (fingers.size === 1) {
      studio.selected = layerAt(context(), studio.picture.layers, ...toCanvasPoint(event))
      beginGesture(studio.selected)
    } else if (fingers.size === 2) beginGesture(studio.selected)
  }

  function onPointerMove(event: PointerEvent) {
    if (!fingers.has(event.pointerId)) return
    fingers.set(event.pointerId, toCanvasPoint(event))
    if (studio.drawing) {
      if (penPoints.length > 0 && penPoints.length < MAX_PEN_POINTS) penPoints = [...penPoints, toCanvasPoint(event)]
      return
    }
    if (!gesture) return
    const { start, index, name } = gesture
    const [a, b] = [...fingers.keys()].map(id => [gesture!.fingers.get(id), fingers.get(id)] as const)
    if (!a?.[0] || !a[1]) return
    if (!b?.[0] || !b[1])
      return studio.changeLayer(index, { x: start.x + a[1][0] - a[0][0], y: start.y + a[1][1] - a[0][1] }, name)
    const [before, after] = [measurePinch(a[0], b[0]), measurePinch(a[1], b[1])]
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

  function measurePinch([ax, ay]: [number, number], [bx, by]: [number, number]) {
    return {
      x: (ax + bx) / 2,
      y: (ay + by) / 2,
      length: Math.hypot(bx - ax, by - ay),
      angle: (Math.atan2(by - ay, bx - ax) * 180) / Math.PI
    }
  }

  function onPointerUp(event: PointerEvent) {
    if (!fingers.delete(event.pointerId)) return
    if (studio.drawing && fingers.size === 0) {
      const stroke = strokeFromPoints(penPoints, studio.pen.size, studio.pen.colour)
      penPoints = []
      if (stroke) studio.add(stroke)
    }
    // If a finger is still down, start a new gesture from the layer's current position.
    if (fingers.size > 0) beginGesture(studio.selected)
    else gesture = null
  }

  function onclick({ clientX, clientY }: MouseEvent) {
    const isTap = Math.hypot(clientX - pressed.x, clientY - pressed.y) <= TAP_SLIP_PX
    if (isTap && !studio.drawing && studio.layer?.kind === 'text') ontexttap()
  }

  const text = $derived(textOf(studio.content))
  /** Incremented when the font for `text` is ready, to trigger a repaint. */
  let fontVersion = $state(0)
  $effect(() => void loadFontFor(text).then(() => fontVersion++))

  /**
   * Caches the painted meme and the values it depends on, so that drawing a stroke does not repaint
   * every layer.
   */
  let cachedBase: { canvas: OffscreenCanvas; inputs: unknown[] } | null = null

  function baseImage(): OffscreenCanvas {
    const inputs = [studio.draft, studio.backdrop, side, fontVersion]
    if (cachedBase === null || cachedBase.inputs.some((each, i) => each !== inputs[i])) {
      const canvas = new OffscreenCanvas(side, side)
      paintMeme(canvas.getContext('2d')!, studio.content, side, studio.backdrop?.bitmap ?? null)
      cachedBase = { canvas, inputs }
    }
    return cachedBase.canvas
  }

  function paint() {
    const target = context()
    target.drawImage(baseImage(), 0, 0)
    const pendingStroke = strokeFromPoints(penPoints, studio.pen.size, studio.pen.colour)
    if (pendingStroke) paintOver(target, pendingStroke, side)
    if (studio.layer && !studio.drawing && studio.draft.kind === 'picture') paintSelection(target, studio.layer)
  }

  function paintSelection(target: CanvasRenderingContext2D, layer: MemeLayer) {
    const { x, y, w, h } = extentOf(target, layer)
    const scale = side / CANVAS_UNITS
    target.save()
    target.setTransform(scale, 0, 0, scale, 0, 0)
    target.translate(x, y)
    target.rotate((layer.turn * Math.PI) / 180)
    for (const [colour, dash] of [
      ['#fffefb', []],
      ['#3b3fb6', [16, 12]]
    ] as const) {
      target.strokeStyle = colour
      target.lineWidth = 5
      target.setLineDash([...dash])
      target.strokeRect(-w, -h, 2 * w, 2 * h)
    }
    target.restore()
  }

  // Repaint at most once per frame, however often pointer events arrive.
  let frame = 0
  $effect(() => {
    void [studio.content, studio.selected, studio.drawing, studio.backdrop, penPoints, studio.pen, side, fontVersion]
    cancelAnimationFrame(frame)
    frame = requestAnimationFrame(paint)
    return () => cancelAnimationFrame(frame)
  })
</script>

<div
  class={['frame', studio.drawing && 'drawing']}
  bind:clientWidth={width}
  role="img"
  aria-label="{memeText.studio.canvas}. {describeMeme(studio.content)}"
>
  <canvas
    bind:this={canvas}
    width={side}
    height={side}
    onpointerdown={onPointerDown}
    onpointermove={onPointerMove}
    onpointerup={onPointerUp}
    onpointercancel={onPointerUp}
    {onclick}
  ></canvas>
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
    /* On iOS, a finger that rests would select the canvas and open a menu. */
    user-select: none;
    -webkit-touch-callout: none;
    cursor: grab;
  }
  canvas:active {
    cursor: grabbing;
  }
  .drawing canvas {
    cursor: crosshair;
  }
</style>
