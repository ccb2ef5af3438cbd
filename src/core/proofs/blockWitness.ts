/**
 * Verifies a block on a node that holds no state. A block witness contains the block, its parent's
 * header, the parts of the parent state that the block reads, and a proof that the block is final.
 * The receiver re-executes the block and compares the result with the state root in its header.
 */
import { equalBytes } from '../encoding/bytes.ts'
import type { ChainRules } from '../chain/execute.ts'
import type { SignatureCheck } from '../crypto/ed25519.ts'
import { genesisTrust, lightNetwork } from '../light/stateHeader.ts'
import type { InspectedHeader } from '../light/stateHeader.ts'
import { fail, ok } from '../result.ts'
import type { Failure, Result } from '../result.ts'
import type { Block } from '../schema.ts'
import { blockHash, transactionRoot } from '../crypto/signing.ts'
import { inspectTransaction } from '../transactions/dispatcher.ts'
import { BAD_PROPOSER_SIGNATURE, checkWitness } from '../state/witness.ts'
import type { WitnessError } from '../state/witness.ts'
import { recentHashPath } from './prove.ts'
import type { Subject } from './subject.ts'
import { openProof } from './verifyProof.ts'
import type { BlockWitness, WitnessRequest } from './blockWitnessSchema.ts'

/** The result of re-executing a block on its witness. */
export interface BlockVerdict {
  height: number
  hash: Uint8Array
  oldRoot: Uint8Array
  newRoot: Uint8Array
  transactions: number
  /** The number of signatures, counting those of the transactions and the proposer. */
  signatures: number
  /** The number of Merkle nodes of the parent state that the witness contains. */
  nodes: number
  /**
   * Null if the block is a valid transition from `oldRoot` to `newRoot`. Otherwise, the reason why
   * the block is invalid despite being finalised.
   */
  finding: { code: WitnessError; detail: string } | null
}

/**
 * Returns what must be proved to confirm a block's hash: the newest final block itself or, for an
 * older block, its record in the state.
 */
export const blockHashSubject = (height: number, isHead: boolean): Subject =>
  isHead ? { kind: 'head' } : { kind: 'state', path: recentHashPath(height) }

/**
 * Checks that a witness belongs to the requested block and that the block is on the final chain.
 * Any failure here is the sender's fault.
 * @returns the state header, whose signatures the caller must verify before trusting anything else.
 *   Fails with `other-subject`, `other-block`, `other-parent`, `other-body` or the proof's own
 *   error.
 */
export function openBlockWitness(
  rules: ChainRules,
  request: WitnessRequest,
  { proof, parent: [parent], block }: BlockWitness
): Result<InspectedHeader> {
  const { header } = block
  const hash = blockHash(rules.networkId, header)
  const [requestedHash] = request.hash
  if (requestedHash === undefined ? header.height !== request.height : !equalBytes(hash, requestedHash))
    return fail('other-subject', 'the witness is not for the requested block')
  const isHead = proof.claim.length === 0
  const opened = openProof(lightNetwork(rules.genesis), blockHashSubject(header.height, isHead), proof)
  if (!opened.ok) return opened
  const provedHash = isHead ? blockHash(rules.networkId, proof.header.header) : (opened.value.value as Uint8Array)
  if (!equalBytes(provedHash, hash)) return fail('other-block', 'this block is not on the final chain')
  const parentHash = parent === undefined ? rules.networkId : blockHash(rules.networkId, parent)
  if (!equalBytes(header.parent, parentHash) || (parent === undefined) !== (header.height === 1))
    return fail('other-parent', 'the parent header does not match the block')
  return equalBytes(transactionRoot(block.transactions), header.txRoot)
    ? ok(opened.value.stateHeader)
    : fail('other-body', 'the transactions do not match the block header')
}

/**
 * Re-executes a block on its witness.
 * @param blockWitness a witness that has passed `openBlockWitness`
 * @returns the verdict on the block, or a failure if the witness itself is faulty, which implies
 *   nothing about the block
 */
export function reexecuteBlock(
  rules: ChainRules,
  blockWitness: BlockWitness,
  verify: (check: SignatureCheck) => boolean
): Result<BlockVerdict> {
  const { parent, block, witness } = blockWitness
  const { header, transactions } = block
  const oldRoot = parent[0]?.stateRoot ?? genesisTrust(rules.genesis).stateRoot
  const result = checkWitness(rules, oldRoot, block, witness, verify)
  if (!result.ok && isSendersFault(result)) return result
  const verdict = {
    height: header.height,
    hash: blockHash(rules.networkId, header),
    oldRoot,
    newRoot: header.stateRoot,
    transactions: transactions.length
  }
  const signatures = 1 + transactions.reduce((sum, transaction) => sum + countSignatures(rules, transaction), 0)
  const finding = result.ok ? null : { code: result.code as WitnessError, detail: result.detail }
  return ok({ ...verdict, signatures, nodes: witness.leaves.length, finding })
}

/**
 * Whether a failure is blamed on the peer that sent the witness, rather than on the block. No hash
 * covers the witness or the proposer's signature, so the peer could have altered them. A bad
 * transaction signature is the block's fault, because the transaction root covers it.
 */
function isSendersFault({ code, detail }: Failure): boolean {
  const witnessErrors: readonly string[] = [
    'malformed-witness',
    'wrong-old-root',
    'incomplete-witness'
  ] satisfies WitnessError[]
  return witnessErrors.includes(code) || (code === 'bad-signature' && detail === BAD_PROPOSER_SIGNATURE)
}

function countSignatures(rules: ChainRules, transaction: Block['transactions'][number]): number {
  const checks = inspectTransaction(rules.networkId, transaction)
  return checks.ok ? checks.value.length : 0
}
