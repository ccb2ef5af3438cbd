/** Builds and signs the authority's recovery checkpoint: its block and its validator set (R14). */
import { equalBytes, fromHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import { anchorOf, withAnchorSeat } from '#core/consensus/anchor'
import { seatLimit, survivors } from '#core/consensus/committee'
import { agentsWithWeight } from '#core/consensus/validatorSet'
import { MAX_TENTATIVE_HEIGHTS, MAX_VALIDATORS } from '#core/limits'
import { assert, fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { AGENT_ACTIVE, CheckpointPayload } from '#core/schema'
import type { Transaction, ValidatorEntry } from '#core/schema'
import { signTransaction } from '#core/crypto/signing'
import { agentsWithKeys } from '#core/state/agentOrdering'
import { spaceOf } from '#core/state/provedSpace'
import type { WorldState } from '#core/state/worldState'
import { isAuthority } from '#core/transactions/rule'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import type { NodeContext } from '../base/nodeContext.ts'

/**
 * The input for a new recovery checkpoint: the block to declare final, and the agents to leave out
 * of the new validator set.
 */
export interface CheckpointRequest {
  target: BlockEntry
  /**
   * The public keys (hex) of agents to leave out of the new validator set even if they are online.
   */
  without: ReadonlySet<string>
}

export function composeCheckpoint(context: NodeContext, request: CheckpointRequest, now: number): Result<Transaction> {
  const { genesis, publicKey, tree } = context
  if (!isAuthority(genesis, publicKey))
    return fail('not-authority', 'only the authority of this network can sign a checkpoint')
  let block = request.target
  // Limit how far above the final block the checkpoint can be. An honest node never builds more
  // than `MAX_TENTATIVE_HEIGHTS` blocks without a quorum.
  while (block.height > tree.final.height + MAX_TENTATIVE_HEIGHTS) block = tree.get(block.parent)!
  const { height, hashBytes, state } = block
  assert(state !== null, 'the block to checkpoint must have been executed')
  const own = state.agent(publicKey)
  if (own === null || height === 0) return fail('too-early', 'the chain has no block to checkpoint yet')
  const validators = chooseValidators(context, { height, state }, request, now)
  const payload = encode(CheckpointPayload, { height, hash: hashBytes, validators })
  const unsigned = { kind: TX_CHECKPOINT, sender: publicKey, nonce: own.nonce, fee: 0n, payload }
  return ok(signTransaction(context.networkId, unsigned, context.signer))
}

/** Returns the validators that follow the checkpointed block, chosen from the agents that are present. */
function chooseValidators(
  context: NodeContext,
  { height, state }: { height: number; state: WorldState },
  { without }: CheckpointRequest,
  now: number
): ValidatorEntry[] {
  const since = context.presentSince(now)
  const eligible = context.recentlySeen.filter(key => context.isPresent(key, since) && !without.has(key))
  const { genesis } = context
  const { named, self } = weighValidators(context, { height, state }, eligible)
  const set = anchorOf(genesis) === null ? named : [...withAnchorSeat(named, self, seatLimit(genesis))]
  // If fewer than `minCommittee` validators remain, the authority becomes the only one. A set of
  // two or three would lose its quorum as soon as one more member left. Nor would it be safer,
  // because the authority can replace it with another checkpoint.
  const isSelf = ({ publicKey }: ValidatorEntry): boolean => equalBytes(publicKey, self.publicKey)
  const isTooFew = state.features.recovery && set.length < genesis.minCommittee && set.some(isSelf)
  // The authority can always vote at the heights after its own checkpoint, even if its protection
  // against double signing has blocked its votes so far.
  return isTooFew || set.length === 0 ? [self] : set
}

/** Returns the entries of those agents (hex keys) that may vote, and the authority's own, whether or not it is among them. */
export function weighValidators(
  { genesis, publicKey }: NodeContext,
  { height, state }: { height: number; state: WorldState },
  agents: readonly string[]
): { named: ValidatorEntry[]; self: ValidatorEntry } {
  const keys = agents.map(key => fromHex(key)!)
  const records = agentsWithKeys(state, keys).map(({ record }) => record)
  const active = records.filter(({ status }) => status === AGENT_ACTIVE)
  // Keep only the agents that have voting weight under the room's membership rule. In a room
  // where weight comes from an invitation, stake or disk space, a new key must not gain weight
  // just because other validators have left.
  const weighed = agentsWithWeight(active, spaceOf(state), height, genesis.membership)
  const voters = genesis.committeeSize === 0 ? weighed.slice(0, MAX_VALIDATORS) : survivors(weighed, state, genesis)
  const named = voters.map(({ agent, weight }) => ({ publicKey: agent.publicKey, weight }))
  return { named, self: named.find(each => equalBytes(each.publicKey, publicKey)) ?? { publicKey, weight: 1 } }
}
