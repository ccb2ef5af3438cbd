/** Draws the voters for two conflicting blocks as two outlines, whose overlap holds those who voted for both. */
import { pictureText } from '#app/i18n/course/pictures/safety'
import { sceneText } from '#app/i18n/course/screen'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, EMPTY, member, portrait, RIVAL_COLOURS, tag, tear, tinted } from '#app/ui/drawing/figures'
import type { Member } from '#app/ui/drawing/figures'
import { arrow, box, COLOUR, disc, group, label, MIDDLE, moved, note, placeInGrid, WIDTH } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { WREN } from '#app/lab/scriptedFaults'
import { memberOf, nameOf, quorumOf } from '../cast.ts'
import type { Position } from '../story.ts'
import { forkOrNot } from './sides.ts'
import { namedPortrait } from '#app/ui/drawing/things'

const text = pictureText.quorums

export interface Voters {
  /** Those who vote only for A, for both blocks, and only for B. */
  regions: readonly [readonly number[], readonly number[], readonly number[]]
  byzantine: readonly number[]
  quorum: number
}

const OUTLINE_COLOURS = ['#3d8bee', '#e8801a'] as const
const SIDES = [0, 1] as const
type Side = (typeof SIDES)[number]

const votesFor = ({ regions }: Voters, side: Side): number => regions[1].length + regions[side === 0 ? 0 : 2].length
const memberIn = ({ byzantine }: Voters, node: number): Member =>
  memberOf(node, byzantine.includes(node) ? 'byzantine' : undefined)

const REGIONS = { centre: [MIDDLE, 142], pitch: [110, 0], nodePitch: [56, 84], nodeSize: 34 } as const
const SPLIT = {
  tears: [
    [
      [MIDDLE, 8],
      [MIDDLE, 62]
    ],
    [
      [MIDDLE, 242],
      [MIDDLE, 292]
    ]
  ],
  arrows: [
    [
      [112, 146],
      [86, 146]
    ],
    [
      [228, 146],
      [254, 146]
    ]
  ],
  blocks: [
    [60, 28],
    [280, 28]
  ]
} as const
/** An outline grows from the edge of the picture. Its heading's places count from its block. */
const OUTLINE = {
  margin: 4,
  startWidth: 110,
  growth: 114,
  height: 190,
  middles: [150, 154],
  blocks: [
    [24, 28],
    [200, 28]
  ],
  blockSize: 28,
  heading: [20, -8],
  count: [20, 9],
  verdicts: [
    [62, 274],
    [278, 274]
  ]
} as const
const OVERLAP_AT: Point = [MIDDLE, 246]
const CONCLUSION_AT: Point = [MIDDLE, 275]
/** The places of its caption's lines count from the seat. */
const VACANCY = { radius: 15, caption: [0, 32], linePitch: [0, 14] } as const
const PANEL = {
  regionPitch: 56,
  nodePitch: [44, 0],
  tears: [
    [
      [-76, 0],
      [-46, 0]
    ],
    [
      [46, 0],
      [76, 0]
    ]
  ],
  fault: [0, 28],
  outlines: [
    [-4, -29],
    [4, 26]
  ],
  outlineSize: [126, 114],
  verdicts: [
    [0, -88],
    [0, 86]
  ],
  afterVoting: [0, -20],
  share: [0, 93],
  conclusion: [0, 115]
} as const
const BUTTON = { below: 11, size: [68, 82], crowdedSize: [56, 82] } as const

function placeInRegion(region: number, count: number, index: number): Point {
  const centre = placeInGrid(REGIONS.centre, { count: 3, pitch: REGIONS.pitch }, region)
  return placeInGrid(centre, { count, columns: count > 2 ? 2 : 1, pitch: REGIONS.nodePitch }, index)
}

/** @param vacancies how many places the overlap leaves free below its nodes */
const members = (voters: Voters, vacancies = 0): Marks =>
  voters.regions.map((nodes, region) => {
    const places = nodes.length + (region === 1 ? vacancies : 0)
    // Neighbours have no room for the names of their faults.
    const draw = places > 2 ? namedPortrait : member
    return nodes.map((node, i) => draw(placeInRegion(region, places, i), memberIn(voters, node), REGIONS.nodeSize))
  })

/** The seat in the overlap that a second quorum needs, and that no honest node takes. */
function vacancy({ regions: [, both] }: Voters): Marks {
  const at = placeInRegion(1, both.length + 1, both.length)
  const lines = { count: text.vacancy.length, columns: 1, pitch: VACANCY.linePitch }
  return [
    disc(at, VACANCY.radius, { ...EMPTY, fill: COLOUR.card }),
    text.vacancy.map((words, i) =>
      label(placeInGrid(moved(at, ...VACANCY.caption), lines, i), words, { colour: COLOUR.good, isBold: true })
    )
  ]
}

/** The honest nodes are split, and the Byzantine ones reach both sides. */
export const splitAroundLiars = (voters: Voters): Marks => [
  SPLIT.tears.map(([from, to]) => tear(from, to)),
  SPLIT.arrows.map(([from, to]) => arrow(from, to, { stroke: COLOUR.cheat, width: 2 })),
  SIDES.map(side => block(SPLIT.blocks[side], RIVAL_COLOURS[side], 'AB'.charAt(side), OUTLINE.blockSize)),
  members(voters)
]

interface Stage {
  /** How far the outline of each block has grown, from 0 to 1. */
  grown: readonly [number, number]
  marksOverlap?: boolean
  /** Whether each block is final, once that is known. */
  finals?: readonly boolean[]
}

export function quorumOutlines(voters: Voters, { grown, marksOverlap = false, finals }: Stage): Marks {
  const outlines = SIDES.map(side => {
    if (grown[side] === 0) return false
    const votes = votesFor(voters, side)
    const isQuorum = votes >= voters.quorum
    const width = OUTLINE.startWidth + OUTLINE.growth * grown[side]
    const fromEdge = OUTLINE.margin + width / 2
    const centre: Point = [side === 0 ? fromEdge : WIDTH - fromEdge, OUTLINE.middles[side]]
    const blockAt = OUTLINE.blocks[side]
    const heading = isQuorum ? text.quorum : text.noQuorum
    return [
      box(centre, [width, OUTLINE.height], { ...tinted(OUTLINE_COLOURS[side]), width: 3, isDashed: !isQuorum }, 34),
      block(blockAt, RIVAL_COLOURS[side], 'AB'.charAt(side), OUTLINE.blockSize),
      label(moved(blockAt, ...OUTLINE.heading), heading, { isBold: true, anchor: 'start', size: 14 }),
      note(moved(blockAt, ...OUTLINE.count), drawingText.votes(votes, voters.quorum), { anchor: 'start' }),
      finals !== undefined && verdict(OUTLINE.verdicts[side], side, finals)
    ]
  })
  const isSafe = finals?.includes(false) === true
  return [
    outlines,
    members(voters, Number(isSafe)),
    isSafe && [vacancy(voters), tag(OVERLAP_AT, text.mustShare, 'good')],
    !isSafe && marksOverlap && tag(OVERLAP_AT, text.both, 'cheat'),
    finals && forkOrNot(CONCLUSION_AT, !isSafe)
  ]
}

function verdict(at: Point, side: Side, finals: readonly boolean[]): Marks {
  const name = 'AB'.charAt(side)
  if (finals[side] !== true) return tag(at, text.notFinal(name), 'muted')
  return tag(at, text.final(name), finals.every(Boolean) ? 'warn' : 'good')
}

/** The same for a panel, from top to bottom. Without `finals`, nobody has voted yet. */
export function smallQuorums(voters: Voters, finals?: readonly boolean[]): Marks {
  const portraits = voters.regions.map((nodes, region) => {
    const centre: Point = [0, PANEL.regionPitch * (region - 1)]
    const grid = { count: nodes.length, pitch: PANEL.nodePitch }
    return nodes.map((node, i) => portrait(placeInGrid(centre, grid, i), memberIn(voters, node), REGIONS.nodeSize))
  })
  if (finals === undefined)
    return [
      PANEL.tears.map(([from, to]) => tear(from, to)),
      portraits,
      note(PANEL.fault, drawingText.faults.byzantine, { colour: COLOUR.cheat })
    ]
  const outlines = SIDES.map(side => {
    const paint = { ...tinted(OUTLINE_COLOURS[side]), width: 3, isDashed: votesFor(voters, side) < voters.quorum }
    return [box(PANEL.outlines[side], PANEL.outlineSize, paint, 24), verdict(PANEL.verdicts[side], side, finals)]
  })
  const isFork = finals.every(Boolean)
  return [
    group(PANEL.afterVoting, [outlines, portraits]),
    label(PANEL.share, text.share(isFork), { colour: isFork ? COLOUR.cheat : COLOUR.good, isBold: true }),
    forkOrNot(PANEL.conclusion, isFork)
  ]
}

/**
 * The learner tries to give both blocks a quorum of four nodes, of which only Wren may vote twice.
 * @param regionOf the region of each node
 */
export function pickQuorums(regionOf: readonly number[] = [0, 0, 2, 2], hasMoved = false): Position {
  const nodes = [...regionOf.keys()]
  const nodesIn = (region: number): number[] => nodes.filter(node => regionOf[node] === region)
  const voters: Voters = {
    regions: [nodesIn(0), nodesIn(1), nodesIn(2)],
    byzantine: [WREN],
    quorum: quorumOf(nodes.length)
  }
  const honestInBoth = nodesIn(1).filter(node => node !== WREN)
  const lacking = SIDES.filter(side => votesFor(voters, side) < voters.quorum).map(side => 'AB'.charAt(side))
  const outcome = lacking.length > 0 ? text.lacking(lacking) : text.refused(sceneText.list(honestInBoth.map(nameOf)))
  return {
    marks: [
      quorumOutlines(voters, { grown: [1, 1] }),
      honestInBoth.length > 0 && tag(CONCLUSION_AT, text.honestRefuses, 'good')
    ],
    sentence: hasMoved ? outcome : text.task,
    moves: regionOf.map((region, node) => ({
      label: text.move(nameOf(node), region),
      at: moved(placeInRegion(region, nodesIn(region).length, nodesIn(region).indexOf(node)), 0, BUTTON.below),
      size: nodesIn(region).length > 2 ? BUTTON.crowdedSize : BUTTON.size,
      play: () => pickQuorums(regionOf.with(node, (region + 1) % voters.regions.length), true)
    }))
  }
}
