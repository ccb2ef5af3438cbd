/** Draws two branches of a mined chain, which the learner extends, and what each side's blocks have earned. */
import { pictureText } from '#app/i18n/course/pictures/longestChain'
import { block, cross, portrait, RIVAL_COLOURS, tag, tear } from '#app/ui/drawing/figures'
import { COLOUR, faded, label, MIDDLE, moved, path } from '#app/ui/drawing/marks'
import type { Marks, Point, Size } from '#app/ui/drawing/marks'
import { FERN, firstNodes, MOTH, OTTER, QUARTZ, WREN } from '#app/lab/scriptedFaults'
import { colourOf, memberOf } from '../cast.ts'
import type { Move, Position } from '../story.ts'
import { coin, GREY } from '#app/ui/drawing/things'

const text = pictureText.mining

const BRANCHES = [0, 1] as const
type Branch = (typeof BRANCHES)[number]
type Lengths = readonly [number, number]

const SHARED_AT: Point = [22, 130]
/** A branch has room for `fullSize` blocks. Beyond that, all blocks shrink. */
const BLOCKS = { firstX: 64, y: [84, 176], pitch: 41, size: 28, fullSize: 6, crossOffset: 12 } as const
/** The tag of a branch lies beside the miners, if they are drawn. */
const TAGS = { x: 104, besideMinersX: 240, y: [44, 216] } as const
const MINE_BUTTON: Size = [44, 44]

const scaleOf = (lengths: Lengths): number => (BLOCKS.fullSize - 1) / (Math.max(BLOCKS.fullSize, ...lengths) - 1)
const placeOf = (lengths: Lengths, branch: Branch, index: number): Point => [
  BLOCKS.firstX + BLOCKS.pitch * scaleOf(lengths) * index,
  BLOCKS.y[branch]
]
const afterTip = (lengths: Lengths, branch: Branch): Point =>
  moved(placeOf(lengths, branch, lengths[branch] - 1), BLOCKS.pitch, 0)
const extended = ([a, b]: Lengths, branch: Branch): Lengths => (branch === 0 ? [a + 1, b] : [a, b + 1])

function longerOf([a, b]: Lengths): Branch | null {
  if (a === b) return null
  return a > b ? 0 : 1
}

/** @param winner the branch that everyone follows, if there is one */
function branches(lengths: Lengths, winner: Branch | null, names = ''): Marks {
  const scale = scaleOf(lengths)
  const crossOffset = BLOCKS.crossOffset * scale
  const rows = BRANCHES.map(branch => {
    const places = firstNodes(lengths[branch]).map(index => placeOf(lengths, branch, index))
    const isStale = winner !== null && winner !== branch
    const tagAt: Point = [names === '' ? TAGS.besideMinersX : TAGS.x, TAGS.y[branch]]
    return [
      path(`M${[SHARED_AT, ...places].join('L')}`, {
        stroke: winner === branch ? COLOUR.good : COLOUR.edge,
        width: winner === branch ? 4 : 1.5
      }),
      places.map((at, i) => [
        block(at, isStale ? GREY : RIVAL_COLOURS[branch], i === 0 ? names.charAt(branch) : '', BLOCKS.size * scale),
        isStale && cross(moved(at, crossOffset, crossOffset), scale)
      ]),
      label(afterTip(lengths, branch), '+', { size: 26, colour: COLOUR.accent }),
      winner !== null && tag(tagAt, isStale ? text.shorter : text.longest, isStale ? 'muted' : 'good')
    ]
  })
  return [rows, block(SHARED_AT, GREY, '', BLOCKS.size)]
}

const miningMoves = (
  lengths: Lengths,
  describe: (branch: Branch) => string,
  play: (next: Lengths) => Position
): Move[] =>
  BRANCHES.map(branch => ({
    label: describe(branch),
    at: afterTip(lengths, branch),
    size: MINE_BUTTON,
    play: () => play(extended(lengths, branch))
  }))

const BUTTON = { at: [MIDDLE, 272], size: [130, 40] } as const
const buttonLabel = (words: string): Marks => label(BUTTON.at, words, { colour: COLOUR.accent, isBold: true, size: 15 })

/** @param followed the branch that the miners were on before the latest block */
export function mineOnFork(lengths: Lengths = [2, 1], followed: Branch | null = null): Position {
  const longer = longerOf(lengths)
  const undone = followed !== null && longer !== followed ? lengths[followed] : 0
  return {
    marks: [branches(lengths, longer, 'AB'), buttonLabel(text.again)],
    sentence:
      followed === null ? text.forkTask : text.forkOutcome(longer === null ? null : 'AB'.charAt(longer), undone),
    moves: [
      ...miningMoves(
        lengths,
        branch => text.extend('AB'.charAt(branch)),
        next => mineOnFork(next, longer ?? followed)
      ),
      { ...BUTTON, label: text.again, play: () => mineOnFork() }
    ]
  }
}

const MINERS = [
  [MOTH, FERN],
  [OTTER, WREN, QUARTZ]
] as const
const MINER_ROWS = { y: [36, 224], size: 32 } as const
const TEAR = { from: [56, SHARED_AT[1]], to: [332, SHARED_AT[1]] } as const

const minersOf = (side: Branch): Marks =>
  MINERS[side].map((node, i) =>
    portrait([BLOCKS.firstX + BLOCKS.pitch * i, MINER_ROWS.y[side]], memberOf(node), MINER_ROWS.size)
  )

export function mineInPartition(lengths: Lengths = [1, 2], isSplit = true, hasMoved = false): Position {
  const winner = isSplit ? null : longerOf(lengths)
  const loser = winner === 0 ? 1 : 0
  const action = isSplit ? text.reconnect : text.again
  const whileSplit = hasMoved ? text.splitGrowing(...lengths) : text.splitTask
  const afterwards =
    winner === null ? text.forkOutcome(null, 0) : text.splitOutcome(MINERS[loser].length, lengths[loser])
  return {
    marks: [
      BRANCHES.map(minersOf),
      isSplit && tear(TEAR.from, TEAR.to),
      branches(lengths, winner),
      buttonLabel(action)
    ],
    sentence: isSplit ? whileSplit : afterwards,
    moves: [
      ...miningMoves(
        lengths,
        branch => text.mineOn(MINERS[branch].length),
        next => mineInPartition(next, isSplit, true)
      ),
      { ...BUTTON, label: action, play: () => (isSplit ? mineInPartition(lengths, false) : mineInPartition()) }
    ]
  }
}

/** Each side has a heading beside its portrait, and its blocks below. */
const SIDE = { firstY: 40, pitch: 136, portraitX: 30, textX: 58, nameY: -9, countY: 10 }
const EARNED = { firstX: 26, firstY: 46, columns: 10, pitchX: 32, pitchY: 34, lostOpacity: 0.35 }

/** @param kept for the attacker and then the honest miners, whether each of their blocks has stayed on the chain */
export const earnings = (kept: readonly (readonly boolean[])[]): Marks =>
  kept.map((blocks, side) => {
    const y = SIDE.firstY + SIDE.pitch * side
    const isAttacker = side === 0
    const name = isAttacker ? text.attacker : text.honest
    const count = text.found(blocks.length, blocks.filter(Boolean).length)
    return [
      portrait([SIDE.portraitX, y], memberOf(side, isAttacker ? 'byzantine' : undefined)),
      label([SIDE.textX, y + SIDE.nameY], name, { anchor: 'start', isBold: true, size: 15 }),
      label([SIDE.textX, y + SIDE.countY], count, { anchor: 'start' }),
      blocks.map((isKept, i) => {
        const row = Math.floor(i / EARNED.columns)
        const at: Point = [
          EARNED.firstX + EARNED.pitchX * (i % EARNED.columns),
          y + EARNED.firstY + EARNED.pitchY * row
        ]
        const mined = block(at, colourOf(side), '', BLOCKS.size)
        return isKept ? [mined, coin(at)] : [faded(EARNED.lostOpacity, mined), cross(at)]
      })
    ]
  })
