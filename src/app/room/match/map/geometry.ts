/** Converts between the squares of the map and the pixels of its picture. */
import { MAP_SIZE, nearestSquare } from '#agent/script/tasteMap'
import type { Square } from '#agent/script/tasteMap'
import type { Point } from '#app/ui/drawing/marks'

/** The squares around the map, which keep a marker at its edge whole. */
const BORDER = 1
const SPAN = MAP_SIZE + 2 * BORDER

export const squareWidth = (side: number): number => side / SPAN

export const pointOf = ([x, y]: Point, side: number): Point => [
  (x + BORDER + 0.5) * squareWidth(side),
  (y + BORDER + 0.5) * squareWidth(side)
]

export const squareAt = ([x, y]: Point, side: number): Square =>
  nearestSquare(x / squareWidth(side) - BORDER - 0.5, y / squareWidth(side) - BORDER - 0.5)

/** The control point of an alliance's curve. */
export const bendOf = (from: Point, to: Point): Point => [
  (from[0] + to[0]) / 2 + 0.15 * (to[1] - from[1]),
  (from[1] + to[1]) / 2 - 0.15 * (to[0] - from[0])
]

const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5))

/** Moves each index in another direction, so that those who share a square stay visible. */
export const nudged = ([x, y]: Point, index: number, distance: number): Point => [
  x + distance * Math.cos(index * GOLDEN_ANGLE),
  y + distance * Math.sin(index * GOLDEN_ANGLE)
]
