/**
 * R19: a validator that left before its first turn to vote notarises nothing. Stored rooms with
 * rules below 8 have light nodes in their validator sets in that way. A full node can have the same
 * record, so it withholds its vote too, and the authority can rely on the chain alone.
 */
import type { BlockEntry, BlockTree } from '../chain/blockTree.ts'
import { AGENT_LEFT } from '../schema.ts'
import type { AgentRecord, Genesis } from '../schema.ts'
import { hasLightMark } from '../transactions/lightMark.ts'
import { recoveryModeOf } from './recoveryMode.ts'
import { lastVoteHeight, MEMBERSHIP_OPEN } from './validatorSet.ts'

/**
 * Whether an agent has left before its first set began, without having acted as a proposer, or has
 * sent nothing but a light node's registration. The rule applies only in an open room with proven
 * recovery. Elsewhere a light node has no weight, nobody could replace the set, or an anchor can anyway.
 */
export function isNonVoter(agent: AgentRecord | null, genesis: Genesis, rulesVersion: number): boolean {
  if (genesis.membership !== MEMBERSHIP_OPEN || recoveryModeOf(genesis, rulesVersion) !== 'proven') return false
  if (agent === null || agent.registeredAt === 0) return false
  const { status, nonce, lastHeartbeat, registeredAt, blocksMade, producer } = agent
  if (nonce === 1) return hasLightMark(agent)
  // A leave sets `lastHeartbeat` to its own height.
  const hasLeftEarly = status === AGENT_LEFT && lastHeartbeat <= lastVoteHeight(registeredAt, genesis)
  return hasLeftEarly && blocksMade === 0 && producer === 0
}

/** Evaluates `isNonVoter` in each state from the final block to `parent`. */
function alongBranch(tree: BlockTree, parent: BlockEntry, publicKey: Uint8Array): boolean[] {
  return [tree.final, ...tree.path(tree.final, parent)].map(entry => {
    const state = tree.stateOf(entry)
    return state !== null && isNonVoter(state.agent(publicKey), tree.rules.genesis, state.rulesVersion)
  })
}

/** Whether this validator must not notarise a child of `parent`. */
export function mustWithholdVote(tree: BlockTree, parent: BlockEntry, publicKey: Uint8Array): boolean {
  return alongBranch(tree, parent, publicKey).includes(true)
}

/**
 * Whether `mustWithholdVote` is certain to hold on that validator's own node, for every block of
 * the round after `notarised`. Its final block is either on this branch or below it, and in the
 * second case the branch on which it would vote passes through this node's final block.
 */
export function isCertainToWithhold(tree: BlockTree, notarised: BlockEntry, publicKey: Uint8Array): boolean {
  return tree.isAncestor(tree.final, notarised) && !alongBranch(tree, notarised, publicKey).includes(false)
}
