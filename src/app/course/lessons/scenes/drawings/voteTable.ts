/** Draws a row for each block, with seats for its first votes and, if there is a second phase, for its commit votes. */
import { pictureText } from '#app/i18n/course/pictures/safety'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, forkTag, member, seats, stopwatch, tag, tick, seatPlace } from '#app/ui/drawing/figures'
import type { Tone } from '#app/ui/drawing/figures'
import {
  arrow,
  between,
  COLOUR,
  disc,
  faded,
  group,
  label,
  MIDDLE,
  moved,
  note,
  placeInGrid
} from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { firstNodes } from '#app/lab/scriptedFaults'
import { memberOf, quorumOf } from '../cast.ts'
import type { BlockLook } from '../story.ts'
import { tallyOf } from './seating.ts'
import { forkOrNot } from './sides.ts'

const text = pictureText.voteTable

const NODES = firstNodes(4)
const QUORUM = quorumOf(NODES.length)

const VOTERS = { centre: [MIDDLE - 6, 26], pitch: [80, 0], size: 34, remark: [0, 41] } as const
const HEADINGS = { votes: [86, 88], commits: [198, 88] } as const
/** A table with one phase is narrower, and so starts further to the right. */
const ONE_PHASE_ORIGIN: Point = [30, 0]
/** A row's places count from its left end. */
const ROW = {
  first: [0, 118],
  pitch: 40,
  block: [21, 0],
  votes: [86, 0],
  commits: [198, 0],
  verdict: { onePhase: [168, 0], twoPhases: [298, 0] }
} as const
const SEAT = { size: 24, ring: 15 } as const
const TIMEOUT = { watch: [282, 162], caption: [282, 200] } as const
const CHAIN = {
  parent: [86, 188],
  rival: [86, 232],
  later: [238, 188],
  /** The part of the way from the later block to its parent that the arrow covers. */
  arrow: [0.12, 0.88],
  link: [162, 176],
  laterCaption: [238, 212],
  fate: [-18, 0],
  tick: [22, -16]
} as const
const CAPTION_AT: Point = [MIDDLE, 282]

export interface Row extends BlockLook {
  voters: readonly number[]
  /** The senders of commit votes. A protocol with one phase has none, and no seats for them. */
  committers?: readonly number[]
  isFinal?: boolean
}

export interface VoteTable {
  rows: readonly Row[]
  crashed?: readonly number[]
  hasTimedOut?: boolean
  /** The first row's block is a later one, which builds on `parent` and not on `rival`. */
  chain?: { parent: BlockLook; rival: BlockLook }
  caption?: readonly [words: string, tone: Tone | 'fork']
}

const votesOf = (node: number, rows: readonly Row[]): number =>
  rows.filter(({ voters }) => voters.includes(node)).length

/** The nodes whose votes count towards two final blocks. */
export function inTwoQuorums(rows: readonly Row[]): number[] {
  const finals = rows.filter(({ isFinal }) => isFinal)
  return NODES.filter(node => votesOf(node, finals) > 1)
}

/** A vote is ringed if its voter counts towards both blocks of a fork. */
function firstVotes(at: Point, { colour, voters, isFinal }: Row, rows: readonly Row[]): Marks {
  const ringed = isFinal ? inTwoQuorums(rows) : []
  const ring = (seat: number): Marks =>
    disc(seatPlace(at, QUORUM, SEAT.size, seat), SEAT.ring, { stroke: COLOUR.warn, width: 2 })
  return [
    seats(at, tallyOf(colour, voters, QUORUM), SEAT.size),
    voters.slice(0, QUORUM).map((node, seat) => ringed.includes(node) && ring(seat))
  ]
}

const commitVotes = (at: Point, colour: string, committers: readonly number[]): Marks =>
  seats(at, tallyOf(colour, committers, QUORUM), SEAT.size)

function verdict(at: Point, { isFinal }: Row, rows: readonly Row[]): Marks {
  if (isFinal === undefined) return false
  if (!isFinal) return tag(at, text.notFinal, 'muted')
  const isFork = rows.filter(row => row.isFinal).length > 1
  return tag(at, drawingText.final, isFork ? 'warn' : 'good')
}

/** With two phases, it matters how often a node has voted: only one that has voted once may commit. */
function voter(node: number, { rows, crashed = [] }: VoteTable): Marks {
  const at = placeInGrid(VOTERS.centre, { count: NODES.length, pitch: VOTERS.pitch }, node)
  const isDown = crashed.includes(node)
  const votes = votesOf(node, rows)
  const isCounted = !isDown && votes > 0 && rows.some(({ committers }) => committers !== undefined)
  const [words, colour] = votes === 1 ? [text.votedOnce, COLOUR.good] : [text.votedTwice, COLOUR.warn]
  return [
    member(at, memberOf(node, isDown ? 'crashed' : undefined), VOTERS.size),
    isCounted && note(moved(at, ...VOTERS.remark), words, { colour })
  ]
}

function chainOf({ parent, rival }: NonNullable<VoteTable['chain']>, { colour, name, isFinal }: Row): Marks {
  const along = (fraction: number): Point => between(CHAIN.later, CHAIN.parent, fraction)
  return [
    block(CHAIN.parent, parent.colour, parent.name),
    faded(isFinal ? 0.45 : 1, block(CHAIN.rival, rival.colour, rival.name)),
    block(CHAIN.later, colour, name),
    note(CHAIN.laterCaption, text.later),
    arrow(along(CHAIN.arrow[0]), along(CHAIN.arrow[1]), { stroke: isFinal ? COLOUR.good : COLOUR.edge, width: 2 }),
    note(CHAIN.link, text.buildsOn),
    isFinal && [
      tick(moved(CHAIN.later, ...CHAIN.tick)),
      label(moved(CHAIN.parent, ...CHAIN.fate), text.finalToo, { anchor: 'end', colour: COLOUR.good, isBold: true }),
      note(moved(CHAIN.rival, ...CHAIN.fate), text.dropped, { anchor: 'end' })
    ]
  ]
}

const captionOf = ([words, tone]: NonNullable<VoteTable['caption']>): Marks =>
  tone === 'fork' ? forkTag(CAPTION_AT, words) : tag(CAPTION_AT, words, tone)

export function voteTable(table: VoteTable): Marks {
  const { rows, hasTimedOut, chain, caption } = table
  const hasTwoPhases = rows.some(({ committers }) => committers !== undefined)
  const columns = [
    label(HEADINGS.votes, hasTwoPhases ? text.firstPhase : text.onlyPhase, { isBold: true }),
    hasTwoPhases && label(HEADINGS.commits, text.secondPhase, { isBold: true }),
    rows.map((row, index) =>
      group(moved(ROW.first, 0, ROW.pitch * index), [
        block(ROW.block, row.colour, row.name),
        firstVotes(ROW.votes, row, rows),
        row.committers && commitVotes(ROW.commits, row.colour, row.committers),
        verdict(ROW.verdict[hasTwoPhases ? 'twoPhases' : 'onePhase'], row, rows)
      ])
    )
  ]
  return [
    NODES.map(node => voter(node, table)),
    group(hasTwoPhases ? [0, 0] : ONE_PHASE_ORIGIN, columns),
    hasTimedOut && [stopwatch(TIMEOUT.watch, 1), note(TIMEOUT.caption, text.voteAgain)],
    chain && rows[0] && chainOf(chain, rows[0]),
    caption && captionOf(caption)
  ]
}

/** In a panel, the places of a block's rows count from the centre of its half. */
const PANEL = {
  pitch: [0, 114],
  block: [-58, -42],
  votes: [14, -42],
  commitsLabel: [-56, -3],
  commits: [14, -3],
  verdict: { onePhase: [14, -8], twoPhases: [14, 29] },
  conclusion: [14, 115]
} as const

/** Two rival blocks, for a panel. */
export const smallVoteTable = (rows: readonly Row[]): Marks => [
  rows.map((row, index) =>
    group(placeInGrid([0, 0], { count: rows.length, columns: 1, pitch: PANEL.pitch }, index), [
      block(PANEL.block, row.colour, row.name),
      firstVotes(PANEL.votes, row, rows),
      row.committers && [
        note(PANEL.commitsLabel, text.commit, { size: 11 }),
        commitVotes(PANEL.commits, row.colour, row.committers)
      ],
      verdict(PANEL.verdict[row.committers ? 'twoPhases' : 'onePhase'], row, rows)
    ])
  ),
  forkOrNot(PANEL.conclusion, inTwoQuorums(rows).length > 0)
]
