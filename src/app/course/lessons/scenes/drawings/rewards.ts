/** Draws a block that pays its proposer far too much, beside a usual one, and the nodes that check and vote. */
import { pictureText } from '#app/i18n/course/pictures/agreement'
import { drawingText } from '#app/i18n/ui/drawings'
import { block, CARD, cross, member, portrait, seats, tag, tear, tinted, vote } from '#app/ui/drawing/figures'
import {
  arrow,
  between,
  box,
  COLOUR,
  face,
  faded,
  group,
  label,
  MIDDLE,
  moved,
  placeInGrid
} from '#app/ui/drawing/marks'
import type { Marks, Paint, Point } from '#app/ui/drawing/marks'
import { FERN, firstNodes, MOTH, WREN } from '#app/lab/scriptedFaults'
import { avatarOf, colourOf, memberOf, nameOf, quorumOf } from '../cast.ts'
import { tallyOf } from './seating.ts'
import { coin, GREY, magnifier } from '#app/ui/drawing/things'

const text = pictureText.rewards

/** How many times the usual reward the greedy block pays. */
const INFLATION = 1000
const NODES = firstNodes(4)
const QUORUM = quorumOf(NODES.length)

const USUAL_AT: Point = [88, 76]
const GREEDY_AT: Point = [252, 76]
/** Places that count from the centre of a block's card. */
const BLOCK_CARD = {
  size: [150, 124],
  verdict: [0, -63],
  swatch: [-54, -40],
  heading: [12, -40],
  pays: [0, 48],
  seats: [0, 86],
  arrowsEnd: [0, 108],
  arrowPitch: 12
} as const
const VOTERS = {
  centre: [MIDDLE, 248],
  pitch: 80,
  size: 38,
  arrowAbove: 24,
  name: [0, 29],
  magnifier: [22, -6]
} as const
const RULE_AT: Point = [66, 196]
const LOOT = { at: [318, 252], scale: 0.36, caption: [282, 204] } as const
const HEAP = { rows: [7, 6, 5, 4, 3, 2], bottom: 24, rise: 8, pitch: 15 }

const placeOf = (node: number): Point =>
  placeInGrid(VOTERS.centre, { count: NODES.length, pitch: [VOTERS.pitch, 0] }, node)

const heap = (at: Point): Marks =>
  HEAP.rows.map((count, row) => {
    const centre = moved(at, 0, HEAP.bottom - HEAP.rise * row)
    return firstNodes(count).map(i => coin(placeInGrid(centre, { count, pitch: [HEAP.pitch, 0] }, i)))
  })

/** Without a proposer, the card stands for any usual block. */
function card(at: Point, proposer: number | undefined, paint: Paint, voters: readonly number[]): Marks {
  const colour = proposer === undefined ? GREY : colourOf(proposer)
  const heading = proposer === undefined ? text.usual : text.of(nameOf(proposer))
  return group(at, [
    box([0, 0], BLOCK_CARD.size, paint, 12),
    block(BLOCK_CARD.swatch, colour, '', 20),
    label(BLOCK_CARD.heading, heading, { isBold: true, size: 14 }),
    proposer === WREN ? heap([0, 0]) : coin([0, 0]),
    label(BLOCK_CARD.pays, text.pays(proposer === WREN ? INFLATION : 1)),
    seats(BLOCK_CARD.seats, tallyOf(colour, voters, QUORUM))
  ])
}

function voteArrow(node: number, cardAt: Point, progress = 1): Marks {
  const start = moved(placeOf(node), 0, -VOTERS.arrowAbove)
  const ends = { count: NODES.length, pitch: [BLOCK_CARD.arrowPitch, 0] } as const
  return arrow(start, between(start, placeInGrid(moved(cardAt, ...BLOCK_CARD.arrowsEnd), ends, node), progress))
}

/** An honest node either examines what it gets, or shuts its eyes. */
const examiner = (at: Point, node: number, checks: boolean | undefined): Marks => [
  face(at, avatarOf(node), VOTERS.size, checks === false ? 'closed' : 'open'),
  checks === true && magnifier(moved(at, ...VOTERS.magnifier))
]

export interface RewardVote {
  /** Whether the nodes check a block, once the story has said so. */
  checks?: boolean
  /** The voters for each block. */
  greedy?: readonly number[]
  usual?: readonly number[]
  /** The proposer of the usual block, if it matters. */
  proposer?: number
  /** Whether the voting is over. The greedy block wins unless the nodes check it. */
  isFinal?: boolean
}

export function rewardVote({ checks, greedy = [], usual = [], proposer, isFinal }: RewardVote, progress = 1): Marks {
  const usualWins = isFinal === true && checks === true
  const greedyWins = isFinal === true && checks === false
  const greedyVerdictAt = moved(GREEDY_AT, ...BLOCK_CARD.verdict)
  return [
    !isFinal && [
      usual.map(node => voteArrow(node, USUAL_AT)),
      greedy.map(node => voteArrow(node, GREEDY_AT, progress))
    ],
    card(USUAL_AT, proposer, usualWins ? tinted(COLOUR.good) : CARD, usual),
    card(GREEDY_AT, WREN, greedyWins ? tinted(COLOUR.cheat) : CARD, progress < 1 ? [] : greedy),
    NODES.map(node => [
      node === WREN ? portrait(placeOf(node), memberOf(node, 'byzantine')) : examiner(placeOf(node), node, checks),
      label(moved(placeOf(node), ...VOTERS.name), nameOf(node), { isBold: true })
    ]),
    checks === false && tag(RULE_AT, text.unchecked, 'warn'),
    checks === true && (usual.length === 0 || usualWins) && tag(RULE_AT, text.checked, 'good'),
    checks === true && [cross(GREEDY_AT, 5, 'cheat'), tag(greedyVerdictAt, text.invalid, 'cheat')],
    usualWins && tag(moved(USUAL_AT, ...BLOCK_CARD.verdict), drawingText.final, 'good'),
    greedyWins && [
      tag(greedyVerdictAt, text.invalidButFinal, 'cheat'),
      group(LOOT.at, heap([0, 0]), { scale: LOOT.scale }),
      tag(LOOT.caption, text.keeps(nameOf(WREN)), 'cheat')
    ]
  ]
}

const PANEL = {
  card: [0, -42],
  scale: 0.92,
  verdict: [0, -100],
  examiners: [-3, 92],
  examinerScale: 0.8,
  pitch: 60
} as const

/** The fate of the greedy block, for a panel. */
export function smallRewardVote(checks: boolean, voters: readonly number[]): Marks {
  const honest = NODES.filter(node => node !== WREN)
  const grid = { count: honest.length, pitch: [PANEL.pitch, 0] } as const
  return [
    group(PANEL.card, card([0, 0], WREN, checks ? CARD : tinted(COLOUR.cheat), voters), { scale: PANEL.scale }),
    checks && cross(PANEL.card, 5, 'cheat'),
    checks ? tag(PANEL.verdict, text.rejected, 'good') : tag(PANEL.verdict, text.invalidButFinal, 'cheat'),
    group(
      PANEL.examiners,
      honest.map((node, i) => examiner(placeInGrid([0, 0], grid, i), node, checks)),
      { scale: PANEL.examinerScale }
    )
  ]
}

const DAMAGE = {
  card: [MIDDLE, 76],
  vote: [134, 204],
  crackFrom: [120, 188],
  crackTo: [148, 220],
  mark: [28, 0],
  caption: [60, 204],
  copy: [MIDDLE, 204]
} as const

/** Moth counts the votes for its block, while Wren is offline and Fern's vote is damaged. */
export function damagedVote(fate: keyof typeof text.voteFates, counted: readonly number[]): Marks {
  const isFinal = fate === 'replaced'
  return [
    card(DAMAGE.card, MOTH, isFinal ? tinted(COLOUR.good) : CARD, counted),
    NODES.map(node => member(placeOf(node), memberOf(node, node === WREN ? 'crashed' : undefined))),
    magnifier(moved(placeOf(MOTH), ...VOTERS.magnifier)),
    isFinal
      ? [
          tag(moved(DAMAGE.card, ...BLOCK_CARD.verdict), drawingText.final, 'good'),
          tag(DAMAGE.copy, text.voteFates.replaced, 'good')
        ]
      : [
          faded(0.5, vote(DAMAGE.vote, avatarOf(FERN), colourOf(MOTH), 32)),
          tear(DAMAGE.crackFrom, DAMAGE.crackTo),
          fate === 'discarded' && cross(moved(DAMAGE.vote, ...DAMAGE.mark), 1.4, 'good'),
          tag(DAMAGE.caption, text.voteFates[fate], fate === 'discarded' ? 'good' : 'warn')
        ]
  ]
}
