/** Draws a Merkle tree, and the path from Alice's account to its root. */
import { hashOf } from '#bridge/social/faces'
import type { MerkleCheck } from '#bridge/api'
import { pictureText } from '#app/i18n/course/pictures/realSystems'
import { block, CARD, EMPTY, RIVAL_COLOURS, solid, tag } from '#app/ui/drawing/figures'
import { arrow, box, COLOUR, group, label, line, MIDDLE, moved, note, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { firstNodes } from '#app/features/lab/scriptedFaults'
import { toggled } from '../cast'
import type { Position } from '../story'
import { coin, GREY, person } from './things'

const text = pictureText.merkle

const FILLS = { computed: RIVAL_COLOURS[0], sent: RIVAL_COLOURS[1], wrong: '#ff9c94', other: GREY }
/** The levels above the accounts in a tree that is drawn whole, which has eight accounts. */
export const DRAWN_LEVELS = 3
const LEAVES = firstNodes(2 ** DRAWN_LEVELS)

const hashBox = (at: Point, hash: string, kind: keyof typeof FILLS): Marks => [
  box(at, [39, 19], solid(FILLS[kind]), 4),
  label(at, `#${hash.slice(0, 4)}`, { colour: COLOUR.ink, size: 11.5 })
]
const unknownHash = (at: Point): Marks => [box(at, [39, 19], CARD, 4), note(at, '#')]

/** Level 0 has the hashes of the accounts. */
const placeOf = (level: number, index: number): Point => [4 + 41.5 * 2 ** level * (index + 0.5), 212 - 50 * level]

function wholeTree(
  drawHash: (level: number, index: number) => Marks,
  isOnPath: (level: number, index: number) => boolean
): Marks {
  const hashes = firstNodes(DRAWN_LEVELS + 1).flatMap(level =>
    firstNodes(LEAVES.length >> level).map(index => ({ level, index }))
  )
  const edges = hashes.map(({ level, index }) => {
    const paint = isOnPath(level, index) ? { stroke: COLOUR.text, width: 2.5 } : { width: 1 }
    return level < DRAWN_LEVELS && line(placeOf(level, index), placeOf(level + 1, index >> 1), paint)
  })
  return [edges, hashes.map(({ level, index }) => drawHash(level, index))]
}

const phone = (at: Point, root?: string): Marks => [
  box(at, [58, 84], { ...CARD, stroke: COLOUR.text, width: 2.5 }, 10),
  line(moved(at, -8, 35), moved(at, 8, 35), { width: 2.5 }),
  label(moved(at, 0, -28), text.phone, { isBold: true }),
  note(moved(at, 0, -11), text.knows),
  root === undefined ? tag(moved(at, 0, 10), text.root, 'muted') : hashBox(moved(at, 0, 10), root, 'other')
]

const legend = (at: Point): Marks =>
  (['sent', 'computed'] as const).map((kind, row) => [
    block(moved(at, 0, 18 * row), FILLS[kind], '', 11),
    note(moved(at, 11, 18 * row), text[kind], { anchor: 'start' })
  ])

/** Shows only the top of the tree, because its height would answer the question. */
export function ledgerAndPhone(accounts: number): Marks {
  const top = (level: number, index: number): Marks =>
    level === DRAWN_LEVELS ? tag(placeOf(level, index), text.root, 'muted') : unknownHash(placeOf(level, index))
  const shown = firstNodes(Math.min(accounts, 24))
  const placeOfAccount = (i: number): Point =>
    placeInGrid([MIDDLE, 246], { count: shown.length, pitch: [332 / shown.length, 0] }, i)
  const alice = Math.floor(0.66 * shown.length)
  return [
    group(
      [0, -16],
      wholeTree(top, () => false)
    ),
    LEAVES.map(leaf => line(placeOf(0, leaf), moved(placeOf(0, leaf), 0, 20), EMPTY)),
    shown.map(i => person(placeOfAccount(i), i === alice ? FILLS.computed : GREY, 0.42)),
    label([10, 280], text.onServer(accounts), { anchor: 'start', isBold: true }),
    tag(moved(placeOfAccount(alice), 0, 24), text.balance('?'), 'warn'),
    phone([306, 48])
  ]
}

/**
 * The eight accounts around Alice's.
 * @param reached the highest level whose hash the phone has computed
 */
export function aliceCorner({ account, claimedBalance, steps }: MerkleCheck, reached: number): Marks {
  const alice = account % LEAVES.length
  const isInput = (level: number, index: number): boolean => level < reached && index >> 1 === alice >> (level + 1)
  const drawHash = (level: number, index: number): Marks => {
    const at = placeOf(level, index)
    if (level <= reached && index === alice >> level) return hashBox(at, steps[level]?.computed ?? '', 'computed')
    return isInput(level, index) ? hashBox(at, steps[level + 1]?.sibling ?? '', 'sent') : unknownHash(at)
  }
  const isPart = steps.length > DRAWN_LEVELS + 1
  return [
    legend([14, 16]),
    isPart && [arrow([MIDDLE, 52], [210, 20], EMPTY), note([216, 16], text.toRoot, { anchor: 'start' })],
    wholeTree(drawHash, isInput),
    LEAVES.map(leaf => person(moved(placeOf(0, leaf), 0, 32), leaf === alice ? FILLS.computed : GREY, 0.7)),
    tag(moved(placeOf(0, alice), 0, 64), text.balance(claimedBalance), 'warn')
  ]
}

/** The whole path. Each hash that the server sends stands for all the accounts below it. */
export function wholePath({ claimedBalance, steps }: MerkleCheck, reached: number, isChecked: boolean): Marks {
  const levels = steps.length - 1
  const onPath = (level: number): Point => [186, 282 - (258 * level) / levels]
  const rungs = steps
    .slice(0, reached + 1)
    .map((step, level) => ({ ...step, at: onPath(level), below: onPath(level - 1) }))
  const { computed: result = '', genuine: root = '' } = steps.at(-1) ?? {}
  const tone = result === root ? 'good' : 'warn'
  return [
    rungs.map(({ sibling, at, below }) => sibling !== null && [line(below, at), line(moved(below, -50, 0), at)]),
    rungs.map(({ accounts, sibling, computed, genuine, at, below }) => [
      sibling !== null && [
        note(moved(below, -90, 0), text.accounts(accounts / 2), { anchor: 'end' }),
        hashBox(moved(below, -64, 0), sibling, 'sent')
      ],
      hashBox(at, computed, isChecked && computed !== genuine ? 'wrong' : 'computed')
    ]),
    label([142, 24], text.hashesSent(reached), { isBold: true, anchor: 'end' }),
    tag([256, 282], text.balance(claimedBalance), isChecked ? tone : 'warn'),
    legend([226, 190]),
    phone([300, 50], root),
    isChecked && [
      line([208, 26], [278, 58], { stroke: COLOUR[tone], width: 2 }),
      tag([240, 41], result === root ? '=' : '≠', tone),
      tag([296, 112], result === root ? text.accepts : text.rejects, tone)
    ]
  ]
}

const TRUE_BALANCES = [12, 40, 7, 63, 18, 25, 9, 31]
/** What the learner, as a lying server, adds to a balance. */
const FORGED_AMOUNT = 100

/** The learner can build only 256 trees and sees a few digits of each hash, so a quick hash stands in for SHA-256. */
function hashAt(balances: readonly number[], level: number, index: number): string {
  const child = (side: number): string => hashAt(balances, level - 1, 2 * index + side)
  const content = level === 0 ? `${balances[index]} coins in account ${index}` : child(0) + child(1)
  return hashOf(content).toString(16).padStart(8, '0')
}

/** The learner changes balances, and every hash is computed again. */
export function forgeBalances(forged: readonly number[] = [], hasMoved = false): Position {
  const balances = TRUE_BALANCES.map((balance, leaf) => balance + (forged.includes(leaf) ? FORGED_AMOUNT : 0))
  const isChanged = (level: number, index: number): boolean =>
    hashAt(balances, level, index) !== hashAt(TRUE_BALANCES, level, index)
  const isRejected = isChanged(DRAWN_LEVELS, 0)
  const accountAt = (leaf: number): Point => moved(placeOf(0, leaf), 0, 48)
  return {
    marks: [
      wholeTree(
        (level, index) =>
          hashBox(placeOf(level, index), hashAt(balances, level, index), isChanged(level, index) ? 'wrong' : 'other'),
        isChanged
      ),
      note([MIDDLE, 42], text.root),
      phone([306, 52], hashAt(TRUE_BALANCES, DRAWN_LEVELS, 0)),
      tag([232, 62], isRejected ? `≠ ${text.rejects}` : `= ${text.accepts}`, isRejected ? 'warn' : 'good'),
      balances.map((balance, leaf) => [
        coin(moved(accountAt(leaf), 0, -12)),
        label(moved(accountAt(leaf), 0, 12), String(balance), {
          isBold: true,
          colour: forged.includes(leaf) ? COLOUR.warn : COLOUR.text
        })
      ])
    ],
    sentence: hasMoved ? text.outcome(isRejected) : text.task,
    moves: balances.map((balance, leaf) => ({
      label: text.change(leaf + 1, balance),
      at: accountAt(leaf),
      size: [40, 60],
      play: () => forgeBalances(toggled(forged, leaf), true)
    }))
  }
}
