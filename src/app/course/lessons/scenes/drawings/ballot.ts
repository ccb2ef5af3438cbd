/** Draws the candidate blocks with their seats, and below them what each of four nodes says and votes for. */
import { pictureText } from '#app/i18n/course/pictures/agreement'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, CARD, forkTag, member, portrait, seats, tag, vote, seatPlace } from '#app/ui/drawing/figures'
import { arrow, between, box, group, label, MIDDLE, moved, note, path, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { firstNodes } from '#app/lab/scriptedFaults'
import { avatarOf, colourOf, memberOf, nameOf, quorumOf } from '../cast.ts'
import { tallyOf } from './seating.ts'
import { namedPortrait } from '#app/ui/drawing/things'

const text = pictureText.ballot

const NODES = firstNodes(4)
const QUORUM = quorumOf(NODES.length)

const VOTERS = { centre: [MIDDLE, 198], pitch: 83, speechBelow: 68, arrowAbove: 24, size: 38 } as const
/** A column's places count from its row of seats. */
const COLUMN = {
  centre: [MIDDLE, 110],
  pitch: 166,
  heading: [0, -94],
  block: [0, -62],
  blockSize: 34,
  verdict: [48, -62],
  count: [0, -31],
  seatSize: 28,
  arrowsEnd: [0, 24],
  arrowPitch: 14
} as const
const CAPTION_AT: Point = [MIDDLE, 155]
const SPEECH = { size: [79, 40], tail: 'M-6-19.5l6-8 6 8', lineHeight: 15, secondLine: [0, 8], blockSize: 16 } as const

const placeOf = (node: number): Point =>
  placeInGrid(VOTERS.centre, { count: NODES.length, pitch: [VOTERS.pitch, 0] }, node)
const speechPlace = (node: number): Point => moved(placeOf(node), 0, VOTERS.speechBelow)

export interface Ballot {
  /** The best-ranked block comes first, and is drawn on the right. */
  candidates: readonly { proposer: number; voters: readonly number[] }[]
  /** Up to two short lines. */
  says: (node: number) => readonly string[] | undefined
  /** Whether the best-ranked block is final at this time. */
  ending?: { isFinal: boolean; at: number }
  /** A new rule, which takes the place of the votes' arrows. */
  rule?: string
  /** A node that breaks the rules. */
  cheat?: number
}

const speech = (at: Point, lines: readonly string[]): Marks =>
  group(at, [
    box([0, 0], SPEECH.size, CARD, 10),
    path(SPEECH.tail, CARD),
    lines.map((words, row) => label([0, SPEECH.lineHeight * (row - (lines.length - 1) / 2)], words, { size: 12 }))
  ])

function voteArrow(node: number, column: Point, progress: number): Marks {
  const start = moved(placeOf(node), 0, -VOTERS.arrowAbove)
  const ends = { count: NODES.length, pitch: [COLUMN.arrowPitch, 0] } as const
  return arrow(start, between(start, placeInGrid(moved(column, ...COLUMN.arrowsEnd), ends, node), progress))
}

/** @param progress how far the votes for the last candidate have travelled */
export function ballot({ candidates, says, ending, rule, cheat }: Ballot, progress = 1): Marks {
  const columns = candidates.map(({ proposer, voters }, rank) => {
    const at = placeInGrid(COLUMN.centre, { count: candidates.length, pitch: [-COLUMN.pitch, 0] }, rank)
    const travelled = rank === candidates.length - 1 ? progress : 1
    const seated = travelled === 1 ? voters : []
    return [
      ending === undefined && rule === undefined && voters.map(node => voteArrow(node, at, travelled)),
      group(at, [
        label(COLUMN.heading, text.ranked(nameOf(proposer), rank), { isBold: true }),
        block(COLUMN.block, colourOf(proposer), '', COLUMN.blockSize),
        note(COLUMN.count, drawingText.votes(seated.length, QUORUM)),
        seats([0, 0], tallyOf(colourOf(proposer), seated, QUORUM), COLUMN.seatSize),
        rank === 0 && ending?.isFinal && tag(COLUMN.verdict, drawingText.final, 'good')
      ])
    ]
  })
  const nodes = NODES.map(node => {
    const lines = says(node)
    const who = memberOf(node, node === cheat ? 'byzantine' : undefined)
    return [namedPortrait(placeOf(node), who, VOTERS.size), lines && speech(speechPlace(node), lines)]
  })
  return [
    columns,
    nodes,
    rule !== undefined && tag(CAPTION_AT, rule, 'good'),
    ending?.isFinal === false && tag(CAPTION_AT, text.stuck(ending.at), 'warn')
  ]
}

const PANEL = {
  block: [0, -92],
  seats: [0, -46],
  verdict: [0, -8],
  others: [0, 42],
  pitch: 42,
  speech: [0, 92]
} as const

/** The best block for a panel, with what the nodes that did not build it say. */
export function smallBallot(proposer: number, voters: readonly number[], othersSay: readonly string[]): Marks {
  const others = NODES.filter(node => node !== proposer)
  const grid = { count: others.length, pitch: [PANEL.pitch, 0] } as const
  return [
    block(PANEL.block, colourOf(proposer), '', COLUMN.blockSize),
    seats(PANEL.seats, tallyOf(colourOf(proposer), voters, QUORUM), COLUMN.seatSize),
    voters.length >= QUORUM ? tag(PANEL.verdict, drawingText.final, 'good') : tag(PANEL.verdict, text.never, 'warn'),
    others.map((node, i) => portrait(placeInGrid(PANEL.others, grid, i), memberOf(node), 34)),
    speech(PANEL.speech, othersSay)
  ]
}

/**
 * Nodes that add up votes for different blocks, and then finalise the block that they voted for themselves.
 * @param choiceOf returns the proposer of the block for which a node votes
 * @param counts for each of two nodes, the voters that it has counted
 */
export function mixedBallot(
  choiceOf: (node: number) => number,
  counts: readonly { counter: number; voters: readonly number[] }[]
): Marks {
  const colourChosenBy = (node: number): string => colourOf(choiceOf(node))
  const isFork = counts.every(({ voters }) => voters.length >= QUORUM)
  const columns = counts.map(({ counter, voters }, i) =>
    group(placeInGrid(COLUMN.centre, { count: counts.length, pitch: [COLUMN.pitch, 0] }, i), [
      label(COLUMN.heading, text.counts(nameOf(counter)), { isBold: true }),
      block(COLUMN.block, colourChosenBy(counter), '', COLUMN.blockSize),
      note(COLUMN.count, text.anyVotes(QUORUM)),
      seats([0, 0], tallyOf(colourChosenBy(counter), voters, QUORUM), COLUMN.seatSize),
      // Each vote is painted over in the colour of the block that it is really for.
      voters.map((node, seat) =>
        vote(seatPlace([0, 0], QUORUM, COLUMN.seatSize, seat), avatarOf(node), colourChosenBy(node), COLUMN.seatSize)
      ),
      voters.length >= QUORUM && tag(COLUMN.verdict, drawingText.final, isFork ? 'warn' : 'good')
    ])
  )
  const nodes = NODES.map(node => [
    member(placeOf(node), memberOf(node)),
    speech(speechPlace(node), [text.voteFor, '']),
    block(moved(speechPlace(node), ...SPEECH.secondLine), colourChosenBy(node), '', SPEECH.blockSize)
  ])
  return [columns, nodes, isFork && forkTag(CAPTION_AT, text.twoFinal)]
}
