/**
 * Asks full nodes why a light node's transactions are stuck, and finds those that stay rejected.
 *
 * A reply proves nothing, and need not. It only makes the node sign a filler, and the chain still
 * decides between the two. Peers take turns, so an honest one contradicts a liar before that.
 */
import { fromUtf8 } from '#core/encoding/bytes'
import { MAX_SUBMIT_TRANSACTIONS } from '#core/limits'
import { fail } from '#core/result'
import type { Failure } from '#core/result'
import type { Transaction } from '#core/schema'
import { STATE_ERRORS } from '#core/transactions/rule'
import type { PeerId } from '../ports.ts'
import type { LightContext } from './lightContext.ts'

/**
 * The final blocks for which peers must go on rejecting a transaction. Meanwhile what it needs, such as its
 * recipient's registration, can still arrive.
 */
const REJECTED_BLOCKS = 2
/** The final blocks between two questions while nothing is rejected. It spares a busy server, and one that cannot answer. */
const QUIET_BLOCKS = 4

interface Listener {
  /** Peers have rejected the transaction for long enough to cancel it. */
  onRejected(transaction: Transaction, reason: Failure): void
  /** A rejected transaction has become valid, but mempools may have dropped it. */
  onValidAgain(): void
}

/** A code that this release does not know is not shown, because a peer could put any text there. */
const reasonFor = (code: string | null): Failure => fail(STATE_ERRORS.find(known => known === code) ?? 'rejected')

export class RejectionWatch {
  readonly #context: LightContext
  readonly #listener: Listener
  /** The height since which every reply has rejected a transaction. */
  readonly #rejectedSince = new WeakMap<Transaction, number>()
  #quietUntil = 0
  #lastPeer: PeerId | null = null

  constructor(context: LightContext, listener: Listener) {
    this.#context = context
    this.#listener = listener
  }

  /**
   * Call this for each new final height at which the backlog has not moved.
   * @param backlog the pending transactions, in nonce order
   */
  noteStuck(backlog: readonly Transaction[], height: number): void {
    const isAnyRejected = backlog.some(transaction => this.#rejectedSince.has(transaction))
    if (height < this.#quietUntil && !isAnyRejected) return
    const peer = this.#nextPeer()
    if (peer === null) return
    this.#quietUntil = height + QUIET_BLOCKS
    this.#ask(peer, backlog, height)
  }

  /** Other requests share the round-robin order, which could therefore give the same peer every time. */
  #nextPeer(): PeerId | null {
    const peer = this.#context.nextFullPeer()
    this.#lastPeer = peer === this.#lastPeer ? this.#context.nextFullPeer() : peer
    return this.#lastPeer
  }

  /** Asks about a backlog in several requests, each once the peer has answered the one before. */
  #ask(peer: PeerId, backlog: readonly Transaction[], height: number): void {
    const transactions = backlog.slice(0, MAX_SUBMIT_TRANSACTIONS)
    if (transactions.length === 0) return
    this.#context.ask(peer, 'rehearsalRequest', { transactions }, answer => {
      if (!answer.ok) return
      const { finalHeight, codes } = answer.value
      // A peer that is behind would judge by an old state.
      if (finalHeight < height || codes.length !== transactions.length) return
      for (const [index, transaction] of transactions.entries()) this.#noteCode(transaction, codes[index]!, height)
      this.#ask(peer, backlog.slice(MAX_SUBMIT_TRANSACTIONS), height)
    })
  }

  #noteCode(transaction: Transaction, code: Uint8Array, height: number): void {
    if (code.length === 0) {
      if (this.#rejectedSince.delete(transaction)) this.#listener.onValidAgain()
      return
    }
    const since = this.#rejectedSince.get(transaction) ?? height
    this.#rejectedSince.set(transaction, since)
    if (height >= since + REJECTED_BLOCKS) this.#listener.onRejected(transaction, reasonFor(fromUtf8(code)))
  }
}
