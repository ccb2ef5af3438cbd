/** Finds the place for the label of what an ally lends, near the entry that receives it. */
import { between } from '#app/ui/drawing/marks'
import type { Point } from '#app/ui/drawing/marks'
import { squareWidth } from './geometry.ts'

/** From the receiver to the label, in squares. The followed entry's label must clear the arrows of a match by hand. */
const DISTANCE = { usual: 2.8, followed: 4.2 }
/** From the label to the edge of the picture, in squares. */
const MARGIN = 2

/** @param bend the control point of the alliance's curve */
export function placeLoan(receiver: Point, bend: Point, lender: Point, side: number, isFollowed: boolean): Point {
  const unit = squareWidth(side)
  const distance = unit * DISTANCE[isFollowed ? 'followed' : 'usual']
  const along = distance / Math.hypot(receiver[0] - lender[0], receiver[1] - lender[1])
  if (along < 0.4) return between(between(receiver, bend, along), between(bend, lender, along), along)

  // A short curve has no room for two labels, so they continue it at its ends.
  const behind = between(receiver, lender, -along)
  if (behind.every(value => value >= MARGIN * unit && value <= side - MARGIN * unit)) return behind
  const [x, y] = receiver
  return [Math.max(MARGIN * unit, Math.min(side - MARGIN * unit, x)), y + distance * (y < side / 2 ? 1 : -1)]
}
