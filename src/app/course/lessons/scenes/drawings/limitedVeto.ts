/** Adds to the drawing of a ballot what the lesson about a veto needs: the critics' time limit, and a small version. */
import { pictureText } from '#app/i18n/course/pictures/liveness'
import { block, portrait, seats, stopwatch, tag } from '#app/ui/drawing/figures'
import { COLOUR, label, MIDDLE, moved, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point, Size } from '#app/ui/drawing/marks'
import { avatarOf, colourOf, memberOf } from '../cast.ts'
import { verdict } from './faults.ts'

const text = pictureText.veto

const LIMIT = { watchAt: [MIDDLE, 54] as Point, radius: 18 }
const ABOVE_MOTH: Point = [62, 154]

/** Goes between the two candidates of a ballot. */
export const limitWatch = (fraction: number): Marks => stopwatch(LIMIT.watchAt, fraction, LIMIT.radius)
export const ignoresLimit = tag(ABOVE_MOTH, text.ignoresLimit, 'cheat')

const SMALL = {
  critics: { centre: [0, -84] as Point, pitch: [46, 0] as Size, size: 36 },
  ruleAt: [0, -50] as Point,
  watchAt: [0, -10] as Point,
  watchRadius: 16,
  seatsAt: [10, 42] as Point,
  blockOffset: -62,
  verdictAt: [0, 90] as Point
}

interface Veto {
  critics: readonly number[]
  /** Undefined if the critics may refuse for ever. */
  limitMs: number | undefined
  /** Who proposed the best-ranked block, and who has voted for it. */
  proposer: number
  voters: readonly number[]
  needed: number
}

/** One run in a column panel. */
export function smallVeto({ critics, limitMs, proposer, voters, needed }: Veto): Marks {
  const { centre, pitch, size } = SMALL.critics
  const colour = colourOf(proposer)
  return [
    critics.map((node, i) => portrait(placeInGrid(centre, { count: critics.length, pitch }, i), memberOf(node), size)),
    label(SMALL.ruleAt, limitMs === undefined ? text.never : text.giveIn(limitMs), { isBold: true }),
    limitMs === undefined
      ? label(SMALL.watchAt, '∞', { size: 40, colour: COLOUR.warn })
      : stopwatch(SMALL.watchAt, 1, SMALL.watchRadius),
    block(moved(SMALL.seatsAt, SMALL.blockOffset, 0), colour),
    seats(SMALL.seatsAt, { colour, voters: voters.map(avatarOf), needed }),
    verdict(SMALL.verdictAt, voters.length >= needed)
  ]
}
