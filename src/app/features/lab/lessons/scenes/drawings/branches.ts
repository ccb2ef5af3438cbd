/** Draws two branches of a mined chain, which the learner extends, and what each side's blocks have earned. */
import { pictureText } from '#app/i18n/course/pictures/longestChain'
import { block, cross, portrait, RIVAL_COLOURS, tag, tear } from '#app/ui/drawing/figures'
import { COLOUR, faded, label, MIDDLE, moved, path } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { FERN, firstNodes, MOTH, OTTER, QUARTZ, WREN } from '#app/features/lab/scriptedFaults'
import { colourOf, memberOf } from '../cast'
import type { Move, Position } from '../story'
import { coin, GREY } from './things'

const text = pictureText.mining

/** The blocks that fit on a branch. */
const MAX_BLOCKS = 6
const BRANCHES = [0, 1] as const
type Branch = (typeof BRANCHES)[number]
type Lengths = readonly [number, number]

const SHARED_AT: Point = [22, 130]
const placeOf = (branch: Branch, index: number): Point => [64 + 41 * index, 84 + 92 * branch]
const extended = ([a, b]: Lengths, branch: Branch): Lengths => (branch === 0 ? [a + 1, b] : [a, b + 1])

function longerOf([a, b]: Lengths): Branch | null {
  if (a === b) return null
  return a > b ? 0 : 1
}

/** @param winner the branch that everyone follows, if there is one */
function branches(lengths: Lengths, winner: Branch | null, names = ''): Marks {
  const rows = BRANCHES.map(branch => {
    const places = firstNodes(lengths[branch]).map(index => placeOf(branch, index))
    const isStale = winner !== null && winner !== branch
    const next = placeOf(branch, lengths[branch])
    return [
      path(`M${[SHARED_AT, ...places].join('L')}`, {
        stroke: winner === branch ? COLOUR.good : COLOUR.edge,
        width: winner === branch ? 4 : 1.5
      }),
      places.map((at, i) => [
        block(at, isStale ? GREY : RIVAL_COLOURS[branch], i === 0 ? names.charAt(branch) : '', 28),
        isStale && cross(moved(at, 12, 12))
      ]),
      lengths[branch] < MAX_BLOCKS ? label(next, '+', { size: 26, colour: COLOUR.accent }) : label(next, text.full),
      winner !== null &&
        tag(
          [names === '' ? 240 : 104, 44 + 172 * branch],
          isStale ? text.shorter : text.longest,
          isStale ? 'muted' : 'good'
        )
    ]
  })
  return [rows, block(SHARED_AT, GREY, '', 28)]
}

/** A full branch keeps its button, so that the keyboard's focus is not lost, and the button changes nothing. */
const miningMoves = (
  lengths: Lengths,
  describe: (branch: Branch) => string,
  play: (next: Lengths) => Position
): Move[] =>
  BRANCHES.map(branch => ({
    label: describe(branch),
    at: placeOf(branch, lengths[branch]),
    size: [44, 44],
    play: () => play(lengths[branch] < MAX_BLOCKS ? extended(lengths, branch) : lengths)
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

export function mineInPartition(lengths: Lengths = [1, 2], isSplit = true, hasMoved = false): Position {
  const winner = isSplit ? null : longerOf(lengths)
  const loser = winner === 0 ? 1 : 0
  const action = isSplit ? text.reconnect : text.again
  const whileSplit = hasMoved ? text.splitGrowing(...lengths) : text.splitTask
  const afterwards =
    winner === null ? text.forkOutcome(null, 0) : text.splitOutcome(MINERS[loser].length, lengths[loser])
  return {
    marks: [
      MINERS.map((nodes, side) => nodes.map((node, i) => portrait([64 + 41 * i, 36 + 188 * side], memberOf(node), 32))),
      isSplit && tear([56, 130], [332, 130]),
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

/** @param kept for the attacker and then the honest miners, whether each of their blocks has stayed on the chain */
export const earnings = (kept: readonly (readonly boolean[])[]): Marks =>
  kept.map((blocks, side) => {
    const top = 34 + 138 * side
    return [
      portrait([30, top], memberOf(side)),
      label([58, top - 9], side === 0 ? text.attacker : text.honest, { anchor: 'start', isBold: true, size: 15 }),
      label([58, top + 10], text.found(blocks.length, blocks.filter(Boolean).length), { anchor: 'start' }),
      blocks.map((isKept, i) => {
        const at: Point = [26 + 32 * (i % 10), top + 46 + 34 * Math.floor(i / 10)]
        return [faded(isKept ? 1 : 0.35, block(at, colourOf(side), '', 28)), isKept ? coin(at) : cross(at)]
      })
    ]
  })
