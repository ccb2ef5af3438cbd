/**
 * Chooses the block at which the authority forces a restart.
 *
 * Validators next vote only for a branch that carries the checkpoint (R15), and each gets one block
 * per parent (R6). All of them may have used theirs before the checkpoint arrives, so the authority
 * picks a block on which it can still propose.
 */
import type { BlockEntry } from '#core/chain/blockTree'
import type { NodeContext } from '../base/nodeContext.ts'

/**
 * A proposal that is not in the tree after this many slots was refused by the store or lost with the
 * chain, so waiting for it does not help.
 */
const MAX_STORING_SLOTS = 7

/**
 * @param askedAt when the restart was asked for
 * @returns null until the authority's own proposal is stored, or its round has ended or stalled
 */
export function restartBlock(context: NodeContext, askedAt: number, now: number): BlockEntry | null {
  const { rounds, tree } = context
  const head = rounds.head(now)
  const locked = rounds.anchorLock?.block ?? head
  const base = locked.height > head.height ? locked : head
  // Before a stall, the others may be about to finalise a rival of the authority's own block.
  const isStalled = rounds.stalledSince(now) !== null
  const block = isStalled ? ownTipOn(context, base) : base
  const hasProposed = rounds.peek(block.height + 1)?.proposedOn.has(block.hash) === true
  const isOverdue = isStalled && now >= askedAt + MAX_STORING_SLOTS * tree.final.state!.config.slotMs
  return hasProposed && !isOverdue ? null : block
}

/** Follows this node's own blocks, which lie above the head if its clock has been set back. */
function ownTipOn(context: NodeContext, parent: BlockEntry): BlockEntry {
  const { publicKey, tree } = context
  const child = tree
    .proposedBy({ height: parent.height + 1, proposer: publicKey })
    .find(entry => entry.parent === parent.hash && tree.stateOf(entry) !== null)
  return child === undefined ? parent : ownTipOn(context, child)
}
