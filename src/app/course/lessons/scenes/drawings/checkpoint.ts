/** Draws the two sides of a room whose server is cut off, and the checkpoint with which it may remove the others. */
import { pictureText } from '#app/i18n/course/pictures/realSystems'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, forkTag, member, RIVAL_COLOURS, seats, solid, tag, tear } from '#app/ui/drawing/figures'
import {
  arrow,
  box,
  COLOUR,
  face,
  faded,
  group,
  label,
  line,
  MIDDLE,
  moved,
  note,
  placeInGrid
} from '#app/ui/drawing/marks'
import type { Marks, Point, Size } from '#app/ui/drawing/marks'
import { FERN, firstNodes, MOTH } from '#app/lab/scriptedFaults'
import { avatarOf, memberOf, quorumOf } from '../cast.ts'
import { GREY } from '#app/ui/drawing/things'

const text = pictureText.recovery

const NODES = firstNodes(7)
const QUORUM = quorumOf(NODES.length)
const SERVER_SIDE: readonly number[] = [MOTH, FERN]
const OTHER_SIDE = NODES.filter(node => !SERVER_SIDE.includes(node))

/** The middle of each side. */
const X = { two: 83, five: 258 }
const MEMBERS = { size: 34, twoY: 30, twoPitch: [62, 0] as Size, fiveY: 64, fivePitch: [52, 68] as Size, columns: 3 }
const SERVER_NOTE_AT: Point = [52, 71]
const TEAR = { from: [MIDDLE, 8] as Point, to: [MIDDLE, 204] as Point }
const BRANCH = { seatsY: 184, seatSize: 20, blockY: 226, blockSize: 32, verdictOffset: 49 }
const SHARED = { at: [MIDDLE, 280] as Point, size: 28, noteAt: [190, 286] as Point }
const FORK_AT: Point = [MIDDLE, 236]
const SHEET = { at: [X.two, 122] as Point, size: [152, 72] as Size, titleY: -22, subtitleY: -5, facesY: 18 }
const FACES = { pitch: [20, 0] as Size, size: 18, strikeFrom: -28, strikeTo: 70 }

export interface Recovery {
  /** The voters for A on the side of five, and for B on the server's. */
  five?: readonly number[]
  two?: readonly number[]
  /** The server's checkpoint, or the rule that forbids it. */
  sheet?: 'checkpoint' | 'rule'
  ending?: 'fork' | 'waits'
}

/** Lists the validators around the origin. The checkpoint strikes the five off the list, and the rule keeps them. */
function validatorSheet(kind: 'checkpoint' | 'rule'): Marks {
  const isCheckpoint = kind === 'checkpoint'
  const [title, subtitle] = text.sheets[kind]
  const paper = solid(COLOUR.paper)
  return [
    box([0, 0], SHEET.size, isCheckpoint ? paper : { ...paper, stroke: COLOUR.good, width: 3 }, 3),
    label([0, SHEET.titleY], title, { colour: COLOUR.ink, isBold: true }),
    note([0, SHEET.subtitleY], subtitle, { colour: COLOUR.ink }),
    NODES.map(node => {
      const place = placeInGrid([0, SHEET.facesY], { count: NODES.length, pitch: FACES.pitch }, node)
      const isRemoved = isCheckpoint && OTHER_SIDE.includes(node)
      return faded(isRemoved ? 0.4 : 1, face(place, avatarOf(node), FACES.size))
    }),
    isCheckpoint &&
      line([FACES.strikeFrom, SHEET.facesY], [FACES.strikeTo, SHEET.facesY], { stroke: COLOUR.ink, width: 2.5 })
  ]
}

function sides(isSplit: boolean): Marks {
  const { size, twoY, twoPitch, fiveY, fivePitch, columns } = MEMBERS
  return [
    isSplit && tear(TEAR.from, TEAR.to),
    SERVER_SIDE.map((node, i) =>
      member(placeInGrid([X.two, twoY], { count: SERVER_SIDE.length, pitch: twoPitch }, i), memberOf(node), size)
    ),
    note(SERVER_NOTE_AT, text.server, { isBold: true }),
    OTHER_SIDE.map((node, i) => {
      const at = placeInGrid([X.five, fiveY], { count: OTHER_SIDE.length, columns, pitch: fivePitch }, i)
      return member(at, memberOf(node), size)
    })
  ]
}

const rivalBlock = (at: Point, version: 0 | 1, parent: Point): Marks => [
  line(parent, at, { width: 2 }),
  block(at, RIVAL_COLOURS[version], 'AB'.charAt(version), BRANCH.blockSize)
]

export function recovery({ five, two, sheet, ending }: Recovery): Marks {
  const { seatsY, seatSize, blockY, verdictOffset } = BRANCH
  const branch = (x: number, version: 0 | 1, voters: readonly number[], needed: number): Marks => [
    seats([x, seatsY], { colour: RIVAL_COLOURS[version], voters: voters.map(avatarOf), needed }, seatSize),
    rivalBlock([x, blockY], version, SHARED.at)
  ]
  const verdictOfTwo: Point = [X.two - verdictOffset, blockY]
  return [
    sides(true),
    sheet && group(SHEET.at, validatorSheet(sheet)),
    five && [
      branch(X.five, 0, five, QUORUM),
      tag([X.five + verdictOffset, blockY], drawingText.final, ending === 'fork' ? 'warn' : 'good')
    ],
    two && branch(X.two, 1, two, sheet === 'checkpoint' ? two.length : QUORUM),
    block(SHARED.at, GREY, '', SHARED.size),
    note(SHARED.noteAt, text.shared, { anchor: 'start' }),
    ending === 'waits' && [tag(verdictOfTwo, drawingText.waits, 'muted'), tag(FORK_AT, text.noFork, 'good')],
    ending === 'fork' && [tag(verdictOfTwo, drawingText.final, 'warn'), forkTag(FORK_AT)]
  ]
}

const SMALL = { sheetAt: [0, -72] as Point, sheetScale: 0.98, x: 42, verdictY: -10, blockY: 22 }
const SMALL_PARENT = { at: [0, 66] as Point, endingAt: [0, 100] as Point }

/** The end of one run in a column panel. */
export function smallRecovery(isFork: boolean): Marks {
  const { sheetAt, sheetScale, x, verdictY, blockY } = SMALL
  const tone = isFork ? 'warn' : 'good'
  return [
    group(sheetAt, validatorSheet(isFork ? 'checkpoint' : 'rule'), { scale: sheetScale }),
    faded(isFork ? 1 : 0.4, rivalBlock([-x, blockY], 1, SMALL_PARENT.at)),
    rivalBlock([x, blockY], 0, SMALL_PARENT.at),
    block(SMALL_PARENT.at, GREY),
    tag([-x, verdictY], isFork ? drawingText.final : drawingText.waits, isFork ? 'warn' : 'muted'),
    tag([x, verdictY], drawingText.final, tone),
    isFork ? forkTag(SMALL_PARENT.endingAt) : tag(SMALL_PARENT.endingAt, text.noFork, 'good')
  ]
}

/** Each side's row of blocks, with its caption. */
const CHAIN = { y: 236, pitch: 23, size: 20, width: 138, captionOffset: 30 }
const HANDOVER = { from: [200, 190] as Point, to: [136, 190] as Point, noteAt: [MIDDLE, 174] as Point }

/** The two sides, each with the heights of the blocks that it has finalised. The first `shared` are from before the split. */
export function finalChains(
  heights: Record<keyof typeof X, readonly number[]>,
  shared: number,
  isSplit: boolean
): Marks {
  const chains = (['two', 'five'] as const).map(side => {
    const placeOf = (i: number): Point => [X[side] - CHAIN.width / 2 + CHAIN.size / 2 + i * CHAIN.pitch, CHAIN.y]
    return [
      line(placeOf(0), placeOf(heights[side].length - 1), { width: 2 }),
      heights[side].map((height, i) =>
        block(placeOf(i), i < shared ? GREY : RIVAL_COLOURS[0], String(height), CHAIN.size)
      ),
      tag(moved([X[side], CHAIN.y], 0, CHAIN.captionOffset), text.finalBlocks(heights[side].length), 'good')
    ]
  })
  return [
    sides(isSplit),
    chains,
    !isSplit && [
      arrow(HANDOVER.from, HANDOVER.to, { stroke: COLOUR.good, width: 2.5 }),
      note(HANDOVER.noteAt, text.missed, { colour: COLOUR.good, isBold: true })
    ]
  ]
}
