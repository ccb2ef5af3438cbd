/**
 * The things that pictures of consensus are made of. Each is drawn around the given point. Lessons, levels and the
 * class's results all follow these rules:
 *
 * 1. A seat, which is a dashed circle until a vote fills it, is a vote that a block needs. A full row is a quorum.
 * 2. A vote has the colour of its block. Its shape says who cast it.
 * 3. Red marks only a cheat: a node that breaks the rules on purpose, and what it has forged or gained.
 *    Anything else that goes wrong, such as a crash, a timeout, a halt or a fork, is amber. Green is a success, also
 *    that of a defence.
 * 4. Different things look different, so no two messages share a signature.
 */
import { drawingText as text } from '../../i18n/ui/drawings.ts'
import type { Avatar } from '../../session/avatars/avatars.ts'
import { between, box, COLOUR, disc, face, faded, group, label, line, moved, note, path, placeInGrid } from './marks.ts'
import type { Marks, Paint, Point } from './marks.ts'

export const CARD: Paint = { fill: COLOUR.card, stroke: COLOUR.edge, width: 1 }
/** The outline of something that is missing. */
export const EMPTY: Paint = { stroke: COLOUR.edge, isDashed: true, width: 1.3 }
/** The fills of two things that conflict, which people with any colour blindness can tell apart. */
export const RIVAL_COLOURS = ['#8fc1ff', '#ffb066'] as const

export const solid = (fill: string): Paint => ({ fill, stroke: COLOUR.ink, width: 1.2 })
export const tinted = (colour: string): Paint => ({ fill: colour, tint: 0.13, stroke: colour, width: 2 })

export type Tone = 'good' | 'cheat' | 'warn' | 'muted'

/** A verdict in a rounded frame. */
export function tag(at: Point, words: string, tone: Tone): Marks {
  const colour = COLOUR[tone]
  return [
    box(at, [18 + 5.9 * words.length, 21], { fill: COLOUR.card, stroke: colour }, 8),
    label(at, words, { colour, isBold: true, size: 12.5 })
  ]
}

/** A fork is the worst outcome, so its verdict is the only one that is filled. */
export const forkTag = (at: Point, words = text.fork): Marks => [
  box(at, [22 + 6.6 * words.length, 24], { fill: COLOUR.warn }, 8),
  label(at, words, { colour: COLOUR.card, isBold: true, size: 14 })
]

export const tick = (at: Point, stroke = COLOUR.good): Marks => group(at, path('M-6 0l4 5 8-10', { stroke, width: 3 }))
export const cross = (at: Point, scale = 1, tone: Tone = 'warn'): Marks =>
  group(at, path('M-5-5l10 10m0-10l-10 10', { stroke: COLOUR[tone], width: 2.8 / Math.sqrt(scale) }), { scale })

export const block = (at: Point, colour: string, name = '', size = 24): Marks => [
  box(at, [size, size], solid(colour), size / 5),
  label(at, name, { colour: COLOUR.ink, isBold: true, size: 0.62 * size })
]

/** The jagged line of a partition. */
export function tear(from: Point, to: Point): Marks {
  const length = Math.hypot(to[0] - from[0], to[1] - from[1])
  const teeth = Math.round(length / 12)
  const points = Array.from({ length: teeth + 1 }, (_, i) => {
    const aside = (i % 2 === 0 ? 4 : -4) / length
    return moved(between(from, to, i / teeth), aside * (to[1] - from[1]), aside * (from[0] - to[0]))
  })
  return path(`M${points.join('L')}`, { stroke: COLOUR.text, width: 2.5 })
}

export interface Member {
  avatar: Avatar
  name: string
  fault?: keyof typeof text.faults | undefined
}

/** A node without its name. A Byzantine one has horns. */
export function portrait(at: Point, { avatar, fault }: Member, size = 38): Marks {
  const isDown = fault === 'crashed' || fault === 'cutOff'
  const horns = path('M-7-11q-13-2-12-17 4 8 15 10zM7-11q13-2 12-17-4 8-15 10z', { fill: COLOUR.cheat })
  return [
    fault === 'byzantine' && group(at, horns, { scale: size / 38 }),
    faded(isDown ? 0.5 : 1, face(at, avatar, size, isDown ? 'crossed' : 'open'))
  ]
}

/** A node with its name and any fault below it. */
export const member = (at: Point, who: Member, size = 38): Marks => [
  portrait(at, who, size),
  label(moved(at, 0, size / 2 + 10), who.name, { isBold: true, size: 12.5 }),
  who.fault &&
    note(moved(at, 0, size / 2 + 24), text.faults[who.fault], {
      colour: who.fault === 'byzantine' ? COLOUR.cheat : COLOUR.warn
    })
]

/** A vote has the shape of its voter and the colour of its block. */
export const vote = (at: Point, voter: Avatar, blockColour: string, size = 22): Marks =>
  face(at, { ...voter, fill: blockColour }, size)

export interface Tally {
  /** The colour of the block that the votes are for. */
  colour: string
  voters: readonly Avatar[]
  needed: number
}

/** The space between two seats. */
const SEAT_GAP = 5

export const seatPlace = (row: Point, needed: number, size: number, seat: number): Point =>
  placeInGrid(row, { count: needed, pitch: [size + SEAT_GAP, 0] }, seat)

/** One seat for each vote that a block needs. Votes beyond those are counted beside the row. */
export function seats(at: Point, { colour, voters, needed }: Tally, size = 22): Marks {
  const width = needed * (size + SEAT_GAP) + 8
  const surplus = voters.length - needed
  return [
    box(at, [width, size + 12], surplus >= 0 ? { ...CARD, stroke: COLOUR.good, width: 2 } : CARD, 10),
    Array.from({ length: needed }, (_, seat) => {
      const place = seatPlace(at, needed, size, seat)
      const voter = voters[seat]
      return voter === undefined ? disc(place, size / 2 - 1, EMPTY) : vote(place, voter, colour, size)
    }),
    surplus > 0 && note(moved(at, width / 2 + 3, 0), `+${surplus}`, { anchor: 'start' })
  ]
}

/** A stopwatch whose face fills up, and turns amber when the timeout is over. */
export function stopwatch(at: Point, fraction: number, radius = 26): Marks {
  const colour = fraction >= 1 ? COLOUR.warn : COLOUR.muted
  // An arc cannot be a whole circle.
  const angle = 2 * Math.PI * Math.min(fraction, 0.9999)
  const hand: Point = [radius * Math.sin(angle), -radius * Math.cos(angle)]
  const sector = `M0 0V${-radius}A${radius} ${radius} 0 ${Number(fraction > 0.5)} 1 ${hand.join()}z`
  return group(at, [
    path(`M0 ${-radius}v-6m-5 0h10`, { stroke: colour, width: 3 }),
    disc([0, 0], radius, { fill: COLOUR.card, stroke: colour, width: 2.5 }),
    path(sector, { fill: colour, tint: 0.3 }),
    line([0, 0], between([0, 0], hand, 0.85), { stroke: colour, width: 2.5 })
  ])
}

export interface SignedMessage {
  heading: string
  /** Which of the two conflicting blocks it is about. */
  version: 0 | 1
  signer: Member
  hash?: string | undefined
}

/** A signature depends on what is signed, so each version has its own. */
const SIGNATURES = [
  'M-14 38c10-20 14-18 6-2s8-14 12-8-2 12 8 2 4 8 14 2 6 2 18-2',
  'M-14 26l5 15 5-13 5 11c16-26 26-6 10-2s-2-20 14-10 2 14 19 10'
] as const

/** A sheet of paper, 112 by 124 units, with a block on it and a signature below. */
export function signedSheet(at: Point, { heading, version, signer, hash }: SignedMessage, scale = 1): Marks {
  const ink = { colour: COLOUR.ink }
  const marks = [
    path('M-56-62H42l14 14V62H-56z', solid(COLOUR.paper)),
    label([0, -45], heading, { ...ink, isBold: true }),
    block([0, hash === undefined ? -10 : -17], RIVAL_COLOURS[version], 'AB'.charAt(version), 32),
    hash !== undefined && note([0, 9], `#${hash.slice(0, 6)}`, ink),
    face([-34, 38], signer.avatar, 26, 'open'),
    path(SIGNATURES[version], { stroke: signer.avatar.deep, width: 2 }),
    note([16, 51], text.signed, ink)
  ]
  return group(at, marks, { scale })
}

/** Two conflicting messages with the same signer, 300 by 170 units. */
export const proofOfEquivocation = (at: Point, first: SignedMessage, second: SignedMessage): Marks => [
  box(at, [300, 152], tinted(COLOUR.cheat), 14),
  signedSheet(moved(at, -80, -2), first),
  label(moved(at, 0, -14), '≠', { size: 30, colour: COLOUR.cheat, isBold: true }),
  text.bothVerify.map((word, row) => label(moved(at, 0, 29 + 15 * row), word, { colour: COLOUR.good, isBold: true })),
  signedSheet(moved(at, 80, -2), second),
  tag(moved(at, 0, 77), text.proofOfCheating, 'cheat')
]
