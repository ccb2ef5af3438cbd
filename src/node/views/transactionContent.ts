/** Decodes the payload of each kind of transaction into the fields that the API shows. */
import type { ReactionName } from '#shared/social/memes'
import type { TransactionContent, TransactionFields } from '#shared/chain/transactionFields'
import { blockHash } from '#core/crypto/signing'
import { fromUtf8, toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { checkConfig, FAMILIES, parametersOf } from '#core/families/registry'
import { nameFromBytes } from '#core/names'
import { assert, ok } from '#core/result'
import { AGENT_INACTIVE, AGENT_MAINTENANCE } from '#core/schema'
import type { PollAction, Transaction } from '#core/schema'
import { PERSONALITY_TYPES } from '#core/opinions/personalities'
import { ALLIANCE_PURPOSES, allianceId } from '#core/state/alliances'
import { CHOICES, conflictId, disputeIn, readEvidence } from '#core/state/conflicts'
import { toJson } from '#core/state/customJson'
import { customKind } from '#core/state/customRegistry'
import { memeId, REACTIONS } from '#core/state/memes'
import { poll, POLL_ASK } from '#core/state/poll'
import { offerOf } from '#core/transactions/alliances'
import { transactionKindOf } from '#core/transactions/dispatcher'
import type { TRANSACTION_KINDS, TransactionName, TransactionPayload } from '#core/transactions/dispatcher'
import { SOCIAL_KINDS } from '#core/transactions/social'
import { CONFLICT_KIND_NAMES } from '../social/conflictView.ts'
import { contentView } from '../social/memeContent.ts'

type Reader<Payload, Fields> = (payload: Payload, transaction: Transaction, networkId: Uint8Array) => Fields
type FieldsOf<Name extends TransactionName> = TransactionFields[(typeof TRANSACTION_KINDS)[Name]['label']]

const textOf = (bytes: Uint8Array): string => fromUtf8(bytes) ?? ''
const nameOf = (bytes: Uint8Array): string => nameFromBytes(bytes) ?? ''
const hexList = (list: readonly Uint8Array[]): string[] => list.map(bytes => toHex(bytes))
const amountOf = ({ amount }: { amount: bigint }) => ({ amount: String(amount) })
const allianceOf = ({ alliance }: { alliance: Uint8Array }) => ({ alliance: toHex(alliance) })

function personalityOf({ personality, traitsHash }: { personality: number; traitsHash: Uint8Array }) {
  const builtIn = (['unset', ...PERSONALITY_TYPES] as const)[personality]
  return builtIn === undefined
    ? ({ personality: 'custom', traitsHash: toHex(traitsHash) } as const)
    : { personality: builtIn, traitsHash: null }
}

const READERS: { readonly [Name in TransactionName]: Reader<TransactionPayload<Name>, FieldsOf<Name>> } = {
  register: payload => ({ name: nameOf(payload.name), ...personalityOf(payload) }),
  transfer: ({ to, amount }) => ({ to: toHex(to), amount: String(amount) }),
  heartbeat: ({ height, hash }) => ({ height, blockHash: toHex(hash) }),
  leave: () => ({}),
  evidence: ({ first, second }, _, networkId) => ({
    signed: 'blocks',
    offender: toHex(first.header.proposer),
    height: first.header.height,
    blockHashes: [first, second].map(({ header }) => toHex(blockHash(networkId, header)))
  }),
  voteEvidence: ({ first, second }) => ({
    signed: 'votes',
    offender: toHex(first.voter),
    height: first.height,
    blockHashes: hexList([first.hash, second.hash])
  }),
  deposit: amountOf,
  withdraw: amountOf,
  producer: ({ on }) => ({ on: on !== 0 }),
  plot: ({ seed, leaves, leafFunction, root }) => ({ seed: toHex(seed), leaves, leafFunction, root: toHex(root) }),
  invite: ({ publicKey, name }) => ({ publicKey: toHex(publicKey), name: nameOf(name) }),
  configure: ({ epoch, config, approvals }) => {
    const family = FAMILIES.find(({ id }) => id === config.family)
    return {
      epoch,
      family: family?.name ?? String(config.family),
      mode: family?.modes[config.mode] ?? String(config.mode),
      blockIntervalMs: config.blockIntervalMs,
      slotMs: config.slotMs,
      parameters: family === undefined || checkConfig(config) !== null ? {} : parametersOf(family, config),
      approvers: approvals.map(({ voter }) => toHex(voter))
    }
  },
  reanchor: ({ height, hash, validators }) => ({
    height,
    blockHash: toHex(hash),
    validators: validators.map(({ publicKey, weight }) => ({ publicKey: toHex(publicKey), weight }))
  }),
  profile: payload => ({
    status:
      payload.status === AGENT_INACTIVE ? 'inactive' : payload.status === AGENT_MAINTENANCE ? 'maintenance' : 'active',
    ...personalityOf(payload)
  }),
  meme: ({ format, recipe, caption, tags, references, targets }) => ({
    meme: toHex(memeId(format, recipe)),
    content: contentView(format, recipe)!,
    caption: textOf(caption),
    tags: tags.map(textOf),
    references: hexList(references),
    targets: hexList(targets)
  }),
  react: ({ meme, reaction }) => ({
    meme: toHex(meme),
    reaction: REACTIONS.find(({ number }) => number === reaction)!.name as ReactionName
  }),
  alliance: (payload, transaction, networkId) => {
    const { members, purpose, label, terms } = payload
    return {
      alliance: toHex(allianceId(networkId, offerOf(transaction, payload))),
      members: hexList(members),
      purpose: ALLIANCE_PURPOSES[purpose - 1]!,
      label: nameOf(label),
      terms: { ...terms, supportVote: terms.supportVote === 1, exclusive: terms.exclusive === 1 }
    }
  },
  allianceSign: allianceOf,
  allianceBreak: allianceOf,
  social: ({ to, kind, amount }) => ({ to: toHex(to), what: SOCIAL_KINDS[kind - 1]!, amount: String(amount) }),
  conflict: payload => {
    const evidence = readEvidence(payload)
    assert(evidence.ok, 'the evidence must have passed the shape check')
    const dispute = disputeIn(evidence.value)
    return {
      conflict: toHex(conflictId(payload.kind, dispute)),
      contradiction: CONFLICT_KIND_NAMES[payload.kind]!,
      subject: toHex(dispute.subject),
      first: toHex(dispute.first),
      second: toHex(dispute.second)
    }
  },
  conflictOpinion: ({ conflict, choice }) => ({ conflict: toHex(conflict), choice: CHOICES[choice - 1]! }),
  custom: ({ kind, action }) => {
    // Only the state's check reads the action, so a block that was refused may hold any bytes here.
    const definition = customKind(kind)!
    const decoded = decode(definition.action, action)
    if (!decoded.ok) return { action: 'unreadable' }
    if (kind !== poll.number) {
      const values = toJson(definition.action, decoded.value) as Record<string, unknown>
      return { action: 'custom', name: definition.name, values }
    }
    const { step, question, options, option } = decoded.value as PollAction
    return step === POLL_ASK
      ? { action: 'poll', question: textOf(question), options: options.map(textOf) }
      : { action: 'answer', option }
  },
  upgrade: ({ version }) => ({ version }),
  shares: ({ height, seed, shares }) => ({ height, seed: toHex(seed), shares }),
  post: ({ channel, text }) => ({ channel: textOf(channel), text: textOf(text) })
}

/** A malformed transaction, which no mempool or valid block contains, gets no fields. */
export function transactionContent(transaction: Transaction, networkId: Uint8Array): TransactionContent {
  const kind = transactionKindOf(transaction.kind)
  const payload = kind?.rule.payload == null ? ok(null) : decode(kind.rule.payload, transaction.payload)
  const isWellFormed = kind !== undefined && payload.ok && kind.rule.shape?.(payload.value) == null
  const fields = isWellFormed
    ? (READERS[kind.name] as Reader<unknown, unknown>)(payload.value, transaction, networkId)
    : {}
  return { kind: kind?.label ?? 'heartbeat', fields } as TransactionContent
}
