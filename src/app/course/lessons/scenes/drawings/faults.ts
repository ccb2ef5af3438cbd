/** Draws validators, some of them faulty, and the seats that their votes must fill. */
import { pictureText } from '#app/i18n/course/pictures/liveness'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, member, portrait, RIVAL_COLOURS, seats, tag, vote } from '#app/ui/drawing/figures'
import type { Member } from '#app/ui/drawing/figures'
import { between, COLOUR, label, line, MIDDLE, moved, note, path, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point, Size } from '#app/ui/drawing/marks'
import { avatarOf, memberOf, quorumOf } from '../cast.ts'

const text = pictureText.faults

/** One entry for each node, with its fault if it has one. */
export type Faults = readonly Member['fault'][]

export interface Voting {
  /** The colour of the block. */
  colour: string
  voters: readonly number[]
  /** Undefined while the result is open. */
  isFinal?: boolean | undefined
}

export const verdict = (at: Point, isFinal: boolean): Marks =>
  isFinal ? tag(at, drawingText.final, 'good') : tag(at, text.halts, 'warn')

/** The bracket under a group of nodes, and its label. */
const BRACKET = { depth: 5, gap: 3, labelOffset: 15 }

/** Divides a row of 3f + 1 nodes into three groups of f and one more. */
export function threeGroupsAndOne(centre: Point, faults: number, pitch: number, nameOfGroup: string): Marks {
  const left = centre[0] - (pitch * (3 * faults + 1)) / 2
  return [faults, faults, faults, 1].map((size, i) => {
    const start: Point = [left + i * faults * pitch + BRACKET.gap, centre[1]]
    const width = size * pitch - 2 * BRACKET.gap
    return [
      path(`M${start.join()}v${BRACKET.depth}h${width}v${-BRACKET.depth}`, { stroke: COLOUR.accent, width: 2 }),
      label(moved(start, width / 2, BRACKET.labelOffset), i < 3 ? nameOfGroup : '+ 1', {
        isBold: true,
        colour: COLOUR.accent
      })
    ]
  })
}

const BLOCK = {
  at: [MIDDLE, 32] as Point,
  size: 36,
  verdictAt: [222, 32] as Point,
  headingAt: [12, 32] as Point,
  crashesAt: [12, 52] as Point
}
const SEATS = { at: [MIDDLE, 100] as Point, size: 34, pitch: [39, 0] as Size, countAt: [MIDDLE, 66] as Point }
/** The nodes share the row's width. Their names fit only if there are at most `mostNamed`, and no two faulty neighbours. */
const ROW = { y: 228, width: 328, size: 38, gap: 4, mostNamed: 7, lineOffset: -26, groupsY: 250, sumY: 287 }
const TWO_BLOCKS = { offset: -48, pitch: [22, 0] as Size, size: 18 }

/** @param progress how far the votes have travelled */
export function faultyVote(faults: Faults, { colour, voters, isFinal }: Voting, progress = 1): Marks {
  const needed = quorumOf(faults.length)
  const pitch = ROW.width / faults.length
  const placeOf = (node: number): Point =>
    placeInGrid([MIDDLE, ROW.y], { count: faults.length, pitch: [pitch, 0] }, node)
  const seatOf = (seat: number): Point => placeInGrid(SEATS.at, { count: needed, pitch: SEATS.pitch }, seat)
  const seated = progress < 1 ? [] : voters
  const journeys = voters.map((node, seat) => {
    const start = moved(placeOf(node), 0, ROW.lineOffset)
    return { node, start, end: between(start, seatOf(seat), progress) }
  })
  const crashes = faults.filter(fault => fault === 'crashed').length
  const isCrowded = faults.length > ROW.mostNamed || faults.some((fault, node) => fault && faults[node + 1])
  const drawNode = isCrowded ? portrait : member
  const nodes = faults.map((fault, node) => [
    drawNode(placeOf(node), memberOf(node, fault), Math.min(ROW.size, pitch - ROW.gap)),
    fault === 'byzantine' &&
      RIVAL_COLOURS.map((rival, i) => {
        const at = placeInGrid(moved(placeOf(node), 0, TWO_BLOCKS.offset), { count: 2, pitch: TWO_BLOCKS.pitch }, i)
        return block(at, rival, 'AB'.charAt(i), TWO_BLOCKS.size)
      })
  ])
  return [
    label(BLOCK.headingAt, text.nodes(faults.length), { anchor: 'start', isBold: true, size: 18 }),
    isCrowded && label(BLOCK.crashesAt, text.crashed(crashes), { anchor: 'start', colour: COLOUR.warn }),
    block(BLOCK.at, colour, '', BLOCK.size),
    isFinal !== undefined && verdict(BLOCK.verdictAt, isFinal),
    journeys.map(({ start, end }) => line(start, end)),
    seats(SEATS.at, { colour, voters: seated.map(avatarOf), needed }, SEATS.size),
    note(SEATS.countAt, drawingText.votes(seated.length, needed)),
    progress < 1 && journeys.map(({ node, end }) => vote(end, avatarOf(node), colour)),
    nodes
  ]
}

/** Goes below the nameless nodes of `faultyVote`, if they are just enough for this many faults. */
export const justEnough = (faults: number): Marks => [
  threeGroupsAndOne([MIDDLE, ROW.groupsY], faults, ROW.width / (3 * faults + 1), `f = ${faults}`),
  label([MIDDLE, ROW.sumY], text.enough(faults), { isBold: true, size: 16, colour: COLOUR.accent })
]

const PANEL = {
  before: { centre: [0, 0] as Point, pitch: 56, size: 38 },
  after: { centre: [-89, 2] as Point, pitch: 19.5, size: 20 },
  seatsAt: [53, 2] as Point,
  seatSize: 14,
  seatPitch: 19,
  blockGap: 14,
  verdictAt: [132, 2] as Point
}

/** One run in a row panel, with its result once that is known. */
export function smallFaults(faults: Faults, result?: Voting): Marks {
  const { centre, pitch, size } = result ? PANEL.after : PANEL.before
  const needed = quorumOf(faults.length)
  return [
    faults.map((fault, node) =>
      portrait(placeInGrid(centre, { count: faults.length, pitch: [pitch, 0] }, node), memberOf(node, fault), size)
    ),
    result && [
      block(
        moved(PANEL.seatsAt, -PANEL.blockGap - (needed * PANEL.seatPitch) / 2, 0),
        result.colour,
        '',
        PANEL.seatSize
      ),
      seats(PANEL.seatsAt, { colour: result.colour, voters: result.voters.map(avatarOf), needed }, PANEL.seatSize),
      verdict(PANEL.verdictAt, result.isFinal === true)
    ]
  ]
}
