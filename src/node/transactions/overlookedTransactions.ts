/**
 * Decides when a node gossips a resubmitted transaction although it holds it already. A follower can only
 * resubmit to its server. If the validators have missed the server's gossip, or took their seats after it,
 * the transaction would otherwise wait until the server itself proposes.
 */
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import { MAX_BLOCK_POSTS } from '#core/limits'
import type { Transaction } from '#core/schema'
import type { NodeContext } from '../base/nodeContext.ts'

/** The final blocks between two repeats of a transaction. The first may have been proposed before the gossip. */
const BLOCKS_BETWEEN_REPEATS = 2

export class OverlookedTransactions {
  private readonly context: NodeContext
  /** The final height at which each transaction in the mempool was first submitted here, or last repeated. */
  readonly #heights = new WeakMap<Transaction, number>()

  constructor(context: NodeContext) {
    this.context = context
  }

  /**
   * Call this for each submitted transaction, after the mempool has been offered it.
   * @returns whether to gossip it again
   */
  noteSubmitted(submitted: Transaction): boolean {
    const held = this.context.mempool.find(submitted)
    if (held === null) return false
    const { height } = this.context.tree.final
    const since = this.#heights.get(held)
    const isDue = since !== undefined && height >= since + BLOCKS_BETWEEN_REPEATS && this.#isOverlooked(held)
    if (since === undefined || isDue) this.#heights.set(held, height)
    return isDue
  }

  #isOverlooked({ sender, nonce }: Transaction): boolean {
    const { mempool, rounds, tree } = this.context
    // A validator resubmits to the proposers itself.
    if (rounds.setAt(rounds.round)?.weights.has(cachedHex(sender)) === true) return false
    const isBehindGap = nonce >= mempool.nextNonce(sender, tree.final.state?.agent(sender)?.nonce ?? 0)
    const latest = tree.final.transactions ?? []
    // More gossip would only burden a room whose blocks are full.
    const wasBusy = latest.length >= MAX_BLOCK_POSTS
    const wasServed = latest.some(included => equalBytes(included.sender, sender))
    return !isBehindGap && !wasBusy && !wasServed
  }
}
