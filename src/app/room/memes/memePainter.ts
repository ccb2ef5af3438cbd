/**
 * Paints a meme on a canvas of any size. Text is drawn as text and never becomes markup. Call
 * `loadFontFor` first. Pixels differ between browsers, so a meme is identified by its encoded
 * drawing instructions (its recipe).
 */
import type { MemeContentView, MemeLayer, MemePicture } from '#shared/social/memes'
import { colourOf, INK, PAPER } from './art/shapes.ts'
import type { Shape } from './art/shapes.ts'
import { stickerOf } from './art/stickers.ts'
import { templateOf } from './art/templates.ts'
import { MONO, SANS } from './font.ts'
import { LINE_HEIGHT, fitText, type TextBox } from './textLayout.ts'
import { directionOf } from '#core/text/direction'

export type Context = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D

/**
 * The side length of the canvas in the units that encoded memes use. Must match `CANVAS` in
 * core/memeFormat/memeRecipe.ts.
 */
export const CANVAS_UNITS = 1000
/**
 * The spacing of the grid on which strokes are drawn. Must match `STROKE_STEP` in
 * core/memeFormat/memeRecipe.ts.
 */
export const GRID_STEP_UNITS = 4
/** The side length of the square in which stickers are defined. */
const STICKER_UNITS = 100
const MARGIN = 30
/** The space and the largest font of a text or ASCII meme. */
const PLAIN_BOX: TextBox = { size: 110, width: CANVAS_UNITS - 4 * MARGIN, height: CANVAS_UNITS - 4 * MARGIN }

const fonts: Record<TextLayer['style'], (size: number) => string> = {
  bold: size => `800 ${size}px ${SANS}`,
  outlined: size => `900 ${size}px ${SANS}`,
  mono: size => `600 ${size}px ${MONO}`,
  plate: size => `750 ${size}px ${SANS}`
}

const plainFont = (size: number): string => `700 ${size}px ${SANS}`

type TextLayer = Extract<MemeLayer, { kind: 'text' }>

/**
 * Caches parsed paths, because the same few hundred are drawn repeatedly. The fixed set of
 * templates and stickers bounds its size.
 */
const pathCache = new Map<string, Path2D>()

function pathOf(d: string): Path2D {
  const cached = pathCache.get(d)
  if (cached) return cached
  const path = new Path2D(d)
  pathCache.set(d, path)
  return path
}

function paintShapes(context: Context, shapes: readonly Shape[], tint: number): void {
  context.lineCap = 'round'
  context.lineJoin = 'round'
  for (const { d, fill, stroke, width = 1, opacity = 1 } of shapes) {
    context.globalAlpha = opacity
    if (fill !== undefined) {
      context.fillStyle = colourOf(fill === 'tint' ? tint : fill)
      context.fill(pathOf(d))
    }
    if (stroke !== undefined) {
      context.strokeStyle = colourOf(stroke === 'tint' ? tint : stroke)
      context.lineWidth = width
      context.stroke(pathOf(d))
    }
  }
  context.globalAlpha = 1
}

/**
 * Returns the width or height that a text centred at `centre` can use without leaving the canvas,
 * but at least 200 units.
 */
const roomAround = (centre: number, margin: number): number =>
  Math.max(200, 2 * (Math.min(centre, CANVAS_UNITS - centre) - margin))

/** Lays out a text in a box, and leaves the context set to the resulting font. */
function layOut(context: Context, text: string, font: (size: number) => string, box: TextBox) {
  context.font = font(box.size)
  const fitted = fitText(text, box, piece => context.measureText(piece).width / box.size)
  context.font = font(fitted.size)
  return fitted
}

function textLayout(context: Context, layer: TextLayer) {
  const available = roomAround(layer.x, MARGIN)
  // The author's own line breaks never shrink the font, even at the edge of the canvas.
  const typedHeight = layer.text.split('\n').length * layer.size * LINE_HEIGHT
  const box = { size: layer.size, width: available, height: Math.max(typedHeight, roomAround(layer.y, 0)) }
  const { lines, size } = layOut(context, layer.text, fonts[layer.style], box)
  const widest = Math.max(...lines.map(line => context.measureText(line).width))
  return { lines, size, width: Math.min(available, widest), height: lines.length * size * LINE_HEIGHT, available }
}

function paintText(context: Context, layer: TextLayer): void {
  const { lines, size, width, height, available } = textLayout(context, layer)
  const pad = size * 0.32
  if (layer.style === 'plate') {
    context.fillStyle = colourOf(layer.colour)
    context.beginPath()
    context.roundRect(-width / 2 - pad, -height / 2 - pad * 0.6, width + 2 * pad, height + pad * 1.2, pad)
    context.fill()
  }
  context.direction = directionOf(layer.text)
  context.textAlign = 'center'
  context.textBaseline = 'middle'
  context.lineJoin = 'round'
  context.lineWidth = size * 0.2
  const contrast = contrastingColour(layer.colour)
  context.strokeStyle = colourOf(contrast)
  context.fillStyle = colourOf(layer.style === 'plate' ? contrast : layer.colour)
  lines.forEach((text, i) => {
    const y = -height / 2 + (i + 0.5) * size * LINE_HEIGHT
    if (layer.style === 'outlined') context.strokeText(text, 0, y, available)
    context.fillText(text, 0, y, available)
  })
}

/**
 * Returns a palette colour that is legible on `colour`: `INK` on light colours and `PAPER` on dark
 * ones.
 */
export function contrastingColour(colour: number): number {
  const [r, g, b] = [1, 3, 5].map(at => parseInt(colourOf(colour).slice(at, at + 2), 16)) as [number, number, number]
  return r * 299 + g * 587 + b * 114 > 140_000 ? INK : PAPER
}

/** Returns a stroke's points in canvas units, relative to its first point. */
export function strokePointsOf(steps: readonly number[]): [number, number][] {
  const points: [number, number][] = [[0, 0]]
  let x = 0
  let y = 0
  for (let i = 0; i + 1 < steps.length; i += 2) {
    x += steps[i]! * GRID_STEP_UNITS
    y += steps[i + 1]! * GRID_STEP_UNITS
    points.push([x, y])
  }
  return points
}

function paintStroke(context: Context, layer: Extract<MemeLayer, { kind: 'stroke' }>): void {
  const points = strokePointsOf(layer.steps)
  context.strokeStyle = colourOf(layer.colour)
  context.lineWidth = layer.size
  context.lineCap = 'round'
  context.lineJoin = 'round'
  context.beginPath()
  context.moveTo(0, 0)
  // Smooth the line with curves that run between the segments' midpoints and use the recorded
  // points as control points.
  for (let i = 1; i < points.length - 1; i++) {
    const [x, y] = points[i]!
    const [nextX, nextY] = points[i + 1]!
    context.quadraticCurveTo(x, y, (x + nextX) / 2, (y + nextY) / 2)
  }
  context.lineTo(...points.at(-1)!)
  context.stroke()
}

function paintSticker(context: Context, layer: Extract<MemeLayer, { kind: 'sticker' }>): void {
  const sticker = stickerOf(layer.sticker)
  const scale = layer.size / STICKER_UNITS
  context.scale(scale, scale)
  context.translate(-STICKER_UNITS / 2, -STICKER_UNITS / 2)
  if (sticker) return paintShapes(context, sticker.shapes, layer.colour)
  context.strokeStyle = colourOf(INK)
  context.setLineDash([8, 8])
  context.lineWidth = 4
  context.strokeRect(6, 6, 88, 88)
}

function paintLayer(context: Context, layer: MemeLayer): void {
  context.save()
  context.translate(layer.x, layer.y)
  context.rotate((layer.turn * Math.PI) / 180)
  if (layer.kind === 'text') paintText(context, layer)
  else if (layer.kind === 'sticker') paintSticker(context, layer)
  else paintStroke(context, layer)
  context.restore()
}

function paintPicture(context: Context, picture: MemePicture): void {
  context.fillStyle = colourOf(picture.ground)
  context.fillRect(0, 0, CANVAS_UNITS, CANVAS_UNITS)
  const template = templateOf(picture.template)
  if (template) paintShapes(context, template.shapes, INK)
  for (const layer of picture.layers) paintLayer(context, layer)
}

/** Returns the lines of ASCII art, which are never wrapped, and sets the largest font that fits. */
function layOutAscii(context: Context, text: string, box: TextBox) {
  const lines = text.split('\n')
  context.font = fonts.mono(box.size)
  const widest = Math.max(...lines.map(line => context.measureText(line).width))
  const size = Math.min(box.size, (box.size * box.width) / widest, box.height / (lines.length * LINE_HEIGHT))
  context.font = fonts.mono(size)
  return { lines, size, width: (widest * size) / box.size }
}

/** Paints a text or ASCII meme in the largest font size that fits. */
function paintPlain(context: Context, format: 'text' | 'ascii', text: string): void {
  context.fillStyle = colourOf(format === 'ascii' ? 2 : 15)
  context.fillRect(0, 0, CANVAS_UNITS, CANVAS_UNITS)
  context.fillStyle = colourOf(format === 'ascii' ? 8 : INK)
  context.textBaseline = 'middle'
  context.textAlign = format === 'ascii' ? 'left' : 'center'
  context.direction = directionOf(text)
  const ascii = format === 'ascii' ? layOutAscii(context, text, PLAIN_BOX) : null
  const { lines, size } = ascii ?? layOut(context, text, plainFont, PLAIN_BOX)
  const x = (CANVAS_UNITS - (ascii?.width ?? 0)) / 2
  lines.forEach((line, i) =>
    context.fillText(line, x, CANVAS_UNITS / 2 + (i - (lines.length - 1) / 2) * size * LINE_HEIGHT, PLAIN_BOX.width)
  )
}

/**
 * Paints a whole meme.
 * @param side The side length of the canvas, in pixels.
 * @param backdrop A picture from the user's device that replaces the template.
 */
export function paintMeme(
  context: Context,
  content: MemeContentView,
  side: number,
  backdrop: CanvasImageSource | null = null
): void {
  context.save()
  context.setTransform(side / CANVAS_UNITS, 0, 0, side / CANVAS_UNITS, 0, 0)
  context.beginPath()
  context.rect(0, 0, CANVAS_UNITS, CANVAS_UNITS)
  context.clip()
  if (content.format !== 'picture') paintPlain(context, content.format, content.text)
  else if (backdrop === null) paintPicture(context, content.picture)
  else {
    context.drawImage(backdrop, 0, 0, CANVAS_UNITS, CANVAS_UNITS)
    for (const layer of content.picture.layers) paintLayer(context, layer)
  }
  context.restore()
}

/** Paints one more layer on top of an already painted canvas. */
export function paintOver(context: Context, layer: MemeLayer, side: number): void {
  context.save()
  context.setTransform(side / CANVAS_UNITS, 0, 0, side / CANVAS_UNITS, 0, 0)
  paintLayer(context, layer)
  context.restore()
}

/**
 * Returns a layer's bounding box before rotation, as its centre, half-width and half-height in
 * canvas units.
 */
export function extentOf(context: Context, layer: MemeLayer): { x: number; y: number; w: number; h: number } {
  if (layer.kind === 'sticker') return { x: layer.x, y: layer.y, w: layer.size / 2, h: layer.size / 2 }
  if (layer.kind === 'text') {
    const { width, height } = textLayout(context, layer)
    return { x: layer.x, y: layer.y, w: width / 2 + 12, h: height / 2 + 8 }
  }
  const points = strokePointsOf(layer.steps)
  const xs = points.map(([x]) => x)
  const ys = points.map(([, y]) => y)
  const left = Math.min(...xs)
  const right = Math.max(...xs)
  const top = Math.min(...ys)
  const bottom = Math.max(...ys)
  const half = layer.size / 2
  return {
    x: layer.x + (left + right) / 2,
    y: layer.y + (top + bottom) / 2,
    w: (right - left) / 2 + half,
    h: (bottom - top) / 2 + half
  }
}

/** Returns the index of the topmost layer at the given point, or -1 if there is none. */
export function layerAt(context: Context, layers: readonly MemeLayer[], x: number, y: number): number {
  return layers.findLastIndex(layer => {
    const extent = extentOf(context, layer)
    const angle = (-layer.turn * Math.PI) / 180
    const dx = x - extent.x
    const dy = y - extent.y
    const u = dx * Math.cos(angle) - dy * Math.sin(angle)
    const v = dx * Math.sin(angle) + dy * Math.cos(angle)
    // Enlarge the hit area of small layers so that a finger can select them.
    return Math.abs(u) <= Math.max(extent.w, 36) && Math.abs(v) <= Math.max(extent.h, 36)
  })
}
