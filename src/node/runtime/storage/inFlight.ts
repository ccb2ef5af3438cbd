/**
 * Encodes and verifies the part of a node file that is not final yet: the key's votes, the blocks
 * they refer to, and a recovery checkpoint that no block includes yet.
 *
 * With this data, an imported node resumes as it would after a restart. Without it, the key must
 * abstain at those heights, which stalls a room that needs its vote.
 */
import { fromHex, toHex } from '#core/encoding/bytes'
import { decode, encode } from '#core/encoding/codec'
import type { VoteRow } from '#core/consensus/voteGuard'
import type { AsyncVerifier } from '#core/crypto/verifier'
import { decodeAbstention } from '#core/consensus/abstentionRow'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { Block, CheckpointPayload, Transaction } from '#core/schema'
import type { Genesis } from '#core/schema'
import { blockHash, networkIdOf, proposalBytes, transactionBytes } from '#core/crypto/signing'
import { ByteListType, ByteVectorType, ContainerType, ListCompositeType, UintNumberType } from '#core/encoding/ssz'
import { isAuthority } from '#core/transactions/rule'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { pendingCheckpoint } from '../../ports.ts'
import type { FinalPointer, NodeStore, Stored, StoredBlock } from '../../ports.ts'
import { subjectsOf } from '../../storage/blockSubjects.ts'

/**
 * The maximum length of each list and byte string. In practice the file size limit applies first.
 */
const MAX_LENGTH = 2 ** 28
/**
 * The kinds of vote record. A kind is encoded as its index in this list. The check against
 * conflicting votes accepts the records of one height in this order.
 */
const KINDS = ['propose', 'notarise', 'finalise', 'rest', 'fallback'] as const

const Bytes = new ByteListType(MAX_LENGTH)
const Hash = new ByteVectorType(32)
const Row = new ContainerType({ kind: new UintNumberType(1), height: new UintNumberType(4), hash: Hash, parent: Hash })
const Encoded = new ContainerType({
  /** The key's vote records above the final block. The list is empty if they are unknown. */
  votes: new ListCompositeType(Row, MAX_LENGTH),
  blocks: new ListCompositeType(Bytes, MAX_LENGTH),
  /** The encoded checkpoint transaction, or empty if there is none. */
  checkpoint: Bytes
})

export interface InFlight {
  votes: VoteRow[] | null
  blocks: StoredBlock[]
  /** The encoded checkpoint transaction and the hash of the block that it finalises. */
  checkpoint: { hex: string; hash: string } | null
}

export const NOTHING_IN_FLIGHT: InFlight = { votes: null, blocks: [], checkpoint: null }

/**
 * Encodes the unfinalised data of a store.
 * @returns null if there is none
 */
export function collectInFlight({ final, blocks, votes }: Stored, withVotes: boolean): Uint8Array | null {
  const rows = withVotes ? votes : []
  if (rows.length === 0 && pendingCheckpoint(final) === undefined) return null
  return encode(Encoded, {
    votes: rows.map(({ kind, height, hash, parent }) => ({
      kind: KINDS.indexOf(kind),
      height,
      hash: fromHex(hash)!,
      parent: fromHex(parent)!
    })),
    blocks: blocks.filter(({ height }) => withVotes && height > final.height).map(({ bytes }) => bytes),
    checkpoint: fromHex(pendingCheckpoint(final) ?? '')!
  })
}

/** Decodes the unfinalised data and verifies the signatures of its blocks and checkpoint. */
export async function checkInFlight(
  bytes: Uint8Array,
  genesis: Genesis,
  final: FinalPointer,
  verifier: AsyncVerifier
): Promise<Result<InFlight>> {
  const damaged = fail('bad-chain', 'The unfinalised blocks or votes in this file are damaged. Export the node again.')
  const decoded = decode(Encoded, bytes, MAX_LENGTH)
  if (!decoded.ok || decoded.value.votes.some(({ kind }) => kind >= KINDS.length)) return damaged
  const networkId = networkIdOf(genesis)
  const checks = []
  const blocks: StoredBlock[] = []
  for (const blockBytes of decoded.value.blocks) {
    const block = decode(Block, blockBytes)
    if (!block.ok || block.value.header.height <= final.height) return damaged
    const { header, signature } = block.value
    const hash = blockHash(networkId, header)
    checks.push({ publicKey: header.proposer, message: proposalBytes(networkId, hash), signature })
    blocks.push(storedBlockOf(toHex(hash), header.height, blockBytes))
  }
  let checkpoint: InFlight['checkpoint'] = null
  if (decoded.value.checkpoint.length > 0) {
    const transaction = decode(Transaction, decoded.value.checkpoint)
    if (!transaction.ok) return damaged
    const { kind, payload, sender, signature } = transaction.value
    const target = decode(CheckpointPayload, payload)
    if (kind !== TX_CHECKPOINT || !isAuthority(genesis, sender) || !target.ok || target.value.height > final.height)
      return damaged
    checks.push({ publicKey: sender, message: transactionBytes(networkId, transaction.value), signature })
    checkpoint = { hex: toHex(decoded.value.checkpoint), hash: toHex(target.value.hash) }
  }
  if (!(await verifier.verifyAll(checks)).every(Boolean)) return damaged
  const votes = decoded.value.votes
    .sort((a, b) => a.kind - b.kind)
    .map(({ kind, height, hash, parent }) => ({ kind: KINDS[kind]!, height, hash: toHex(hash), parent: toHex(parent) }))
  return ok({ votes: votes.length === 0 ? null : votes, blocks, checkpoint })
}

/**
 * Writes imported vote records to the store. Each record goes through the usual check against
 * conflicting votes.
 * @param signedUpTo the highest height at which the key has signed, according to the file
 * @returns whether the store now accounts for everything that the key has signed
 */
export async function restoreVotes(
  store: NodeStore,
  votes: readonly VoteRow[] | null,
  signedUpTo: number
): Promise<boolean> {
  const closedUpTo = await store.closedUpTo()
  if (signedUpTo <= closedUpTo) return true
  if (!votes?.some(({ height }) => height >= signedUpTo)) return false
  const newestSerial = Math.max(
    0,
    ...votes.filter(({ kind }) => kind === 'rest').map(({ hash }) => decodeAbstention(hash).serial)
  )
  for (const row of votes.filter(({ height }) => height > closedUpTo)) {
    const isSuperseded = row.kind === 'rest' && decodeAbstention(row.hash).serial < newestSerial
    if (!(await store.castVote(row, [])).ok && !isSuperseded) return false
  }
  return true
}

export function storedBlockOf(hash: string, height: number, bytes: Uint8Array): StoredBlock {
  const block = decode(Block, bytes)
  return { hash, height, bytes, subjects: block.ok ? subjectsOf(block.value) : [] }
}
