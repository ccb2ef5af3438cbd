/** Draws Alice's coin, her two payments, and the copy of the ledger on each of five nodes. */
import { pictureText } from '#app/i18n/course/pictures/agreement'
import { CARD, cross, portrait, RIVAL_COLOURS, solid, tag, tick } from '#app/ui/drawing/figures'
import { arrow, between, box, COLOUR, faded, group, label, line, MIDDLE, moved, note } from '#app/ui/drawing/marks'
import type { Marks, Point } from '#app/ui/drawing/marks'
import { FERN, firstNodes, MOTH, OTTER, QUARTZ, WREN } from '#app/features/lab/scriptedFaults'
import { memberOf, nameOf, toggled } from '../cast'
import type { Position } from '../story'
import { coin, GREY, person } from './things'

const text = pictureText.ledgers

export type Payee = 'bob' | 'carol'
export type Owner = Payee | 'alice'

const COLOURS: Record<Owner, string> = { alice: GREY, bob: RIVAL_COLOURS[0], carol: RIVAL_COLOURS[1] }
/** The node to which Alice gives each payment. */
export const RECEIVER: Record<Payee, number> = { bob: OTTER, carol: WREN }
export const PAYEES = ['bob', 'carol'] as const
const PLACES: Record<number, Point> = {
  [OTTER]: [48, 92],
  [WREN]: [292, 92],
  [QUARTZ]: [56, 224],
  [FERN]: [170, 224],
  [MOTH]: [284, 224]
}
const NODES = firstNodes(5)

const placeOf = (node: number): Point => PLACES[node] ?? [0, 0]
/** A ledger lies on the side of its node that no payment crosses. */
const ledgerPlace = (node: number): Point => moved(placeOf(node), 0, node === OTTER || node === WREN ? -46 : 46)

function ledger(at: Point, node: number, owner: Owner): Marks {
  return [
    box(at, [88, 44], solid(COLOURS[owner])),
    note(moved(at, 0, -12), text.ledger(nameOf(node)), { colour: COLOUR.ink, size: 11.5 }),
    coin(moved(at, -22, 8)),
    label(moved(at, -8, 8), text.names[owner], { colour: COLOUR.ink, isBold: true, size: 15, anchor: 'start' })
  ]
}

const payment = (at: Point, payee: Payee, scale = 1): Marks =>
  group(
    at,
    [
      box([0, 0], [76, 24], solid(COLOURS[payee]), 12),
      coin([-26, 0], 8),
      label([10, 0], text.to(text.names[payee]), { colour: COLOUR.ink, isBold: true })
    ],
    { scale }
  )

/** @param ownerAt returns null for a node that is switched off */
export function ledgers(ownerAt: (node: number) => Owner | null): Marks {
  return NODES.map(node => {
    const owner = ownerAt(node)
    return [
      portrait(placeOf(node), memberOf(node, owner === null ? 'crashed' : undefined)),
      owner === null ? tag(ledgerPlace(node), text.off, 'muted') : ledger(ledgerPlace(node), node, owner)
    ]
  })
}

export const alicePaysTwice = (): Marks => [
  label([MIDDLE, 14], text.names.alice, { isBold: true, size: 15 }),
  person([MIDDLE, 46], COLOURS.alice, 1.15),
  coin([MIDDLE, 72], 14),
  arrow([152, 78], [76, 94]),
  arrow([188, 78], [264, 94]),
  payment([118, 112], 'bob'),
  payment([222, 112], 'carol'),
  ledgers(() => 'alice')
]

export interface Delivery {
  payee: Payee
  to: number
  /** How much of its way the payment has come. */
  fraction: number
  isFirst: boolean
}

/** Each payment joins a queue above its node, in the order of arrival. */
export function deliveries(all: readonly Delivery[], showsVerdicts: boolean): Marks {
  const ways = all.map(delivery => {
    const start = moved(placeOf(RECEIVER[delivery.payee]), 0, 22)
    const end = moved(placeOf(delivery.to), 0, delivery.isFirst ? -62 : -36)
    return { ...delivery, start, at: between(start, end, delivery.fraction) }
  })
  return [
    ways.map(({ start, at, payee }) => line(start, at, { stroke: COLOURS[payee], width: 2 })),
    ways.map(({ at, payee, isFirst, fraction }) => [
      payment(at, payee, 0.85),
      fraction === 1 && note(moved(at, -35, 0), isFirst ? text.first : text.second, { anchor: 'end', size: 11.5 }),
      fraction === 1 && showsVerdicts && (isFirst ? tick : cross)(moved(at, 42, 0))
    ])
  ]
}

/** Sorts the ledgers under the person whom each calls the owner. */
export function twoOwners(ownerAt: (node: number) => Owner, progress: number): Marks {
  const columns = PAYEES.map((payee, side) => {
    const x = 90 + 160 * side
    const believers = NODES.filter(node => ownerAt(node) === payee)
    const pitch = believers.length > 3 ? 47 : 56
    return [
      person([x - 12, 68], COLOURS[payee], 1.15),
      coin([x + 22, 72], 14),
      believers.map((node, row) => [
        portrait(between(placeOf(node), [x - 50, 128 + pitch * row], progress), memberOf(node), 34),
        ledger(between(ledgerPlace(node), [x + 18, 128 + pitch * row], progress), node, payee)
      ])
    ]
  })
  return [tag([MIDDLE, 22], text.spentTwice, 'warn'), columns]
}

/** The list that all nodes have agreed on, between their ledgers. */
export const agreedOrder = (winner: Payee, followers: readonly number[]): Marks => [
  followers.map(node => arrow([MIDDLE, 110], between([MIDDLE, 110], placeOf(node), 0.8), { stroke: COLOUR.good })),
  box([MIDDLE, 110], [128, 92], { ...CARD, stroke: COLOUR.good, width: 2 }),
  label([MIDDLE, 79], text.agreedOrder, { isBold: true, colour: COLOUR.good }),
  note([119, 106], '1.'),
  payment([168, 106], winner),
  tick([220, 106]),
  note([119, 136], '2.'),
  faded(0.6, payment([168, 136], winner === 'bob' ? 'carol' : 'bob')),
  cross([220, 136])
]

/** The learner decides which payment reaches each of the three other nodes first. */
export function chooseArrivals(bobFirst: readonly number[] = [QUARTZ], hasMoved = false): Position {
  const others = [QUARTZ, FERN, MOTH]
  const ownerAt = (node: number): Payee => (node === RECEIVER.bob || bobFirst.includes(node) ? 'bob' : 'carol')
  const queues = others.flatMap(to => PAYEES.map(payee => ({ payee, to, fraction: 1, isFirst: payee === ownerAt(to) })))
  const forBob = NODES.filter(node => ownerAt(node) === 'bob').length
  return {
    marks: [deliveries(queues, true), ledgers(ownerAt)],
    sentence: hasMoved ? text.outcome(forBob, NODES.length - forBob) : text.task,
    moves: others.map(node => ({
      label: text.swap(nameOf(node), text.names[ownerAt(node)]),
      at: moved(placeOf(node), -1, -3),
      size: [110, 152],
      play: () => chooseArrivals(toggled(bobFirst, node), true)
    }))
  }
}
