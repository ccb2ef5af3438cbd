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

function placeInRegion(region: number, count: number, index: number): Point {
  return placeInGrid([60 + 110 * region, 142], { count, columns: count > 2 ? 2 : 1, pitch: [56, 84] }, index)
}

const members = (voters: Voters): Marks =>
  voters.regions.map((nodes, region) =>
    nodes.map((node, i) => member(placeInRegion(region, nodes.length, i), memberIn(voters, node), 34))
  )

/** The honest nodes are split, and the Byzantine ones reach both sides. */
export const splitAroundLiars = (voters: Voters): Marks => [
  tear([MIDDLE, 8], [MIDDLE, 62]),
  tear([MIDDLE, 242], [MIDDLE, 292]),
  arrow([134, 146], [92, 146], { stroke: COLOUR.warn, width: 2 }),
  arrow([206, 146], [248, 146], { stroke: COLOUR.warn, width: 2 }),
  block([60, 28], RIVAL_COLOURS[0], 'A', 28),
  block([280, 28], RIVAL_COLOURS[1], 'B', 28),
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
    const width = 110 + 114 * grown[side]
    const centre: Point = side === 0 ? [4 + width / 2, 150] : [WIDTH - 4 - width / 2, 154]
    const x = 82 + 176 * side
    return [
      box(centre, [width, 190], { ...tinted(OUTLINE_COLOURS[side]), width: 3, isDashed: !isQuorum }, 34),
      block([x - 58, 28], RIVAL_COLOURS[side], 'AB'.charAt(side), 28),
      label([x - 38, 20], isQuorum ? text.quorum : text.noQuorum, { isBold: true, anchor: 'start', size: 14 }),
      note([x - 38, 37], drawingText.votes(votes, voters.quorum), { anchor: 'start' }),
      finals !== undefined && verdict([62 + 216 * side, 274], side, finals)
    ]
  })
  const isFork = finals?.every(Boolean) === true
  return [
    outlines,
    members(voters),
    marksOverlap && tag([MIDDLE, 246], text.both, 'warn'),
    isFork && label([MIDDLE, 276], text.conflict, { colour: COLOUR.warn, isBold: true, size: 16 })
  ]
}

function verdict(at: Point, side: Side, finals: readonly boolean[]): Marks {
  const name = 'AB'.charAt(side)
  if (finals[side] !== true) return tag(at, text.notFinal(name), 'muted')
  return tag(at, text.final(name), finals.every(Boolean) ? 'warn' : 'good')
}

/** The same for a panel, from top to bottom. Without `finals`, nobody has voted yet. */
export function smallQuorums(voters: Voters, finals?: readonly boolean[]): Marks {
  const portraits = voters.regions.map((nodes, region) =>
    nodes.map((node, i) =>
      portrait(
        placeInGrid([0, 66 * (region - 1)], { count: nodes.length, pitch: [44, 0] }, i),
        memberIn(voters, node),
        34
      )
    )
  )
  if (finals === undefined)
    return [
      tear([-76, 0], [-46, 0]),
      tear([46, 0], [76, 0]),
      portraits,
      note([0, 28], drawingText.faults.byzantine, { colour: COLOUR.warn })
    ]
  const outlines = SIDES.map(side => [
    box(
      [8 * side - 4, 70 * side - 37],
      [126, 130],
      { ...tinted(OUTLINE_COLOURS[side]), width: 3, isDashed: votesFor(voters, side) < voters.quorum },
      24
    ),
    verdict([0, 208 * side - 105], side, finals)
  ])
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
      honestInBoth.length > 0 && tag([MIDDLE, 274], text.honestRefuses, 'warn')
    ],
    sentence: hasMoved ? outcome : text.task,
    moves: regionOf.map((region, node) => ({
      label: text.move(nameOf(node), region),
      at: moved(placeInRegion(region, nodesIn(region).length, nodesIn(region).indexOf(node)), 0, 11),
      size: [nodesIn(region).length > 2 ? 56 : 68, 82],
      play: () => pickQuorums(regionOf.with(node, (region + 1) % voters.regions.length), true)
    }))
  }
}
