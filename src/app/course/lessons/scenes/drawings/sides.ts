/** Draws the two sides of a partition, each with the votes that it has for a block of its own. */
import { pictureText } from '#app/i18n/course/pictures/safety'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, forkTag, member, portrait, RIVAL_COLOURS, seats, tag, tear } from '#app/ui/drawing/figures'
import { group, label, MIDDLE, moved, note, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { FERN, firstNodes, MOTH } from '#app/lab/scriptedFaults'
import { memberOf, nameOf, quorumOf, toggled } from '../cast.ts'
import type { BlockLook, Position } from '../story.ts'
import { tallyOf } from './seating.ts'

const text = pictureText.sides

const NODES = firstNodes(5)
const QUORUM = quorumOf(NODES.length)

/** One side's block, and the nodes there that vote for it. */
export interface SideVote extends BlockLook {
  voters: readonly number[]
}

/** Places that count from the centre of one side's tally. */
const TALLY = { block: [0, -39], seats: [0, -7], count: [0, 21], verdict: [0, 41] } as const
/** In a panel, one side lies above the other. */
const PANEL = { tearFrom: [-74, 0], tearTo: [74, 0], fork: [46, 0], sidePitch: [0, 128], nodePitch: [52, 48] } as const

const sidesOf = (left: readonly number[]): number[][] =>
  [true, false].map(isLeft => NODES.filter(node => left.includes(node) === isLeft))
const placeInPanel = (side: number): Point =>
  placeInGrid([0, 0], { count: 2, columns: 1, pitch: PANEL.sidePitch }, side)

export const forkOrNot = (at: Point, isFork: boolean): Marks => (isFork ? forkTag(at) : tag(at, text.noFork, 'good'))

function tally(at: Point, { colour, name, voters }: SideVote, needed: number, isFork = false): Marks {
  return group(at, [
    block(TALLY.block, colour, name, 22),
    seats(TALLY.seats, tallyOf(colour, voters, needed)),
    note(TALLY.count, drawingText.votes(voters.length, needed)),
    voters.length >= needed
      ? tag(TALLY.verdict, drawingText.final, isFork ? 'warn' : 'good')
      : tag(TALLY.verdict, drawingText.waits, 'muted')
  ])
}

/** A partition in a panel, before anyone has voted. */
export const smallSplit = (left: readonly number[]): Marks => [
  tear(PANEL.tearFrom, PANEL.tearTo),
  sidesOf(left).map((nodes, side) => {
    const grid = { count: nodes.length, columns: 2, pitch: PANEL.nodePitch }
    return nodes.map((node, i) => portrait(placeInGrid(placeInPanel(side), grid, i), memberOf(node)))
  })
]

/** The votes on both sides of a partition, in a panel. */
export function smallSides(sides: readonly SideVote[], needed: number): Marks {
  const isFork = sides.every(({ voters }) => voters.length >= needed)
  return [
    tear(PANEL.tearFrom, PANEL.tearTo),
    forkOrNot(PANEL.fork, isFork),
    sides.map((side, i) => tally(placeInPanel(i), side, needed, isFork))
  ]
}

const RING = { centre: [MIDDLE, 174], below: [MIDDLE, 316] } as const

/** Names the rule below a ring of nodes. */
export const ruleBelowRing = (rule: string): Marks => tag(RING.below, rule, 'muted')
export const forkInRing = forkTag(RING.centre)
export const reconnectedInRing = tag(RING.centre, text.reconnected, 'good')

/** Two sides stand next to each other, with the argument below them. */
const ARGUMENT = {
  tearFrom: [MIDDLE, 8],
  tearTo: [MIDDLE, 170],
  tallies: [MIDDLE, 114],
  sidePitch: [172, 0],
  nodesAbove: 82,
  nodePitch: [38, 0],
  nodeSize: 32,
  danger: [MIDDLE, 202],
  count: [MIDDLE, 238],
  protection: [MIDDLE, 274]
} as const

/** Shows why the two sides can never both finalise a block. */
export const whyNoFork = (sides: readonly SideVote[]): Marks => [
  tear(ARGUMENT.tearFrom, ARGUMENT.tearTo),
  sides.map((side, index) => {
    const at = placeInGrid(ARGUMENT.tallies, { count: sides.length, pitch: ARGUMENT.sidePitch }, index)
    const row = moved(at, 0, -ARGUMENT.nodesAbove)
    const grid = { count: side.voters.length, pitch: ARGUMENT.nodePitch }
    return [
      side.voters.map((node, i) => portrait(placeInGrid(row, grid, i), memberOf(node), ARGUMENT.nodeSize)),
      tally(at, side, QUORUM)
    ]
  }),
  forkTag(ARGUMENT.danger, text.danger),
  label(ARGUMENT.count, text.tooFew(QUORUM, NODES.length), { isBold: true, size: 14 }),
  tag(ARGUMENT.protection, text.protection, 'good')
]

const BOARD = {
  tearFrom: [MIDDLE, 8],
  tearTo: [MIDDLE, 292],
  tallies: { left: [84, 60], right: [256, 60] },
  nodes: { left: [84, 204], right: [256, 204] },
  nodePitch: [50, 78],
  buttonBelow: 8,
  buttonSize: [48, 66]
} as const

/** The learner moves nodes across the split. */
export function moveAcross(left: readonly number[] = [MOTH, FERN], hasMoved = false): Position {
  const right = NODES.filter(node => !left.includes(node))
  const grid = { count: NODES.length, columns: 3, pitch: BOARD.nodePitch }
  const placeOf = (node: number): Point => placeInGrid(BOARD.nodes[left.includes(node) ? 'left' : 'right'], grid, node)
  return {
    marks: [
      tear(BOARD.tearFrom, BOARD.tearTo),
      tally(BOARD.tallies.left, { colour: RIVAL_COLOURS[0], voters: left }, QUORUM),
      tally(BOARD.tallies.right, { colour: RIVAL_COLOURS[1], voters: right }, QUORUM),
      NODES.map(node => member(placeOf(node), memberOf(node), 34))
    ],
    sentence: hasMoved ? text.outcome(Math.max(left.length, right.length), QUORUM, NODES.length) : text.task,
    moves: NODES.map(node => ({
      label: text.move(nameOf(node), left.includes(node)),
      at: moved(placeOf(node), 0, BOARD.buttonBelow),
      size: BOARD.buttonSize,
      play: () => moveAcross(toggled(left, node), true)
    }))
  }
}
