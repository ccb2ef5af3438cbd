/**
 * Lists the agents, memes and channels that a block affects, so that the store can index blocks by them. The
 * index plays no part in consensus.
 */
import { channelId, PostPayload } from '#core/channels/schema'
import { cachedHex, toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import {
  AlliancePayload,
  EvidencePayload,
  InvitePayload,
  MemePayload,
  ReactPayload,
  SocialPayload,
  VoteEvidencePayload
} from '#core/schema'
import type { Block, Transaction } from '#core/schema'
import { agentIdOf } from '#core/crypto/signing'
import { memeId } from '#core/state/memes'
import {
  transferPayloadOf,
  TX_ALLIANCE,
  TX_EVIDENCE,
  TX_INVITE,
  TX_MEME,
  TX_POST,
  TX_REACT,
  TX_SOCIAL,
  TX_TRANSFER,
  TX_VOTE_EVIDENCE
} from '#core/transactions/dispatcher'

/** What a transaction refers to, apart from its sender. */
interface Subjects {
  /** The agents' public keys. */
  agents: readonly Uint8Array[]
  /** The ids of memes or channels. */
  ids?: readonly Uint8Array[]
}

const NO_SUBJECTS: Subjects = { agents: [] }

/** @returns the sorted, distinct hex ids of channels (16 bytes), agents (20 bytes) and memes (32 bytes) */
export function subjectsOf({ header, transactions }: Block): string[] {
  const perTransaction = transactions.map(transactionSubjects)
  const keys = [
    header.proposer,
    ...transactions.map(({ sender }) => sender),
    ...perTransaction.flatMap(({ agents }) => agents)
  ]
  const agents = new Map(keys.map(key => [cachedHex(key), key]))
  const others = new Set(perTransaction.flatMap(({ ids = [] }) => ids.map(toHex)))
  return [...[...agents.values()].map(key => toHex(agentIdOf(key))), ...others].sort()
}

/** Returns the public keys of a transaction's sender and of the agents that it refers to. */
export const agentsNamedIn = (transaction: Transaction): Uint8Array[] => [
  transaction.sender,
  ...transactionSubjects(transaction).agents
]

function transactionSubjects(transaction: Transaction): Subjects {
  const { kind, payload } = transaction
  switch (kind) {
    case TX_TRANSFER: {
      const transfer = transferPayloadOf(transaction)
      return transfer === null ? NO_SUBJECTS : { agents: [transfer.to] }
    }
    case TX_INVITE: {
      const invite = decode(InvitePayload, payload)
      return invite.ok ? { agents: [invite.value.publicKey] } : NO_SUBJECTS
    }
    case TX_EVIDENCE: {
      const evidence = decode(EvidencePayload, payload)
      return evidence.ok ? { agents: [evidence.value.first.header.proposer] } : NO_SUBJECTS
    }
    case TX_VOTE_EVIDENCE: {
      const evidence = decode(VoteEvidencePayload, payload)
      return evidence.ok ? { agents: [evidence.value.first.voter] } : NO_SUBJECTS
    }
    case TX_MEME: {
      const meme = decode(MemePayload, payload)
      return meme.ok
        ? {
            agents: meme.value.targets,
            ids: [memeId(meme.value.format, meme.value.recipe), ...meme.value.references]
          }
        : NO_SUBJECTS
    }
    case TX_REACT: {
      const reaction = decode(ReactPayload, payload)
      return reaction.ok ? { agents: [], ids: [reaction.value.meme] } : NO_SUBJECTS
    }
    case TX_ALLIANCE: {
      const alliance = decode(AlliancePayload, payload)
      return alliance.ok ? { agents: alliance.value.members } : NO_SUBJECTS
    }
    case TX_SOCIAL: {
      const social = decode(SocialPayload, payload)
      return social.ok ? { agents: [social.value.to] } : NO_SUBJECTS
    }
    case TX_POST: {
      const post = decode(PostPayload, payload)
      return post.ok ? { agents: [], ids: [channelId(post.value.channel)] } : NO_SUBJECTS
    }
    default:
      return NO_SUBJECTS
  }
}
