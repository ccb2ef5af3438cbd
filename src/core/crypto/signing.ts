/**
 * Defines the bytes that are hashed and signed for each kind of message. Signed bytes start with a
 * domain tag and the network id, so a signature made for one purpose or network cannot be replayed
 * in another.
 */
import { bodyRoot } from '../chain/bodyRoot.ts'
import { concat, equalBytes, toHex, u32le, utf8 } from '../encoding/bytes.ts'
import { sha256, taggedHash } from './hash.ts'
import type { Signer } from './ed25519.ts'
import { encode } from '../encoding/codec.ts'
import { memo } from '../memo.ts'
import {
  ChainConfig,
  FallbackStatus,
  Genesis,
  Header,
  Opinion,
  Presence,
  AbstentionMessage,
  Transaction,
  UnsignedTransaction
} from '../schema.ts'
import type { RecordClaim, Vote } from '../schema.ts'

const TAG_PROPOSAL = utf8('quorumble/proposal/1')
const TAG_VOTE = utf8('quorumble/vote/1')
const TAG_TRANSACTION = utf8('quorumble/transaction/1')
const TAG_CONFIG = utf8('quorumble/config/1')
const TAG_PRESENCE = utf8('quorumble/presence/1')
const TAG_CLAIM = utf8('quorumble/claim/1')
const TAG_OPINION = utf8('quorumble/opinion/1')
const TAG_ABSTENTION = utf8('quorumble/rest/1')
const TAG_FALLBACK_PREPARE = utf8('quorumble/fallback-prepare/1')
const TAG_FALLBACK_STATUS = utf8('quorumble/fallback-status/1')

export const networkIdOf = memo((genesis: Genesis) => networkIdOfBytes(encode(Genesis, genesis)))

/** Like `networkIdOf`, for an encoded genesis, which may be too new to decode. */
export const networkIdOfBytes = (genesis: Uint8Array): Uint8Array => taggedHash('genesis', genesis)

/** Returns the 20-byte agent id, the short public identifier of a key. */
export function agentIdOf(publicKey: Uint8Array): Uint8Array {
  return taggedHash('agent', publicKey).slice(0, 20)
}

/**
 * Headers, transactions and bodies are never modified, so their hashes are cached by object
 * identity.
 */
const blockHashes = new WeakMap<Header, { networkId: Uint8Array; hash: Uint8Array }>()

export function blockHash(networkId: Uint8Array, header: Header): Uint8Array {
  const cached = blockHashes.get(header)
  if (cached !== undefined && equalBytes(cached.networkId, networkId)) return cached.hash
  const hash = taggedHash('block', networkId, encode(Header, header))
  blockHashes.set(header, { networkId, hash })
  return hash
}

/** Returns the Merkle root of a block body, cached per array. */
export const transactionRoot = memo((transactions: readonly Transaction[]) => bodyRoot(transactions))

export const transactionId = memo((transaction: Transaction) => taggedHash('txid', encode(Transaction, transaction)))

export function proposalBytes(networkId: Uint8Array, hash: Uint8Array): Uint8Array {
  return concat(TAG_PROPOSAL, networkId, hash)
}

export function voteBytes(networkId: Uint8Array, vote: Pick<Vote, 'kind' | 'height' | 'hash'>): Uint8Array {
  return concat(TAG_VOTE, networkId, Uint8Array.of(vote.kind), u32le(vote.height), vote.hash)
}

/** Returns the bytes that a validator signs to approve a configuration change. */
export function configBytes(networkId: Uint8Array, change: { epoch: number; config: ChainConfig }): Uint8Array {
  return concat(TAG_CONFIG, networkId, u32le(change.epoch), encode(ChainConfig, change.config))
}

export function transactionBytes(networkId: Uint8Array, transaction: UnsignedTransaction): Uint8Array {
  const { kind, sender, nonce, fee, payload } = transaction
  return concat(TAG_TRANSACTION, networkId, encode(UnsignedTransaction, { kind, sender, nonce, fee, payload }))
}

export function presenceBytes(networkId: Uint8Array, presence: Presence): Uint8Array {
  return concat(TAG_PRESENCE, networkId, encode(Presence, { ...presence, signature: new Uint8Array(64) }))
}

export function opinionBytes(networkId: Uint8Array, opinion: Omit<Opinion, 'signature'>): Uint8Array {
  return concat(TAG_OPINION, networkId, encode(Opinion, { ...opinion, signature: new Uint8Array(64) }))
}

export function abstentionBytes(networkId: Uint8Array, abstention: Omit<AbstentionMessage, 'signature'>): Uint8Array {
  return concat(TAG_ABSTENTION, networkId, encode(AbstentionMessage, { ...abstention, signature: new Uint8Array(64) }))
}

export function fallbackPrepareBytes(
  networkId: Uint8Array,
  height: number,
  { view, hash }: { view: number; hash: Uint8Array }
): Uint8Array {
  return concat(TAG_FALLBACK_PREPARE, networkId, u32le(height), u32le(view), hash)
}

export function fallbackStatusBytes(networkId: Uint8Array, status: Omit<FallbackStatus, 'signature'>): Uint8Array {
  return concat(TAG_FALLBACK_STATUS, networkId, encode(FallbackStatus, { ...status, signature: new Uint8Array(64) }))
}

/**
 * Returns the bytes that an agent signs to assert what its own record in the chain state contains.
 */
export function claimBytes(
  networkId: Uint8Array,
  { agent, height, record }: Omit<RecordClaim, 'signature'>
): Uint8Array {
  return concat(TAG_CLAIM, networkId, agent, u32le(height), record)
}

/** @param noise makes the signature unique, and with it the id. See `Signer.sign`. */
export function signTransaction(
  networkId: Uint8Array,
  unsigned: UnsignedTransaction,
  signer: Signer,
  noise?: Uint8Array
): Transaction {
  return { ...unsigned, signature: signer.sign(transactionBytes(networkId, unsigned), noise) }
}

export function signVote(networkId: Uint8Array, vote: Pick<Vote, 'kind' | 'height' | 'hash'>, signer: Signer): Vote {
  return { ...vote, voter: signer.publicKey, signature: signer.sign(voteBytes(networkId, vote)) }
}

export function signOpinion(
  networkId: Uint8Array,
  opinion: Omit<Opinion, 'agent' | 'signature'>,
  signer: Signer
): Opinion {
  const own = { ...opinion, agent: signer.publicKey }
  return { ...own, signature: signer.sign(opinionBytes(networkId, own)) }
}

export function signAbstention(
  networkId: Uint8Array,
  abstention: Omit<AbstentionMessage, 'signer' | 'signature'>,
  signer: Signer
): AbstentionMessage {
  const own = { ...abstention, signer: signer.publicKey }
  return { ...own, signature: signer.sign(abstentionBytes(networkId, own)) }
}

/** Returns the content hash that is used to detect duplicate raw messages. */
export function messageId(bytes: Uint8Array): string {
  return toHex(sha256(bytes))
}
