/** Seats the nodes of a simulated run, and finds a seat again for a drawing that adds something to it. */
import type { Tally } from '#app/ui/drawing/figures'
import { placeInGrid } from '#app/ui/drawing/marks'
import type { Point } from '#app/ui/drawing/marks'
import { avatarOf } from '../cast'

/** The space that `seats` leaves between two seats. */
const SEAT_GAP = 5

export const tallyOf = (colour: string, voters: readonly number[], needed: number): Tally => ({
  colour,
  voters: voters.map(avatarOf),
  needed
})

export const seatPlace = (row: Point, needed: number, size: number, seat: number): Point =>
  placeInGrid(row, { count: needed, pitch: [size + SEAT_GAP, 0] }, seat)
