/** The marks that the diagram's lanes and ring are drawn with. */
import { BLOCK, FINAL_VOTE } from '../moment.ts'
import type { Point } from './layout.ts'
import type { Palette } from './palette.ts'

export const FULL_TURN = 2 * Math.PI

export const interpolate = (a: Point, b: Point, fraction: number): Point => ({
  x: a.x + (b.x - a.x) * fraction,
  y: a.y + (b.y - a.y) * fraction
})

export function line(context: CanvasRenderingContext2D, a: Point, b: Point, colour: string, width: number): void {
  context.beginPath()
  context.moveTo(a.x, a.y)
  context.lineTo(b.x, b.y)
  context.strokeStyle = colour
  context.lineWidth = width
  context.stroke()
}

export function cross(context: CanvasRenderingContext2D, { x, y }: Point, { warn, card }: Palette, size = 4.5): void {
  for (const [colour, width] of [
    [card, 5],
    [warn, 2.4]
  ] as const) {
    line(context, { x: x - size, y: y - size }, { x: x + size, y: y + size }, colour, width)
    line(context, { x: x + size, y: y - size }, { x: x - size, y: y + size }, colour, width)
  }
}

/** Draws a tick in a circle, the mark of a final decision. */
export function tick(context: CanvasRenderingContext2D, { x, y }: Point, { good, card }: Palette): void {
  context.beginPath()
  context.arc(x, y, 8.5, 0, FULL_TURN)
  context.fillStyle = card
  context.fill()
  context.strokeStyle = good
  context.lineWidth = 2
  context.stroke()
  context.beginPath()
  context.moveTo(x - 3.6, y + 0.2)
  context.lineTo(x - 0.8, y + 3)
  context.lineTo(x + 3.8, y - 2.8)
  context.stroke()
}

/**
 * Draws a message as a bead in its block's colour: a square for a block, a disc for a vote and a
 * disc with a dot for a commit vote.
 */
export function bead(
  context: CanvasRenderingContext2D,
  { x, y }: Point,
  kind: number,
  fill: string,
  { ink, card, isDark }: Palette,
  size: number
): void {
  context.beginPath()
  if (kind === BLOCK) context.roundRect(x - size, y - size, 2 * size, 2 * size, size * 0.45)
  else context.arc(x, y, size, 0, FULL_TURN)
  context.fillStyle = fill
  context.fill()
  context.strokeStyle = isDark ? card : ink
  context.lineWidth = 1.5
  context.stroke()
  if (kind !== FINAL_VOTE) return
  context.beginPath()
  context.arc(x, y, size * 0.38, 0, FULL_TURN)
  context.fillStyle = ink
  context.fill()
}

/** The length of one segment of the zigzag line. */
const TOOTH_PX = 18

export function zigzag(context: CanvasRenderingContext2D, a: Point, b: Point, colour: string, width = 6): void {
  const length = Math.hypot(b.x - a.x, b.y - a.y)
  if (length < 1) return
  const teeth = Math.max(2, Math.round(length / TOOTH_PX))
  const nx = -(b.y - a.y) / length
  const ny = (b.x - a.x) / length
  context.beginPath()
  context.moveTo(a.x, a.y)
  for (let i = 1; i < teeth; i++) {
    const { x, y } = interpolate(a, b, i / teeth)
    const out = (i % 2 === 0 ? 6 : -6) * (i % 3 === 0 ? 0.6 : 1)
    context.lineTo(x + nx * out, y + ny * out)
  }
  context.lineTo(b.x, b.y)
  context.strokeStyle = colour
  context.lineWidth = width
  context.stroke()
}
