/** Draws Alice's coin, her two payments, the copy of the ledger on each of five nodes, and the block that they agree on. */
import { pictureText } from '#app/i18n/course/pictures/agreement'
import { drawingText } from '#app/i18n/ui/drawings'
import { cross, portrait, RIVAL_COLOURS, seats, solid, tag, tick, vote } from '#app/ui/drawing/figures'
import { arrow, between, box, COLOUR, group, label, line, MIDDLE, moved, note } from '#app/ui/drawing/marks'
import type { Marks, Point, Size } from '#app/ui/drawing/marks'
import { FERN, firstNodes, MOTH, OTTER, QUARTZ, WREN } from '#app/lab/scriptedFaults'
import { avatarOf, memberOf, nameOf, quorumOf, toggled } from '../cast.ts'
import { required } from '../required.ts'
import type { Position } from '../story.ts'
import { tallyOf } from './seating.ts'
import { coin, GREY, person } from '#app/ui/drawing/things'

const text = pictureText.ledgers

export type Payee = 'bob' | 'carol'
export type Owner = Payee | 'alice'

const COLOURS: Record<Owner, string> = { alice: GREY, bob: RIVAL_COLOURS[0], carol: RIVAL_COLOURS[1] }
/** The node to which Alice gives each payment. */
export const RECEIVER: Record<Payee, number> = { bob: OTTER, carol: WREN }
export const PAYEES = ['bob', 'carol'] as const
const NODES = firstNodes(5)
const QUORUM = quorumOf(NODES.length)

const PLACES: Record<number, Point> = {
  [OTTER]: [48, 92],
  [WREN]: [292, 92],
  [QUARTZ]: [56, 224],
  [FERN]: [170, 224],
  [MOTH]: [284, 224]
}
const LEDGER = { size: [88, 44], fromNode: 46, heading: [0, -12], coin: [-22, 8], owner: [-8, 8] } as const
const PAYMENT = { size: [76, 24], coin: [-26, 0], words: [10, 0], smallScale: 0.85 } as const
/** The size of a person, and of the coin that they hold. */
const HOLDER = { scale: 1.15, coinRadius: 14 }
const INK = { colour: COLOUR.ink, isBold: true }

const placeOf = (node: number): Point => required(PLACES[node], `a place for node ${node}`)
/** A ledger lies on the side of its node that no payment crosses. */
const ledgerPlace = (node: number): Point =>
  moved(placeOf(node), 0, node === OTTER || node === WREN ? -LEDGER.fromNode : LEDGER.fromNode)

const ledger = (at: Point, node: number, owner: Owner): Marks =>
  group(at, [
    box([0, 0], LEDGER.size, solid(COLOURS[owner])),
    note(LEDGER.heading, text.ledger(nameOf(node)), { colour: COLOUR.ink, size: 11.5 }),
    coin(LEDGER.coin),
    label(LEDGER.owner, text.names[owner], { ...INK, size: 15, anchor: 'start' })
  ])

function payment(at: Point, payee: Payee, scale = 1): Marks {
  const marks = [
    box([0, 0], PAYMENT.size, solid(COLOURS[payee]), 12),
    coin(PAYMENT.coin, 8),
    label(PAYMENT.words, text.to(text.names[payee]), INK)
  ]
  return group(at, marks, { scale })
}

/** @param ownerAt returns null for a node that is switched off */
export function ledgers(ownerAt: (node: number) => Owner | null): Marks {
  return NODES.map(node => {
    const owner = ownerAt(node)
    return [
      portrait(placeOf(node), memberOf(node, owner === null ? 'crashed' : undefined)),
      owner === null ? tag(ledgerPlace(node), text.off, 'warn') : ledger(ledgerPlace(node), node, owner)
    ]
  })
}

const ALICE = { name: [MIDDLE, 14], body: [MIDDLE, 46], coin: [MIDDLE, 72] } as const
const HANDOVERS = {
  bob: { from: [152, 78], to: [76, 94], payment: [118, 112] },
  carol: { from: [188, 78], to: [264, 94], payment: [222, 112] }
} as const

/** Alice and her payments, to be drawn between the ledgers. */
export const alicePaysTwice = (): Marks => [
  label(ALICE.name, text.names.alice, { isBold: true, size: 15 }),
  person(ALICE.body, COLOURS.alice, HOLDER.scale),
  coin(ALICE.coin, HOLDER.coinRadius),
  PAYEES.map(payee => [arrow(HANDOVERS[payee].from, HANDOVERS[payee].to), payment(HANDOVERS[payee].payment, payee)])
]

export interface Delivery {
  payee: Payee
  to: number
  /** How much of its way the payment has come. */
  fraction: number
  isFirst: boolean
}

/** Distances from the sender, from the receiver, and from the payment in the queue. */
const QUEUE = { belowSender: 22, first: -62, second: -36, number: -35, verdict: 42 }

/** Each payment joins a queue above its node, in the order of arrival. */
export function deliveries(all: readonly Delivery[]): Marks {
  const ways = all.map(delivery => {
    const start = moved(placeOf(RECEIVER[delivery.payee]), 0, QUEUE.belowSender)
    const end = moved(placeOf(delivery.to), 0, delivery.isFirst ? QUEUE.first : QUEUE.second)
    return { ...delivery, start, at: between(start, end, delivery.fraction) }
  })
  return [
    ways.map(({ start, at, payee }) => line(start, at, { stroke: COLOURS[payee], width: 2 })),
    ways.map(({ at, payee, isFirst, fraction }) => [
      payment(at, payee, PAYMENT.smallScale),
      fraction === 1 && [
        note(moved(at, QUEUE.number, 0), isFirst ? text.first : text.second, { anchor: 'end', size: 11.5 }),
        (isFirst ? tick : cross)(moved(at, QUEUE.verdict, 0))
      ]
    ])
  ]
}

/** Each owner heads a column, and the other places count from that head. */
const OWNERS = {
  verdict: [MIDDLE, 22],
  heads: { bob: [90, 68], carol: [250, 68] },
  person: [-12, 0],
  coin: [22, 4],
  firstNode: [-50, 60],
  firstLedger: [18, 60],
  pitch: 56,
  crowdedPitch: 47
} as const

/** Sorts the ledgers under the person whom each calls the owner. */
export function twoOwners(ownerAt: (node: number) => Owner, progress: number): Marks {
  const columns = PAYEES.map(payee => {
    const head = OWNERS.heads[payee]
    const believers = NODES.filter(node => ownerAt(node) === payee)
    const pitch = believers.length > 3 ? OWNERS.crowdedPitch : OWNERS.pitch
    return [
      person(moved(head, ...OWNERS.person), COLOURS[payee], HOLDER.scale),
      coin(moved(head, ...OWNERS.coin), HOLDER.coinRadius),
      believers.map((node, index) => {
        const row = moved(head, 0, pitch * index)
        return [
          portrait(between(placeOf(node), moved(row, ...OWNERS.firstNode), progress), memberOf(node), 34),
          ledger(between(ledgerPlace(node), moved(row, ...OWNERS.firstLedger), progress), node, payee)
        ]
      })
    ]
  })
  return [tag(OWNERS.verdict, text.spentTwice, 'warn'), columns]
}

export type Stage = keyof typeof text.stages

const AGREEMENT = {
  heading: [MIDDLE, 14],
  block: [MIDDLE, 74],
  blockSize: [104, 72],
  proposer: [MIDDLE, 58],
  contents: [MIDDLE, 88],
  paperSize: [88, 32],
  final: [MIDDLE, 37],
  seats: [MIDDLE, 150],
  seatSize: 26,
  count: [MIDDLE, 121],
  /** The other payment waits this far below the node that received it. */
  rivalBelow: 38,
  fateBelow: 20
} as const
/** The part of the way from a node to the block, or to its seats, that an arrow covers. */
const ARROWS = { proposal: [0.2, 0.53], vote: [0.2, 0.52], voteFromBelow: [0.3, 0.7] } as const

const arrowFrom = (node: number, to: Point, [start, end]: readonly [number, number]): Marks =>
  arrow(between(placeOf(node), to, start), between(placeOf(node), to, end), { stroke: COLOUR.text, width: 2 })

const votesUnderWay = (voters: readonly number[], colour: string, progress: number): Marks =>
  voters.map(node => [
    arrowFrom(node, AGREEMENT.seats, node === FERN ? ARROWS.voteFromBelow : ARROWS.vote),
    progress < 1 && vote(between(placeOf(node), AGREEMENT.seats, progress), avatarOf(node), colour)
  ])

/**
 * One block on its way to being final, to be drawn between the ledgers. It has the colour of the payment that it carries.
 * @param progress how far the votes have travelled
 */
export function agreement(stage: Stage, payee: Payee, voters: readonly number[], progress = 1): Marks {
  const colour = COLOURS[payee]
  const proposer = RECEIVER[payee]
  const rival = payee === 'bob' ? 'carol' : 'bob'
  const rivalAt = moved(placeOf(RECEIVER[rival]), 0, AGREEMENT.rivalBelow)
  const isFinal = stage === 'final' || stage === 'applied'
  const seated = stage === 'proposed' || progress < 1 ? [] : voters
  return [
    label(AGREEMENT.heading, text.stages[stage], { isBold: true, size: 15 }),
    stage === 'proposed' && arrowFrom(proposer, AGREEMENT.block, ARROWS.proposal),
    box(
      AGREEMENT.block,
      AGREEMENT.blockSize,
      isFinal ? { fill: colour, stroke: COLOUR.good, width: 4 } : solid(colour),
      14
    ),
    label(AGREEMENT.proposer, text.blockOf(nameOf(proposer)), INK),
    box(AGREEMENT.contents, AGREEMENT.paperSize, { fill: COLOUR.paper }, 16),
    payment(AGREEMENT.contents, payee),
    isFinal && tag(AGREEMENT.final, drawingText.final, 'good'),
    note(AGREEMENT.count, drawingText.votes(seated.length, QUORUM)),
    seats(AGREEMENT.seats, tallyOf(colour, seated, QUORUM), AGREEMENT.seatSize),
    stage === 'voted' && votesUnderWay(voters, colour, progress),
    stage !== 'voted' && [
      payment(rivalAt, rival, PAYMENT.smallScale),
      note(moved(rivalAt, 0, AGREEMENT.fateBelow), stage === 'applied' ? text.refused : drawingText.waits, {
        colour: stage === 'applied' ? COLOUR.good : COLOUR.muted
      })
    ]
  ]
}

/** A tick stands this far to the right of a node whose ledger follows the final block. */
const TICK_BESIDE = 31

export const matching = (nodes: readonly number[]): Marks =>
  nodes.map(node => tick(moved(placeOf(node), TICK_BESIDE, 0)))

/** A node's button covers its queue and its ledger. */
const BUTTON: { offset: Point; size: Size } = { offset: [-1, -3], size: [110, 152] }

/** The learner decides which payment reaches each of the three other nodes first. */
export function chooseArrivals(bobFirst: readonly number[] = [QUARTZ], hasMoved = false): Position {
  const others = [QUARTZ, FERN, MOTH]
  const ownerAt = (node: number): Payee => (node === RECEIVER.bob || bobFirst.includes(node) ? 'bob' : 'carol')
  const queues = others.flatMap(to => PAYEES.map(payee => ({ payee, to, fraction: 1, isFirst: payee === ownerAt(to) })))
  const forBob = NODES.filter(node => ownerAt(node) === 'bob').length
  return {
    marks: [deliveries(queues), ledgers(ownerAt)],
    sentence: hasMoved ? text.outcome(forBob, NODES.length - forBob) : text.task,
    moves: others.map(node => ({
      label: text.swap(nameOf(node), text.names[ownerAt(node)]),
      at: moved(placeOf(node), ...BUTTON.offset),
      size: BUTTON.size,
      play: () => chooseArrivals(toggled(bobFirst, node), true)
    }))
  }
}
