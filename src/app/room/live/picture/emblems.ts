/** The objects in the families' pictures. Each is drawn around the origin and fits a badge. */
import { CYLINDER, GOLD, GREY, ticket } from '#app/ui/drawing/things'
import { block, CARD, EMPTY, solid, tick } from '#app/ui/drawing/figures'
import { box, COLOUR, disc, group, label, path, type Marks, type Point } from '#app/ui/drawing/marks'

export const ORIGIN: Point = [0, 0]
/** The side of the square that holds a badge. */
export const BADGE_SIZE = 34

/** Tickets are padded to this many digits, so that all have the same width. */
const TICKET_DIGITS = 3

export const numberedTicket = (at: Point, number: number, hasWon: boolean, scale = 0.9): Marks =>
  ticket(at, hasWon ? GOLD : GREY, String(number).padStart(TICKET_DIGITS, '0'), scale)

/** @param colour null for a block that has not arrived */
export const smallBlock = (at: Point, colour: string | null, size = 13): Marks =>
  colour === null ? box(at, [size, size], EMPTY, 3) : block(at, colour, '', size)

export const crown = (at: Point, scale = 1): Marks =>
  group(at, path('M-11 8l-2-15 7 6 6-9 6 9 7-6-2 15z', solid(GOLD)), { scale })

export const placeInLine = (at: Point, place: number): Marks => [
  disc(at, 8.5, solid(GREY)),
  label(at, String(place), { colour: COLOUR.ink, isBold: true, size: 12 })
]

export const syncMark = (at: Point): Marks =>
  group(at, [disc(ORIGIN, 11, { fill: COLOUR.good }), tick(ORIGIN, COLOUR.card)], { scale: 0.6 })

/** An arrow that runs round a circle. */
export const rotation = (at: Point, radius: number): Marks => {
  const paint = { stroke: COLOUR.accent, width: 2.5 }
  const corner = radius * Math.SQRT1_2
  return group(at, [
    path(`M${corner} ${-corner}A${radius} ${radius} 0 1 1 0 ${-radius}`, paint),
    path(`M-1 ${-radius - 4}l6 4-6 4z`, { ...paint, fill: COLOUR.accent, width: 1.5 })
  ])
}

export const turnMark: Marks = [rotation(ORIGIN, 12), label(ORIGIN, '1', { colour: COLOUR.accent, isBold: true })]

/** The mark that `StanceIcon` puts on a validator. */
export const heldVote: Marks = [
  disc(ORIGIN, 10, { fill: COLOUR.warn }),
  path('M-3-4v8M3-4v8', { stroke: COLOUR.ground, width: 2.5 })
]

/** @param size from 0 to 1, relative to the largest disk */
export const disk = (colour: string, size: number, words = ''): Marks => [
  group(ORIGIN, path(CYLINDER, { ...solid(colour), width: 2 }), { scale: 0.46 + 0.16 * size }),
  label([0, 3], words, { colour: COLOUR.ink, isBold: true, size: 10.5 })
]

/** The challenge is the centre of a target, as in the lesson on proof of space. */
export const target = (at: Point, radius: number): Marks =>
  group(at, [
    [1, 2 / 3, 1 / 3].map(share => disc(ORIGIN, share * radius, CARD)),
    path('M-4 0h8M0-4v8', { stroke: COLOUR.text, width: 1.5 })
  ])

export const proof = (at: Point, colour: string, isBest = false): Marks =>
  disc(at, isBest ? 5 : 3.5, isBest ? { fill: colour, stroke: COLOUR.good, width: 2 } : solid(colour))
