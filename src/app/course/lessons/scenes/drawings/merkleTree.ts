/** Draws a Merkle tree, and the path from Alice's account to its root. */
import { hashOf } from '#shared/social/faces'
import type { MerkleCheck } from '#shared/api'
import { pictureText } from '#app/i18n/course/pictures/realSystems'
import { block, CARD, EMPTY, RIVAL_COLOURS, solid, tag } from '#app/ui/drawing/figures'
import type { Tone } from '#app/ui/drawing/figures'
import { arrow, box, COLOUR, group, label, line, MIDDLE, moved, note, placeInGrid } from '#app/ui/drawing/marks'
import type { Marks, Point, Size } from '#app/ui/drawing/marks'
import { firstNodes, MOTH } from '#app/lab/scriptedFaults'
import { memberOf, toggled } from '../cast.ts'
import type { Position } from '../story.ts'
import { coin, GREY, namedPortrait, person } from '#app/ui/drawing/things'

const text = pictureText.merkle

const FILLS = { computed: RIVAL_COLOURS[0], sent: RIVAL_COLOURS[1], wrong: '#ff9c94', other: GREY }
/** The levels above the accounts in a tree that is drawn whole, which has eight accounts. */
export const DRAWN_LEVELS = 3
const LEAVES = firstNodes(2 ** DRAWN_LEVELS)

const HASH_BOX: Size = [39, 19]
/** The small tree, measured from its leftmost leaf upwards. */
const TREE = { left: 4, leafPitch: 41.5, leavesY: 212, levelPitch: 50 }
/** The offsets of a phone's parts from its centre. */
const PHONE = { size: [58, 84] as Size, buttonY: 35, buttonReach: 8, titleY: -28, knowsY: -11, rootY: 10 }
const LEGEND = { pitch: 18, swatch: 11 }

const hashBox = (at: Point, hash: string, kind: keyof typeof FILLS): Marks => [
  box(at, HASH_BOX, solid(FILLS[kind]), 4),
  label(at, `#${hash.slice(0, 4)}`, { colour: COLOUR.ink, size: 11.5 })
]
const unknownHash = (at: Point): Marks => [box(at, HASH_BOX, CARD, 4), note(at, '#')]

/** Level 0 has the hashes of the accounts. */
const placeOf = (level: number, index: number): Point => [
  TREE.left + TREE.leafPitch * 2 ** level * (index + 0.5),
  TREE.leavesY - TREE.levelPitch * level
]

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
  box(at, PHONE.size, { ...CARD, stroke: COLOUR.text, width: 2.5 }, 10),
  line(moved(at, -PHONE.buttonReach, PHONE.buttonY), moved(at, PHONE.buttonReach, PHONE.buttonY), { width: 2.5 }),
  label(moved(at, 0, PHONE.titleY), text.phone, { isBold: true }),
  note(moved(at, 0, PHONE.knowsY), text.knows),
  root === undefined
    ? tag(moved(at, 0, PHONE.rootY), text.root, 'muted')
    : hashBox(moved(at, 0, PHONE.rootY), root, 'other')
]

const legend = (at: Point, kinds: readonly ('sent' | 'computed' | 'wrong')[]): Marks =>
  kinds.map((kind, row) => [
    block(moved(at, 0, LEGEND.pitch * row), FILLS[kind], '', LEGEND.swatch),
    note(moved(at, LEGEND.swatch, LEGEND.pitch * row), text[kind], { anchor: 'start' })
  ])

const LEDGER = { treeAt: [0, -16] as Point, stub: 20, phoneAt: [306, 48] as Point, captionAt: [10, 280] as Point }
const ACCOUNTS = { centre: [MIDDLE, 246] as Point, width: 332, mostDrawn: 24, tagOffset: 24 }

/** Shows only the top of the tree, because its height would answer the question. */
export function ledgerAndPhone(accounts: number): Marks {
  const top = (level: number, index: number): Marks =>
    level === DRAWN_LEVELS ? tag(placeOf(level, index), text.root, 'muted') : unknownHash(placeOf(level, index))
  const shown = firstNodes(Math.min(accounts, ACCOUNTS.mostDrawn))
  const placeOfAccount = (i: number): Point =>
    placeInGrid(ACCOUNTS.centre, { count: shown.length, pitch: [ACCOUNTS.width / shown.length, 0] }, i)
  const alice = Math.floor(0.66 * shown.length)
  return [
    group(
      LEDGER.treeAt,
      wholeTree(top, () => false)
    ),
    LEAVES.map(leaf => line(placeOf(0, leaf), moved(placeOf(0, leaf), 0, LEDGER.stub), EMPTY)),
    shown.map(i => person(placeOfAccount(i), i === alice ? FILLS.computed : GREY, 0.42)),
    label(LEDGER.captionAt, text.onServer(accounts), { anchor: 'start', isBold: true }),
    tag(moved(placeOfAccount(alice), 0, ACCOUNTS.tagOffset), text.balance('?'), 'muted'),
    phone(LEDGER.phoneAt)
  ]
}

const LIE = {
  title: [MIDDLE, 24],
  server: [66, 130],
  from: [104, 130],
  to: [238, 130],
  claim: [MIDDLE, 110],
  phone: [274, 130],
  holds: [66, 196],
  lacks: [274, 196],
  truth: [66, 220],
  verdict: [MIDDLE, 266]
} satisfies Record<string, Point>
/** The server is drawn larger than a node. */
const SERVER_SIZE = 56

/** A server claims a false balance, and sends nothing that the phone could check. */
export const bareClaim = (accounts: number, balance: number, claimed: number): Marks => [
  label(LIE.title, text.noProof, { isBold: true, size: 15 }),
  namedPortrait(LIE.server, { ...memberOf(MOTH, 'byzantine'), name: text.server }, SERVER_SIZE),
  note(LIE.holds, text.holds(accounts)),
  tag(LIE.truth, text.balance(balance), 'muted'),
  arrow(LIE.from, LIE.to, { stroke: COLOUR.cheat, width: 2.5 }),
  tag(LIE.claim, text.balance(claimed), 'cheat'),
  phone(LIE.phone),
  note(LIE.lacks, text.noRoom),
  tag(LIE.verdict, text.cannotTell, 'warn')
]

const CORNER = { legendAt: [14, 16] as Point, personOffset: 32, tagOffset: 64 }
const TO_ROOT = { from: [MIDDLE, 52] as Point, to: [210, 20] as Point, noteAt: [216, 16] as Point }

/** A forged balance gives another first hash than the true one. */
const toneOfClaim = ([first]: MerkleCheck['steps']): Tone => (first?.computed === first?.genuine ? 'muted' : 'cheat')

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
    legend(CORNER.legendAt, ['sent', 'computed']),
    isPart && [arrow(TO_ROOT.from, TO_ROOT.to, EMPTY), note(TO_ROOT.noteAt, text.toRoot, { anchor: 'start' })],
    wholeTree(drawHash, isInput),
    LEAVES.map(leaf =>
      person(moved(placeOf(0, leaf), 0, CORNER.personOffset), leaf === alice ? FILLS.computed : GREY, 0.7)
    ),
    tag(moved(placeOf(0, alice), 0, CORNER.tagOffset), text.balance(claimedBalance), toneOfClaim(steps))
  ]
}

/** The offsets are those of a sibling's line, hash and note from the path. */
const PATH = { x: 186, bottom: 282, height: 258, lineOffset: -50, hashOffset: -64, noteOffset: -90 }
const BESIDE_PATH = {
  count: [142, 24],
  balance: [256, 282],
  legend: [226, 190],
  phone: [300, 50],
  result: [208, 26],
  root: [278, 58],
  comparison: [240, 41],
  verdict: [288, 112]
} satisfies Record<string, Point>

/** The whole path. Each hash that the server sends stands for all the accounts below it. */
export function wholePath({ claimedBalance, steps }: MerkleCheck, reached: number, isChecked: boolean): Marks {
  const levels = steps.length - 1
  const onPath = (level: number): Point => [PATH.x, PATH.bottom - (PATH.height * level) / levels]
  const rungs = steps
    .slice(0, reached + 1)
    .map((step, level) => ({ ...step, at: onPath(level), below: onPath(level - 1) }))
  const { computed: result = '', genuine: root = '' } = steps.at(-1) ?? {}
  return [
    rungs.map(
      ({ sibling, at, below }) => sibling !== null && [line(below, at), line(moved(below, PATH.lineOffset, 0), at)]
    ),
    rungs.map(({ accounts, sibling, computed, genuine, at, below }) => [
      sibling !== null && [
        note(moved(below, PATH.noteOffset, 0), text.accounts(accounts / 2), { anchor: 'end' }),
        hashBox(moved(below, PATH.hashOffset, 0), sibling, 'sent')
      ],
      hashBox(at, computed, isChecked && computed !== genuine ? 'wrong' : 'computed')
    ]),
    label(BESIDE_PATH.count, text.hashesSent(reached), { isBold: true, anchor: 'end' }),
    tag(BESIDE_PATH.balance, text.balance(claimedBalance), isChecked && result === root ? 'good' : toneOfClaim(steps)),
    legend(BESIDE_PATH.legend, ['sent', isChecked && result !== root ? 'wrong' : 'computed']),
    phone(BESIDE_PATH.phone, root),
    isChecked && [
      line(BESIDE_PATH.result, BESIDE_PATH.root, { stroke: COLOUR.good, width: 2 }),
      tag(BESIDE_PATH.comparison, result === root ? '=' : '≠', 'good'),
      tag(BESIDE_PATH.verdict, result === root ? text.accepts : text.caught, 'good')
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

const FORGERY = { rootAt: [MIDDLE, 42] as Point, phoneAt: [306, 52] as Point, verdictAt: [232, 62] as Point }
/** A balance lies below its hash, with its coin above the middle and its number below. */
const BALANCE = { offset: 48, lineOffset: 12, size: [40, 60] as Size }

/** The learner changes balances, and every hash is computed again. */
export function forgeBalances(forged: readonly number[] = [], hasMoved = false): Position {
  const balances = TRUE_BALANCES.map((balance, leaf) => balance + (forged.includes(leaf) ? FORGED_AMOUNT : 0))
  const isChanged = (level: number, index: number): boolean =>
    hashAt(balances, level, index) !== hashAt(TRUE_BALANCES, level, index)
  const isRejected = isChanged(DRAWN_LEVELS, 0)
  const accountAt = (leaf: number): Point => moved(placeOf(0, leaf), 0, BALANCE.offset)
  return {
    marks: [
      wholeTree(
        (level, index) =>
          hashBox(placeOf(level, index), hashAt(balances, level, index), isChanged(level, index) ? 'wrong' : 'other'),
        isChanged
      ),
      note(FORGERY.rootAt, text.root),
      phone(FORGERY.phoneAt, hashAt(TRUE_BALANCES, DRAWN_LEVELS, 0)),
      tag(FORGERY.verdictAt, isRejected ? `≠ ${text.rejects}` : `= ${text.accepts}`, 'good'),
      isRejected && legend(CORNER.legendAt, ['wrong']),
      balances.map((balance, leaf) => [
        coin(moved(accountAt(leaf), 0, -BALANCE.lineOffset)),
        label(moved(accountAt(leaf), 0, BALANCE.lineOffset), String(balance), {
          isBold: true,
          colour: forged.includes(leaf) ? COLOUR.cheat : COLOUR.text
        })
      ])
    ],
    sentence: hasMoved ? text.outcome(isRejected) : text.task,
    moves: balances.map((balance, leaf) => ({
      label: text.change(leaf + 1, balance),
      at: accountAt(leaf),
      size: BALANCE.size,
      play: () => forgeBalances(toggled(forged, leaf), true)
    }))
  }
}
