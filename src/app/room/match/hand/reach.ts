/** The squares that a slow meme can reach in one turn. */
import { nearestSquare, stepTowards } from '#agent/script/tasteMap'
import type { Square } from '#agent/script/tasteMap'

/** A press within this many squares of the meme keeps it in place. Its marker is about that large. */
const STAY_RADIUS = 1.5
const EIGHTH_TURN = Math.PI / 4

export function reachableFrom([x, y]: Square): Square[] {
  const around = [-1, 0, 1].flatMap(dy => [-1, 0, 1].map((dx): Square => [x + dx, y + dy]))
  return around.filter(square => String(square) === String(nearestSquare(...square)))
}

/** A square is too small for a finger, so a press anywhere on the map chooses the nearest of the eight directions. */
export function stepForPress(from: Square, pressed: Square): Square {
  const [dx, dy] = [pressed[0] - from[0], pressed[1] - from[1]]
  if (Math.hypot(dx, dy) <= STAY_RADIUS) return from
  const angle = EIGHTH_TURN * Math.round(Math.atan2(dy, dx) / EIGHTH_TURN)
  return stepTowards(from, nearestSquare(from[0] + Math.cos(angle), from[1] + Math.sin(angle)))
}
