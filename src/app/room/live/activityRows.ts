/** Merges the room's events, memes and poll and the user's payments into the rows of one list. */
import type { PollView } from '#shared/social/alliances'
import type { OwnTransaction } from '#shared/chain/lookups'
import type { MemeView } from '#shared/social/memes'
import type { EventView } from '#shared/views/events'
import type { ReceiptView } from '../../session/receipt.ts'

export type ActivityFilter = 'all' | 'mine'

export type ActivityRow = { key: string; height: number; mine: boolean } & (
  | { event: EventView }
  | { meme: MemeView }
  | { receipt: ReceiptView }
  | { payment: OwnTransaction; to: string; amount: string }
  | { poll: PollView }
)

export interface Activity {
  /** Oldest first. */
  events: readonly EventView[]
  /** Newest first, as are the transactions and the receipts. */
  memes: readonly MemeView[]
  transactions: readonly OwnTransaction[]
  receipts: readonly ReceiptView[]
  /** A poll that has ended. `pinnedRows` places an open one, and the offers to the user. */
  poll: PollView | null
  me: string
  /** The heights whose outcome another part of the screen reports. */
  toldHeights: readonly (number | undefined)[]
}

/** The most rows in the list. Older activity can be found in the blocks and in the gallery. */
export const MAX_ACTIVITY_ROWS = 30
/** The most pictures in the list. An agent can publish one in every block. */
const MAX_MEMES = 8
/** The height of a row that stays on top, because it waits for a block. */
const ON_TOP = Number.MAX_SAFE_INTEGER

const isAboutBlock = ({ kind }: EventView): boolean =>
  kind === 'final' || kind === 'won' || kind === 'lost' || kind === 'opinion'

const membersOf = ({ agents }: EventView): string => agents.toSorted().join()

/** The kinds of event that recur for as long as their cause lasts, with only their numbers changed. */
const RECURRING_KINDS = new Set<EventView['kind']>(['no-quorum', 'quorum-back', 'evidence', 'peer', 'warning', 'error'])

/** Returns a key that an event shares with its repetitions. */
function repetitionKey(event: EventView): string {
  const { kind, topic, text, seq } = event
  if (topic === 'snapshot') return topic
  if (kind === 'reorg' || kind === 'seat' || kind === 'sync') return kind
  if (topic === 'offer' || topic === 'declined') return `${topic} ${membersOf(event)}`
  if (RECURRING_KINDS.has(kind)) return `${kind} ${membersOf(event)} ${text.replace(/\d+/g, '')}`
  return String(seq)
}

/**
 * Routine blocks are left to the chain, reactions to the row of their meme, and an offer to its
 * answer. Turns come round every few seconds, so only the latest upset has a row. So has only the
 * latest of an event's repetitions.
 */
function eventRows({ events, me, toldHeights }: Activity): ActivityRow[] {
  const answeredAt = new Map(
    events
      .filter(({ topic }) => topic === 'alliance' || topic === 'declined')
      .map(event => [membersOf(event), event.seq])
  )
  const latestUpset = (mine: true | undefined) =>
    events.findLast(event => isAboutBlock(event) && event.topic !== undefined && event.mine === mine)
  const upsets = [latestUpset(true), latestUpset(undefined)]
  // A sync event without a height is a step of the node's start, which is over.
  const current = events.filter(({ kind, height }) => kind !== 'sync' || height !== null)
  const latest = new Set(new Map(current.map(event => [repetitionKey(event), event])).values())
  function hasRow(event: EventView): boolean {
    if (isAboutBlock(event)) return upsets.includes(event) && !toldHeights.includes(event.height!)
    if (!latest.has(event)) return false
    if (event.topic !== 'offer') return event.aside !== true && event.topic !== 'meme'
    const isToUser = event.mine === true && event.agents[0] !== me
    return !isToUser && (answeredAt.get(membersOf(event)) ?? 0) <= event.seq
  }
  let height = 0
  return events
    .map(event => ({
      key: `${event.seq}`,
      height: (height = event.height ?? height),
      mine: event.mine === true || event.agents.includes(me),
      event
    }))
    .filter(({ event }) => hasRow(event))
    .reverse()
}

/** Lists the transfers and the payments for trust that the user made. */
function paymentRows({ transactions, events }: Activity): ActivityRow[] {
  function heightOf(payment: OwnTransaction): number {
    if (payment.status !== 'dropped') return payment.status === 'final' ? payment.height : ON_TOP
    return events.findLast(({ at, height }) => at <= payment.submittedAt && height !== null)?.height ?? 0
  }
  return transactions.flatMap(payment => {
    const { kind, fields } = payment.transaction
    if (payment.byAgent || !(kind === 'transfer' || (kind === 'interact' && fields.what === 'offer'))) return []
    return { key: payment.id, height: heightOf(payment), mine: true, payment, to: fields.to, amount: fields.amount }
  })
}

/** @returns the rows, newest first. */
export function activityRows(activity: Activity, filter: ActivityFilter): ActivityRow[] {
  const { memes, receipts, poll } = activity
  const isWanted = ({ mine }: { mine: boolean }): boolean => mine || filter === 'all'
  const rows: ActivityRow[] = [
    ...paymentRows(activity),
    ...receipts.map(receipt => ({ key: receipt.id, height: receipt.height, mine: true, receipt })),
    ...(poll === null ? [] : [{ key: 'poll', height: poll.until, mine: false, poll }]),
    ...memes
      .filter(isWanted)
      .slice(0, MAX_MEMES)
      .map(meme => ({ key: meme.id, height: meme.height, mine: meme.mine, meme })),
    ...eventRows(activity)
  ]
  return rows
    .filter(isWanted)
    .sort((a, b) => b.height - a.height)
    .slice(0, MAX_ACTIVITY_ROWS)
}
