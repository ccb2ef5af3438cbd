/** Seats the nodes of a simulated run. */
import type { Tally } from '#app/ui/drawing/figures'
import { avatarOf } from '../cast.ts'

export const tallyOf = (colour: string, voters: readonly number[], needed: number): Tally => ({
  colour,
  voters: voters.map(avatarOf),
  needed
})
