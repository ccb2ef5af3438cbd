/** Draws the voters for two conflicting blocks as two outlines, whose overlap holds those who voted for both. */
import { pictureText } from '#app/i18n/course/pictures/safety'
import { sceneText } from '#app/i18n/course/screen'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, member, portrait, RIVAL_COLOURS, tag, tear, tinted } from '#app/ui/drawing/figures'
import type { Member } from '#app/ui/drawing/figures'
import { arrow, box, COLOUR, label, MIDDLE, moved, note, placeInGrid, WIDTH } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { WREN } from '#app/features/lab/scriptedFaults'
import { memberOf, nameOf, quorumOf } from '../cast'
import type { Position } from '../story'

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
const PANEL = {
  regionPitch: 66,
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
    [-4, -37],
    [4, 33]
  ],
  outlineSize: [126, 130],
  verdicts: [
    [0, -105],
    [0, 103]
  ]
} as const
const BUTTON = { below: 11, size: [68, 82], crowdedSize: [56, 82] } as const

function placeInRegion(region: number, count: number, index: number): Point {
  const centre = placeInGrid(REGIONS.centre, { count: 3, pitch: REGIONS.pitch }, region)
  return placeInGrid(centre, { count, columns: count > 2 ? 2 : 1, pitch: REGIONS.nodePitch }, index)
}

const members = (voters: Voters): Marks =>
  voters.regions.map((nodes, region) =>
    nodes.map((node, i) => member(placeInRegion(region, nodes.length, i), memberIn(voters, node), REGIONS.nodeSize))
  )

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
  const isFork = finals?.every(Boolean) === true
  return [
    outlines,
    members(voters),
    marksOverlap && tag(OVERLAP_AT, text.both, 'cheat'),
    isFork && label(CONCLUSION_AT, text.conflict, { colour: COLOUR.warn, isBold: true, size: 16 })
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
  return [outlines, portraits]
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
      honestInBoth.length > 0 && tag(CONCLUSION_AT, text.honestRefuses, 'warn')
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
