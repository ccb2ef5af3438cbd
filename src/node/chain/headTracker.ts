/**
 * Tracks the head selected by the fork choice, and emits an event when the chain reorganises,
 * stalls or resumes.
 */
import type { BlockEntry } from '#core/chain/blockTree'
import { nextContext, transactionRules } from '#core/chain/execute'
import { TX_HEARTBEAT } from '#core/transactions/dispatcher'
import type { PeerContact } from '../network/peerContact.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import { heartbeatLag } from '../transactions/fullAccount.ts'

export class HeadTracker {
  readonly context: NodeContext
  readonly contact: PeerContact
  #stalled = false

  constructor(context: NodeContext, contact: PeerContact) {
    this.context = context
    this.contact = contact
  }

  get stalled(): boolean {
    return this.#stalled
  }

  follow(now: number): void {
    const { context } = this
    const head = context.rounds.head(now)
    const before = context.head
    context.head = head
    if (head !== before && !context.tree.isAncestor(before, head) && before.height > 0) this.#reportReorg(before, head)
    if (head !== before && head.height > context.tree.final.height + heartbeatLag(context.genesis))
      this.#dropInvalidHeartbeats(head)
    const stalled = context.rounds.stalledSince(now) !== null
    if (stalled === this.#stalled) return
    this.#stalled = stalled
    const { present, weight } = this.contact.present(now)
    const height = context.rounds.round
    context.event(stalled ? { kind: 'stalled', height, present, total: weight } : { kind: 'resumed', height })
  }

  /**
   * Removes from the mempool the heartbeat transactions that are invalid at the new head. A
   * heartbeat may refer to an unfinalised block, and becomes invalid if a reorganisation drops that
   * block. An invalid heartbeat in the mempool would stop its sender from sending a new one. Agents
   * that are online would then appear inactive on the chain.
   */
  #dropInvalidHeartbeats(head: BlockEntry): void {
    const { mempool, rules } = this.context
    const { check } = transactionRules(rules)
    const transactionContext = nextContext(rules, head.state!, head.hashBytes)
    mempool.prune(transaction => {
      const failure = transaction.kind === TX_HEARTBEAT ? check(transactionContext, transaction) : null
      return failure?.code === 'foreign-heartbeat' || failure?.code === 'stale-heartbeat'
    })
  }

  #reportReorg(before: BlockEntry, head: BlockEntry): void {
    const { tree } = this.context
    let ancestor: BlockEntry | undefined = before
    while (ancestor !== undefined && !tree.isAncestor(ancestor, head)) ancestor = tree.get(ancestor.parent)
    const ancestorHeight = ancestor?.height ?? tree.final.height
    // The head moves back along its own branch when a stalled round ends, because the blocks built
    // during the stall are not notarised. That is not a reorganisation.
    if (ancestor === head) return
    this.context.event({
      kind: 'reorg',
      height: head.height,
      hash: head.hash,
      depth: before.height - ancestorHeight,
      ancestorHeight
    })
  }
}
