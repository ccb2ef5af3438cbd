/** Everyday objects for the lessons' drawings. Each is drawn around the given point. */
import { portrait, solid } from './figures.ts'
import type { Member } from './figures.ts'
import { box, COLOUR, disc, group, label, line, moved, path } from './marks.ts'
import type { Marks, Point } from './marks.ts'

export const GOLD = '#ffd23f'
/** The fill of something that belongs to nobody in particular. */
export const GREY = '#c9ccd6'
/** The outline of a disk, 54 by 41 units. */
export const CYLINDER = 'M-27-14v29a27 6 0 0 0 54 0v-29a27 6 0 0 0-54 0a27 6 0 0 0 54 0'

export const coin = (at: Point, radius = 9): Marks =>
  group(
    at,
    [
      disc([0, 0], 9, solid(GOLD)),
      path('M2.6-2.6c-1-2-5.4-1.6-5.2.6.2 2.4 5.2 1.4 5.2 4 0 2.2-4.4 2.6-5.4.4M0-5.6V5.6', {
        stroke: COLOUR.ink,
        width: 1.1
      })
    ],
    { scale: radius / 9 }
  )

export const person = (at: Point, colour: string, scale = 1): Marks =>
  group(at, [path('M-15 19c0-21 30-21 30 0z', solid(colour)), disc([0, -8], 9, solid(colour))], { scale })

export const key = (at: Point, colour: string, scale = 1): Marks =>
  group(
    at,
    [
      path('M-3-2H13V7H10V2H7V6H4V2H-3z', solid(colour)),
      disc([-7, 0], 6.5, solid(colour)),
      disc([-8, 0], 1.8, { fill: COLOUR.ink })
    ],
    { scale }
  )

export const laptop = (at: Point): Marks =>
  group(at, [box([0, -3], [28, 19], solid(GREY), 2), path('M-14 7h28l5 5h-38z', solid(GREY))])

export const ticket = (at: Point, colour: string, words: string, scale = 1): Marks =>
  group(
    at,
    [
      path('M-18-11h36v7a4 4 0 0 0 0 8v7h-36v-7a4 4 0 0 0 0-8z', solid(colour)),
      label([0, 0], words, { colour: COLOUR.ink, isBold: true })
    ],
    { scale }
  )

export const magnifier = (at: Point): Marks => [
  line(moved(at, 5, 5), moved(at, 12, 12), { stroke: COLOUR.text, width: 3.5 }),
  disc(at, 7, { fill: COLOUR.card, stroke: COLOUR.text, width: 2 })
]

/** How far a name lies below its portrait. */
const NAME_DROP = 10

/** A node with its name. Unlike `member`, it leaves the room below the name free, so only the horns mark a cheat. */
export const namedPortrait = (at: Point, who: Member, size: number): Marks => [
  portrait(at, who, size),
  label(moved(at, 0, size / 2 + NAME_DROP), who.name, { isBold: true, size: 12.5 })
]
