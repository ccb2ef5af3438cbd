/** Builds proofs, for users and light nodes, against a full node's newest certified state. */
import { fromUtf8, toHex, utf8 } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { MAX_VALUE_BYTES } from '#core/proofs/proofSchema'
import { AGENTS_PATH, prove } from '#core/proofs/prove'
import type { BlockBody } from '#core/proofs/prove'
import type { ProofReply, StateProof } from '#core/proofs/proofSchema'
import { formatSubject, parseSubject } from '#core/proofs/subject'
import { fail } from '#core/result'
import type { Result } from '#core/result'
import { AgentRecord } from '#core/schema'
import type { BlockRecord } from '#core/schema'
import { encodeMessage } from '#core/encoding/wire'
import type { NodeCore } from '../full/nodeCore.ts'

export type Prover = Pick<NodeCore, 'networkId' | 'tree' | 'light'>

/**
 * The data that one proof needs from the store. It consists of the block that contains the
 * transaction, and the records of the 256 consecutive blocks (the era) that include the proved
 * block.
 */
export interface StoredProofData {
  body: BlockBody | null
  era: number | null
  records: readonly BlockRecord[] | null
}

const REGISTRY = formatSubject({ kind: 'state', path: AGENTS_PATH })

const NOTHING_STORED: StoredProofData = { body: null, era: null, records: null }

/**
 * @param text the subject in text form (core/proofs/subject.ts)
 * @returns the proof, `nothing-final` before the first certificate, or the failure from
 *   `parseSubject` or `prove`
 */
export function proofOf(core: Prover, text: string, stored: StoredProofData = NOTHING_STORED): Result<StateProof> {
  const subject = parseSubject(text)
  if (!subject.ok) return subject
  const provable = core.light.provableState()
  if (provable === null) return fail('nothing-final', 'this node has no certified state yet')
  // Encoding a large registry only to find that it does not fit would cost 10 ms for every tab.
  if (text === REGISTRY && provable.entry.state!.agentCount * AgentRecord.minSize > MAX_VALUE_BYTES)
    return fail('too-large', 'the registry is too large to prove; request one agent')
  const body = (block: Uint8Array | number): BlockBody | null => bodyOf(core.tree, block, provable.entry) ?? stored.body
  return prove(core.networkId, provable.header, provable.entry.state!, subject.value, body, era =>
    era === stored.era ? stored.records : null
  )
}

export function proofReply(core: Prover, subject: Uint8Array): ProofReply {
  return replyOf(proofOf(core, fromUtf8(subject) ?? ''))
}

export function replyOf(proof: Result<StateProof>): ProofReply {
  return proof.ok ? { proof: [proof.value], code: new Uint8Array(0) } : { proof: [], code: utf8(proof.code) }
}

/** Returns `proofReply` as an encoded message. */
export function answerProof(core: Prover, subject: Uint8Array): Uint8Array {
  return encodeMessage('proofReply', proofReply(core, subject))
}

/**
 * Returns a block's body only if the block is final, because a block on another branch cannot be
 * proved.
 */
function bodyOf(tree: Prover['tree'], block: Uint8Array | number, provedBlock: BlockEntry): BlockBody | null {
  let entry = typeof block === 'number' ? provedBlock : tree.get(toHex(block))
  if (typeof block === 'number') while (entry !== undefined && entry.height > block) entry = tree.get(entry.parent)
  if (entry?.transactions == null || (entry !== provedBlock && !tree.isAncestor(entry, tree.final))) return null
  return { header: entry.header, transactions: entry.transactions }
}
