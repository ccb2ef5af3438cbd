/**
 * Tracks the head selected by the fork choice, and emits an event when the chain reorganises,
 * stalls or resumes.
 */
import type { BlockEntry } from '../../core/chain/blockTree'
import { nextContext, transactionRules } from '../../core/chain/execute'
import { TX_HEARTBEAT } from '../../core/state/transactions'
import type { Contact } from './contact'
import type { Desk } from '../desk'
import { heartbeatLag } from '../wishes/ownTransactions'

export class HeadWatch {
  #stalled = false

  constructor(
    readonly desk: Desk,
    readonly contact: Contact
  ) {}

  get stalled(): boolean {
    return this.#stalled
  }

  follow(now: number): void {
    const { desk } = this
    const head = desk.rounds.head(now)
    const before = desk.head
    desk.head = head
    if (head !== before && !desk.tree.isAncestor(before, head) && before.height > 0) this.#tellOfReorg(before, head)
    if (head !== before && head.height > desk.tree.final.height + heartbeatLag(desk.genesis)) this.#dropVoidHeartbeats(head)
    const stalled = desk.rounds.stalledSince(now) !== null
    if (stalled === this.#stalled) return
    this.#stalled = stalled
    const { present, weight } = this.contact.present(now)
    const height = desk.rounds.round
    desk.event(stalled ? { kind: 'stalled', height, present, total: weight } : { kind: 'resumed', height })
  }

  /**
   * Removes heartbeats that are invalid at the new head from the mempool.
   *
   * On a long tentative chain, a heartbeat refers to a tentative block and becomes invalid if that
   * block is reorganised away. Left in the mempool, it would stop its sender from sending a new
   * one, and every online agent would appear inactive on the chain.
   */
  #dropVoidHeartbeats(head: BlockEntry): void {
    const { mempool, rules } = this.desk
    const { check } = transactionRules(rules)
    const context = nextContext(rules, head.state!, head.hashBytes)
    mempool.prune(transaction => {
      const failure = transaction.kind === TX_HEARTBEAT ? check(context, transaction) : null
      return failure?.code === 'foreign-heartbeat' || failure?.code === 'stale-heartbeat'
    })
  }

  #tellOfReorg(before: BlockEntry, head: BlockEntry): void {
    const { tree } = this.desk
    let ancestor: BlockEntry | undefined = before
    while (ancestor !== undefined && !tree.isAncestor(ancestor, head)) ancestor = tree.get(ancestor.parent)
    const ancestorHeight = ancestor?.height ?? tree.final.height
    // A lower head on the same branch means that a stalled round has ended, which is not a
    // reorganisation.
    if (ancestor === head) return
    this.desk.event({ kind: 'reorg', height: head.height, hash: head.hash, depth: before.height - ancestorHeight, ancestorHeight })
  }
}
