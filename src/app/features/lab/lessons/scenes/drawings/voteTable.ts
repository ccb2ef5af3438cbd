/** Draws a row for each block, with seats for its first votes and, if there is a second phase, for its commit votes. */
import { pictureText } from '#app/i18n/course/pictures/safety'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, cross, member, seats, stopwatch, tag, tick } from '#app/ui/drawing/figures'
import type { Tone } from '#app/ui/drawing/figures'
import {
  box,
  COLOUR,
  disc,
  faded,
  group,
  label,
  line,
  MIDDLE,
  moved,
  note,
  path,
  placeInGrid
} from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { firstNodes } from '#app/features/lab/scriptedFaults'
import { memberOf, quorumOf } from '../cast'
import type { BlockLook } from '../story'
import { seatPlace, tallyOf } from './seating'
import { GREY } from './things'

const text = pictureText.voteTable

const NODES = firstNodes(4)
const QUORUM = quorumOf(NODES.length)

const VOTERS = { centre: [MIDDLE - 6, 26], pitch: [80, 0], size: 34, ring: 22, padlock: [33, 2] } as const
const HEADINGS = { votes: [88, 88], commits: [212, 88] } as const
/** A row's places count from its left end. */
const ROW = {
  first: [0, 118],
  pitch: 40,
  block: [21, 0],
  votes: [88, 0],
  commits: [212, 0],
  verdict: { onePhase: [176, 0], twoPhases: [303, 0] }
} as const
const SEAT = { size: 24, ring: 15, padlock: [8, 7], padlockScale: 0.62 } as const
const TIMEOUT = { watch: [278, 166], caption: [278, 206] } as const
const CHAIN = { first: [MIDDLE - 60, 208], pitch: 60, rivalBelow: 38, tick: [22, -14] } as const
const CAPTION_AT: Point = [MIDDLE, 282]

export interface Row extends BlockLook {
  voters: readonly number[]
  /** The senders of commit votes. A protocol with one phase has none, and no seats for them. */
  committers?: readonly number[]
  isFinal?: boolean
}

export interface VoteTable {
  rows: readonly Row[]
  /** The nodes that are marked as having voted for two blocks. */
  twice?: readonly number[]
  crashed?: readonly number[]
  hasTimedOut?: boolean
  /** The blocks that lead to the first row's block, which ends the list, and the rival of the earliest. */
  chain?: { blocks: readonly (BlockLook | undefined)[]; rival: BlockLook }
  caption?: readonly [words: string, tone: Tone]
}

const PADLOCK = { shackle: 'M-4.5-2v-4a4.5 4.5 0 0 1 9 0v4', body: [0, 3.5], size: [17, 13], keyhole: 2 } as const

/** A commit vote is a promise, and is drawn with a padlock. */
function padlock(at: Point, scale = 1): Marks {
  const marks = [
    path(PADLOCK.shackle, { stroke: COLOUR.text, width: 2.6 }),
    box(PADLOCK.body, PADLOCK.size, { fill: COLOUR.text, stroke: COLOUR.card, width: 1 }, 3),
    disc(PADLOCK.body, PADLOCK.keyhole, { fill: COLOUR.card })
  ]
  return group(at, marks, { scale })
}

const ring = (at: Point, radius: number): Marks => disc(at, radius, { stroke: COLOUR.warn, width: 2 })

const firstVotes = (at: Point, { colour, voters }: Row, twice: readonly number[]): Marks => [
  seats(at, tallyOf(colour, voters, QUORUM), SEAT.size),
  voters
    .slice(0, QUORUM)
    .map((node, seat) => twice.includes(node) && ring(seatPlace(at, QUORUM, SEAT.size, seat), SEAT.ring))
]

const commitVotes = (at: Point, colour: string, committers: readonly number[]): Marks => [
  seats(at, tallyOf(colour, committers, QUORUM), SEAT.size),
  committers
    .slice(0, QUORUM)
    .map((_, seat) => padlock(moved(seatPlace(at, QUORUM, SEAT.size, seat), ...SEAT.padlock), SEAT.padlockScale))
]

function verdict(at: Point, { isFinal }: Row, rows: readonly Row[]): Marks {
  if (isFinal === undefined) return false
  if (!isFinal) return tag(at, text.notFinal, 'muted')
  const isFork = rows.filter(row => row.isFinal).length > 1
  return tag(at, drawingText.final, isFork ? 'warn' : 'good')
}

/** With two phases, a node holds its commit vote until it casts it, or loses it by voting twice. */
function voter(node: number, { rows, twice = [], crashed = [] }: VoteTable): Marks {
  const at = placeInGrid(VOTERS.centre, { count: NODES.length, pitch: VOTERS.pitch }, node)
  const padlockAt = moved(at, ...VOTERS.padlock)
  const holdsCommit = rows.every(({ committers }) => committers?.includes(node) === false)
  return [
    twice.includes(node) && ring(at, VOTERS.ring),
    member(at, memberOf(node, crashed.includes(node) ? 'crashed' : undefined), VOTERS.size),
    holdsCommit &&
      (twice.includes(node) ? [faded(0.35, padlock(padlockAt)), cross(padlockAt, 1.7)] : padlock(padlockAt))
  ]
}

function chainOf({ blocks, rival }: NonNullable<VoteTable['chain']>, isFinal: boolean): Marks {
  const placeOf = (index: number): Point => moved(CHAIN.first, CHAIN.pitch * index, 0)
  const rivalAt = moved(CHAIN.first, 0, CHAIN.rivalBelow)
  return [
    line(CHAIN.first, placeOf(blocks.length - 1), { stroke: isFinal ? COLOUR.good : COLOUR.edge, width: 3 }),
    blocks.map((look, index) => [
      block(placeOf(index), look?.colour ?? GREY, look?.name),
      isFinal && tick(moved(placeOf(index), ...CHAIN.tick))
    ]),
    faded(isFinal ? 0.45 : 1, block(rivalAt, rival.colour, rival.name)),
    isFinal && note(moved(rivalAt, CHAIN.tick[0], 0), text.dropped, { anchor: 'start' })
  ]
}

export function voteTable(table: VoteTable): Marks {
  const { rows, twice = [], hasTimedOut, chain, caption } = table
  const hasTwoPhases = rows.some(({ committers }) => committers !== undefined)
  return [
    NODES.map(node => voter(node, table)),
    label(HEADINGS.votes, hasTwoPhases ? text.firstPhase : text.onlyPhase, { isBold: true }),
    hasTwoPhases && label(HEADINGS.commits, text.secondPhase, { isBold: true }),
    rows.map((row, index) =>
      group(moved(ROW.first, 0, ROW.pitch * index), [
        block(ROW.block, row.colour, row.name),
        firstVotes(ROW.votes, row, twice),
        row.committers && commitVotes(ROW.commits, row.colour, row.committers),
        verdict(ROW.verdict[hasTwoPhases ? 'twoPhases' : 'onePhase'], row, rows)
      ])
    ),
    hasTimedOut && [stopwatch(TIMEOUT.watch, 1), note(TIMEOUT.caption, text.voteAgain)],
    chain && chainOf(chain, rows[0]?.isFinal === true),
    caption && tag(CAPTION_AT, ...caption)
  ]
}

/** In a panel, the places of a block's rows count from the centre of its half. */
const PANEL = {
  pitch: [0, 122],
  block: [-58, -36],
  votes: [6, -36],
  padlock: [-58, 4],
  commits: [6, 4],
  verdict: { onePhase: [6, 0], twoPhases: [6, 38] }
} as const

/** Two rival blocks, for a panel. */
export const smallVoteTable = ({ rows, twice = [] }: VoteTable): Marks =>
  rows.map((row, index) =>
    group(placeInGrid([0, 0], { count: rows.length, columns: 1, pitch: PANEL.pitch }, index), [
      block(PANEL.block, row.colour, row.name),
      firstVotes(PANEL.votes, row, twice),
      row.committers && [padlock(PANEL.padlock), commitVotes(PANEL.commits, row.colour, row.committers)],
      verdict(PANEL.verdict[row.committers ? 'twoPhases' : 'onePhase'], row, rows)
    ])
  )
