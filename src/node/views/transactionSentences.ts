/** Describes each kind of transaction in one sentence. */
import { printable } from '#core/text/printable'
import { fromUtf8 } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { FAMILIES } from '#core/families/registry'
import { nameFromBytes } from '#core/names'
import { AGENT_INACTIVE, AGENT_MAINTENANCE, PollAction } from '#core/schema'
import type { Transaction } from '#core/schema'
import { CHOICE_FIRST, CHOICE_SECOND } from '#core/state/conflicts'
import { customKind } from '#core/state/customRegistry'
import { poll, POLL_ASK } from '#core/state/poll'
import { transactionKindOf } from '#core/transactions/dispatcher'
import type { TransactionName, TransactionPayload } from '#core/transactions/dispatcher'
import { SOCIAL_OFFER, SOCIAL_SUPPORT } from '#core/transactions/social'
import { socialSentence } from '../social/socialSentences.ts'
import { modeName } from './nodeViews.ts'
import { isolate } from '#core/text/direction'

interface SentenceContext {
  readonly transaction: Transaction
  /** The sender's name. */
  readonly sender: string
  readonly nameOf: (publicKey: Uint8Array) => string
  readonly epochLength: number
}

/** `payload` is null if the kind has no payload or the bytes do not decode. */
type Sentence<P> = (context: SentenceContext, payload: P | null) => string

/** Formats an amount in thousandths as a decimal number. */
export function formatAmount(thousandths: bigint): string {
  const fraction = String(thousandths % 1000n)
    .padStart(3, '0')
    .replace(/0+$/, '')
  return fraction === '' ? String(thousandths / 1000n) : `${thousandths / 1000n}.${fraction}`
}

/** The most characters that a sentence quotes of a message, so that it fits into a notice. A channel's name is no longer. */
const MAX_QUOTED_CHARS = 64

function excerpt(bytes: Uint8Array): string {
  const characters = Array.from(fromUtf8(bytes) ?? '')
  const start = printable(characters.slice(0, MAX_QUOTED_CHARS).join(''))
  return isolate(characters.length > MAX_QUOTED_CHARS ? `${start}…` : start)
}

/** Memes and alliances have their sentences beside the other social code. */
const feedSentence: Sentence<unknown> = ({ transaction, sender, nameOf }) => socialSentence(transaction, sender, nameOf)

const SENTENCES: { readonly [N in TransactionName]: Sentence<TransactionPayload<N>> } = {
  register: (_, payload) =>
    `A new agent registers as ${isolate((payload && nameFromBytes(payload.name)) ?? 'nameless')}`,
  transfer: ({ sender, nameOf }, payload) =>
    payload ? `${sender} sends ${formatAmount(payload.amount)} to ${nameOf(payload.to)}` : `${sender} sends a transfer`,
  heartbeat: ({ sender }) => `${sender} sends a heartbeat`,
  leave: ({ sender }) => `${sender} leaves`,
  evidence: ({ sender, nameOf }, payload) =>
    payload
      ? `${sender} submits evidence that ${nameOf(payload.first.header.proposer)} signed two blocks at height ${payload.first.header.height}`
      : `${sender} submits evidence`,
  voteEvidence: ({ sender, nameOf }, payload) =>
    payload
      ? `${sender} submits evidence that ${nameOf(payload.first.voter)} signed two conflicting votes at height ${payload.first.height}`
      : `${sender} submits evidence`,
  deposit: ({ sender }, payload) => `${sender} deposits ${payload ? formatAmount(payload.amount) : 'funds'}`,
  withdraw: ({ sender }, payload) => `${sender} withdraws ${payload ? formatAmount(payload.amount) : 'funds'}`,
  producer: ({ sender }, payload) =>
    payload?.on === 0 ? `${sender} opts out of proposing blocks` : `${sender} opts in to proposing blocks`,
  plot: ({ sender }, payload) =>
    payload ? `${sender} registers disk space: a plot file of ${payload.leaves} values` : `${sender} registers a plot`,
  invite: ({ sender }, payload) =>
    `${sender} invites ${isolate((payload && nameFromBytes(payload.name)) ?? 'a new member')}`,
  configure: ({ sender, epochLength }, payload) => {
    if (!payload) return `${sender} changes the rules`
    const { config, epoch } = payload
    const family = FAMILIES.find(({ id }) => id === config.family)?.name ?? `family ${config.family}`
    return `${sender} changes the rules to ${family}, ${modeName(config)}, starting at #${epoch * epochLength + 1}`
  },
  reanchor: ({ sender }, payload) =>
    payload
      ? `${sender} signs a checkpoint at #${payload.height} and names the next validators (${payload.validators.length})`
      : `${sender} signs a checkpoint`,
  profile: ({ sender }, payload) => {
    if (payload?.status === AGENT_INACTIVE) return `${sender} is away`
    return payload?.status === AGENT_MAINTENANCE ? `${sender} is under maintenance` : `${sender} updates its profile`
  },
  meme: feedSentence,
  react: feedSentence,
  alliance: feedSentence,
  allianceSign: feedSentence,
  allianceBreak: feedSentence,
  social: ({ sender, nameOf }, payload) => {
    if (!payload) return `${sender} interacts with another agent`
    const other = nameOf(payload.to)
    if (payload.kind === SOCIAL_OFFER)
      return `${sender} pays ${other} ${formatAmount(payload.amount)} to gain its trust`
    return payload.kind === SOCIAL_SUPPORT ? `${sender} supports ${other}` : `${sender} opposes ${other}`
  },
  conflict: ({ sender }) => `${sender} opens a dispute`,
  conflictOpinion: ({ sender }, payload) => {
    const choice = payload?.choice
    const chosen = choice === CHOICE_FIRST ? 'the first' : choice === CHOICE_SECOND ? 'the second' : 'neither'
    return `${sender} votes in a dispute over two contradictory items: keep ${chosen}`
  },
  custom: ({ sender }, payload) => {
    const kind = payload && customKind(payload.kind)
    if (kind !== null && kind !== poll) return `${sender} performs a custom action: ${kind.name}`
    const action = kind && decode(PollAction, payload.action)
    if (!action?.ok) return `${sender} performs a custom action`
    return action.value.step === POLL_ASK
      ? `${sender} asks the room: ${isolate(fromUtf8(action.value.question) ?? '')}`
      : `${sender} answers the room’s poll`
  },
  upgrade: ({ sender }, payload) =>
    payload ? `${sender} upgrades the rules to version ${payload.version}` : `${sender} upgrades the rules`,
  shares: ({ sender }, payload) =>
    payload
      ? `${sender} proves its storage space: ${payload.shares.length} of its stored values are close enough to the random challenge for block #${payload.height}`
      : `${sender} proves its storage space`,
  post: ({ sender }, payload) =>
    payload
      ? `${sender} posts to ${excerpt(payload.channel)}: “${excerpt(payload.text)}”`
      : `${sender} posts to a channel`
}

export function describeTransaction(
  transaction: Transaction,
  plainNameOf: (publicKey: Uint8Array) => string,
  epochLength: number
): string {
  const nameOf = (publicKey: Uint8Array): string => isolate(plainNameOf(publicKey))
  const sender = nameOf(transaction.sender)
  const kind = transactionKindOf(transaction.kind)
  if (kind === undefined) return `${sender} sends a transaction of unknown kind ${transaction.kind}`
  const decoded = kind.rule.payload && decode(kind.rule.payload, transaction.payload)
  const sentence = SENTENCES[kind.name] as Sentence<unknown>
  return sentence({ transaction, sender, nameOf, epochLength }, decoded?.ok ? decoded.value : null)
}
