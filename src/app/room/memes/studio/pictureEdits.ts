/**
 * Pure functions that edit a meme's picture. They round and clamp every value to what a recipe (the
 * encoded form of a picture) can hold, so the studio shows exactly what will be published.
 */
import type { MemeLayer, MemePicture } from '#shared/social/memes'
import type { Template } from '../art/templates.ts'
import { GRID_STEP_UNITS, CANVAS_UNITS } from '../memePainter.ts'

/** The most layers in a picture. Must match `MAX_LAYERS` in core/limits.ts. */
export const LAYERS_MAX = 24
/** How far a layer's centre may be outside the canvas, in canvas units. */
const MAX_OVERHANG_UNITS = 500
/**
 * The minimum and maximum size of each kind of layer. Must match `LAYER_SIZES` in
 * core/memeFormat/memeRecipe.ts.
 */
export const LAYER_SIZE_RANGES = { text: [24, 400], sticker: [40, 1000], stroke: [4, 120] } as const satisfies Record<
  MemeLayer['kind'],
  readonly [number, number]
>
/**
 * The most points in one stroke. Each takes two bytes, and together they must fit in
 * `MAX_LAYER_BYTES`.
 */
const MAX_STROKE_POINTS = 511
/** The longest segment of a stroke along one axis, in grid steps. It must fit in a signed byte. */
const MAX_SEGMENT_STEPS = 127

const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, Math.round(value)))

export type LayerChange = Partial<{
  x: number
  y: number
  size: number
  turn: number
  colour: number
  text: string
  style: Extract<MemeLayer, { kind: 'text' }>['style']
}>

/**
 * Applies `change` to a layer and clamps the result. A stroke cannot be rotated or scaled, so its
 * `size` is the line width.
 */
export function changeLayer(picture: MemePicture, index: number, change: LayerChange): MemePicture {
  const layer = picture.layers[index]
  if (!layer) return picture
  const next = { ...layer, ...change } as MemeLayer
  const [min, max] = LAYER_SIZE_RANGES[layer.kind]
  next.x = clamp(next.x, -MAX_OVERHANG_UNITS, CANVAS_UNITS + MAX_OVERHANG_UNITS)
  next.y = clamp(next.y, -MAX_OVERHANG_UNITS, CANVAS_UNITS + MAX_OVERHANG_UNITS)
  next.size = clamp(next.size, min, max)
  next.turn = layer.kind === 'stroke' ? 0 : ((Math.round(next.turn) % 360) + 360) % 360
  return { ...picture, layers: picture.layers.with(index, next) }
}

export function addLayer(picture: MemePicture, layer: MemeLayer): MemePicture {
  return picture.layers.length >= LAYERS_MAX ? picture : { ...picture, layers: [...picture.layers, layer] }
}

export function removeLayer(picture: MemePicture, index: number): MemePicture {
  return { ...picture, layers: picture.layers.filter((_, i) => i !== index) }
}

/**
 * Moves a layer one position in the stacking order.
 * @param direction 1 moves it towards the front, and -1 towards the back.
 */
export function reorderLayer(picture: MemePicture, index: number, direction: 1 | -1): MemePicture {
  const to = index + direction
  const moved = picture.layers[index]
  if (!moved || to < 0 || to >= picture.layers.length) return picture
  return { ...picture, layers: picture.layers.toSpliced(index, 1).toSpliced(to, 0, moved) }
}

/**
 * Switches the picture to another template. Removes the previous template's unedited placeholder
 * texts and keeps every other layer. The new template's placeholders are added only if no text
 * layer remains.
 */
export function applyTemplate(
  picture: MemePicture,
  template: Template | null,
  previousTemplate: Template | null
): MemePicture {
  const untouched = new Set((previousTemplate?.slots ?? []).map(slot => `${slot.x}/${slot.y}/${slot.hint}`))
  const retained = picture.layers.filter(
    layer => !(layer.kind === 'text' && untouched.has(`${layer.x}/${layer.y}/${layer.text}`))
  )
  const texts: MemeLayer[] = retained.some(({ kind }) => kind === 'text')
    ? []
    : (template?.slots ?? []).map(({ x, y, size, colour, style, hint }) => ({
        kind: 'text',
        x,
        y,
        size,
        turn: 0,
        colour,
        text: hint,
        style
      }))
  return { ...picture, template: template?.id ?? 0, layers: [...texts, ...retained].slice(0, LAYERS_MAX) }
}

/**
 * Converts a freehand line into a stroke layer of relative moves on a grid. Points that deviate
 * from a straight line by no more than one grid step are dropped, so a typical stroke takes only
 * tens of bytes. Moves that do not fit in a byte are split.
 * @param points The pointer positions, in canvas units.
 * @returns Null if `points` is empty. A single point becomes a dot.
 */
export function strokeFromPoints(
  points: readonly (readonly [number, number])[],
  size: number,
  colour: number
): Extract<MemeLayer, { kind: 'stroke' }> | null {
  const first = points[0]
  if (!first) return null
  const x = clamp(first[0], -MAX_OVERHANG_UNITS, CANVAS_UNITS + MAX_OVERHANG_UNITS)
  const y = clamp(first[1], -MAX_OVERHANG_UNITS, CANVAS_UNITS + MAX_OVERHANG_UNITS)
  const steps: number[] = []
  let atX = 0
  let atY = 0
  for (const [px, py] of simplifyPath(points)) {
    let dx = Math.round((px - x) / GRID_STEP_UNITS) - atX
    let dy = Math.round((py - y) / GRID_STEP_UNITS) - atY
    atX += dx
    atY += dy
    while (dx !== 0 || dy !== 0) {
      const segments = Math.max(1, Math.abs(dx) / MAX_SEGMENT_STEPS, Math.abs(dy) / MAX_SEGMENT_STEPS)
      const sx = Math.round(dx / segments)
      const sy = Math.round(dy / segments)
      steps.push(sx, sy)
      dx -= sx
      dy -= sy
    }
  }
  if (steps.length === 0) steps.push(1, 0)
  return {
    kind: 'stroke',
    x,
    y,
    size: clamp(size, ...LAYER_SIZE_RANGES.stroke),
    turn: 0,
    colour,
    steps: steps.slice(0, 2 * MAX_STROKE_POINTS)
  }
}

/**
 * Simplifies a path with the Ramer–Douglas–Peucker algorithm, using a tolerance of one grid step.
 */
function simplifyPath(points: readonly (readonly [number, number])[]): (readonly [number, number])[] {
  if (points.length < 3) return [...points]
  const keep = new Set([0, points.length - 1])
  const pendingSpans: [number, number][] = [[0, points.length - 1]]
  for (let span = pendingSpans.pop(); span; span = pendingSpans.pop()) {
    const [from, to] = span
    const [ax, ay] = points[from]!
    const [bx, direction] = points[to]!
    const length = Math.hypot(bx - ax, direction - ay)
    let farthest = -1
    let distance = GRID_STEP_UNITS
    for (let i = from + 1; i < to; i++) {
      const [px, py] = points[i]!
      const deviation =
        length === 0
          ? Math.hypot(px - ax, py - ay)
          : Math.abs((bx - ax) * (ay - py) - (ax - px) * (direction - ay)) / length
      if (deviation > distance) [farthest, distance] = [i, deviation]
    }
    if (farthest < 0) continue
    keep.add(farthest)
    pendingSpans.push([from, farthest], [farthest, to])
  }
  return points.filter((_, i) => keep.has(i))
}
