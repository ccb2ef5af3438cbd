/** Builds the view of a block check, which re-executes a block against its witness. */
import { fromHex, toHex } from '#core/encoding/bytes'
import type { ChainRules } from '#core/chain/execute'
import { encode } from '#core/encoding/codec'
import type { SignatureCheck } from '#core/crypto/ed25519'
import { reexecuteBlock, openBlockWitness, blockHashSubject } from '#core/proofs/blockWitness'
import type { BlockWitness, WitnessRequest } from '#core/proofs/blockWitnessSchema'
import { formatSubject } from '#core/proofs/subject'
import { ok } from '#core/result'
import type { Result } from '#core/result'
import { StateWitness } from '#core/state/witnessSchema'
import type { BlockCheck } from '#shared/chain/audit'
import type { CheckedBlock } from '../light/messages.ts'
import { toBlockId } from '../queries/blockId.ts'

/** @returns null if the argument is neither a valid height nor a valid hash */
export function witnessRequest(heightOrHash: number | string): WitnessRequest | null {
  const id = toBlockId(heightOrHash)
  if (id === null) return null
  return typeof id === 'number' ? { hash: [], height: id } : { hash: [fromHex(id)!], height: 0 }
}

export function blockCheck({ verdict, witness, provedAt }: CheckedBlock): BlockCheck {
  const { height, hash, oldRoot, newRoot, transactions, signatures, nodes, finding } = verdict
  // Names what to prove to show that this block is on the chain: its hash as recorded in the state.
  // This works even for the current head, which will have a child by the time the user requests the
  // proof.
  const place = formatSubject(blockHashSubject(height, false))
  const witnessBytes = encode(StateWitness, witness.witness).length
  return {
    height,
    hash: toHex(hash),
    oldRoot: toHex(oldRoot),
    newRoot: toHex(newRoot),
    transactions,
    signatures,
    nodes,
    witnessBytes,
    provedAt,
    place,
    finding
  }
}

/**
 * Checks a block on a full node. The node builds the witness itself, but the check uses only the
 * witness and not the node's state.
 */
export function checkLocalWitness(
  rules: ChainRules,
  request: WitnessRequest,
  witness: BlockWitness,
  verify: (check: SignatureCheck) => boolean
): Result<CheckedBlock> {
  const opened = openBlockWitness(rules, request, witness)
  if (!opened.ok) return opened
  const verdict = reexecuteBlock(rules, witness, verify)
  return verdict.ok ? ok({ verdict: verdict.value, witness, provedAt: opened.value.state.height }) : verdict
}
