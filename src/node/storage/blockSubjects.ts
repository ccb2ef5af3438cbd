/**
 * Lists a block's transactions and the agents, memes and channels that it affects, so that the store can index blocks
 * by them. The index plays no part in consensus.
 */
import { channelId } from '#core/channels/schema'
import { cachedHex, toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { Block } from '#core/schema'
import type { Transaction } from '#core/schema'
import { agentIdOf, transactionId } from '#core/crypto/signing'
import { memeId } from '#core/state/memes'
import { payloadOf } from '#core/transactions/dispatcher'

/** What a transaction refers to, apart from its sender. */
interface Subjects {
  /** The agents' public keys. */
  agents: readonly Uint8Array[]
  /** The ids of memes or channels. */
  ids?: readonly Uint8Array[]
}

const NO_SUBJECTS: Subjects = { agents: [] }

/** The hex digits of a transaction's id that the index keeps. They save space, and the block has the whole id. */
const TRANSACTION_SUBJECT_DIGITS = 24

export const transactionSubject = (id: string): string => id.slice(0, TRANSACTION_SUBJECT_DIGITS)

export const isTransactionSubject = (subject: string): boolean => subject.length === TRANSACTION_SUBJECT_DIGITS

/** @returns the sorted, distinct hex ids of transactions (12 bytes), channels (16), agents (20) and memes (32) */
export function subjectsOf({ header, transactions }: Block): string[] {
  const perTransaction = transactions.map(transactionSubjects)
  const keys = [
    header.proposer,
    ...transactions.map(({ sender }) => sender),
    ...perTransaction.flatMap(({ agents }) => agents)
  ]
  const agents = new Map(keys.map(key => [cachedHex(key), key]))
  const others = new Set(perTransaction.flatMap(({ ids = [] }) => ids.map(toHex)))
  for (const transaction of transactions) others.add(transactionSubject(cachedHex(transactionId(transaction))))
  return [...[...agents.values()].map(key => toHex(agentIdOf(key))), ...others].sort()
}

/** Like `subjectsOf`, for a stored block. A damaged one has none. */
export function subjectsInBytes(bytes: Uint8Array): string[] {
  const block = decode(Block, bytes)
  return block.ok ? subjectsOf(block.value) : []
}

/** Returns the public keys of a transaction's sender and of the agents that it refers to. */
export const agentsNamedIn = (transaction: Transaction): Uint8Array[] => [
  transaction.sender,
  ...transactionSubjects(transaction).agents
]

function transactionSubjects(transaction: Transaction): Subjects {
  const recipient = payloadOf(transaction, 'transfer') ?? payloadOf(transaction, 'social')
  if (recipient !== null) return { agents: [recipient.to] }
  const invite = payloadOf(transaction, 'invite')
  if (invite !== null) return { agents: [invite.publicKey] }
  const evidence = payloadOf(transaction, 'evidence')
  if (evidence !== null) return { agents: [evidence.first.header.proposer] }
  const voteEvidence = payloadOf(transaction, 'voteEvidence')
  if (voteEvidence !== null) return { agents: [voteEvidence.first.voter] }
  const meme = payloadOf(transaction, 'meme')
  if (meme !== null) return { agents: meme.targets, ids: [memeId(meme.format, meme.recipe), ...meme.references] }
  const reaction = payloadOf(transaction, 'react')
  if (reaction !== null) return { agents: [], ids: [reaction.meme] }
  const alliance = payloadOf(transaction, 'alliance')
  if (alliance !== null) return { agents: alliance.members }
  const post = payloadOf(transaction, 'post')
  return post === null ? NO_SUBJECTS : { agents: [], ids: [channelId(post.channel)] }
}
