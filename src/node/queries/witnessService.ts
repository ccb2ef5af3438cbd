/** Builds the witnesses that a full node serves to clients that check a block without its state. */
import { toHex, utf8 } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { MAX_WITNESS_REPLY } from '#core/limits'
import { blockHashSubject } from '#core/proofs/blockWitness'
import { prove } from '#core/proofs/prove'
import { BlockWitness, PackedBlockWitness } from '#core/proofs/blockWitnessSchema'
import type { WitnessRequest } from '#core/proofs/blockWitnessSchema'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { packWitness } from '#core/state/packedWitness'
import { makeWitness } from '#core/state/witness'
import { encodeMessage } from '#core/encoding/wire'
import { wholeBlock } from '../storage/storedBlock.ts'
import type { NodeCore } from '../full/nodeCore.ts'

/**
 * The number of bytes that a reply reserves for its message kind and for the offsets that encode
 * its lists.
 */
const FRAME_BYTES = 64

/**
 * Builds the witness of a final block. Fails with `nothing-final`, `unknown-block`, `not-yet` (the
 * block is newer than the newest provable state), `state-gone` (the parent's state is no longer in
 * memory), `too-old` or `too-large`.
 */
function buildWitness(
  { tree, rules, networkId, light }: NodeCore,
  { hash: [hash], height }: WitnessRequest
): Result<BlockWitness> {
  const provable = light.provableState()
  if (provable === null) return fail('nothing-final', 'this node has no certified state yet')
  const isFinal = (entry: BlockEntry): boolean => entry === tree.final || tree.isAncestor(entry, tree.final)
  const entry = hash === undefined ? tree.at(height).find(isFinal) : tree.get(toHex(hash))
  if (entry === undefined || entry.height === 0 || !isFinal(entry))
    return fail('unknown-block', 'this node has no such final block in memory')
  if (entry.height > provable.entry.height) return fail('not-yet', 'the block is newer than the newest certified state')
  const parent = tree.get(entry.parent)
  const parentState = parent?.state ?? (parent === undefined ? null : tree.states.get(parent.header.stateRoot))
  if (parent === undefined || parentState === null || entry.transactions === null)
    return fail('state-gone', 'the state before this block is no longer in memory')
  const subject = blockHashSubject(entry.height, entry === provable.entry)
  const proof = prove(networkId, provable.header, provable.entry.state!, subject, () => null)
  if (!proof.ok) return proof
  const block = wholeBlock(entry)
  const witness = makeWitness(rules, parentState, block)
  if (!witness.ok) return witness
  return ok({ proof: proof.value, parent: parent.height === 0 ? [] : [parent.header], block, witness: witness.value })
}

const TOO_LARGE = fail('too-large', 'the witness does not fit into one message')

const fits = (bytes: number): boolean => bytes <= MAX_WITNESS_REPLY - FRAME_BYTES

/**
 * Returns a block with its unpacked witness, or `too-large` if they do not fit into one message.
 */
export function witnessOf(core: NodeCore, request: WitnessRequest): Result<BlockWitness> {
  const built = buildWitness(core, request)
  return built.ok && !fits(BlockWitness.value_serializedSize(built.value)) ? TOO_LARGE : built
}

function packedWitnessOf(core: NodeCore, request: WitnessRequest): Result<PackedBlockWitness> {
  const built = buildWitness(core, request)
  if (!built.ok) return built
  const packed = { ...built.value, witness: packWitness(built.value.witness) }
  return fits(PackedBlockWitness.value_serializedSize(packed)) ? ok(packed) : TOO_LARGE
}

/** Returns the encoded reply to a witness request. */
export function witnessReply(core: NodeCore, request: WitnessRequest): Uint8Array {
  const packed = packedWitnessOf(core, request)
  const reply = packed.ok ? { found: [packed.value], code: new Uint8Array(0) } : { found: [], code: utf8(packed.code) }
  return encodeMessage('packedWitnessReply', reply)
}
