/** Decides, by the state of the chain, which transactions of any sender enter and leave the mempool. */
import type { BlockEntry } from '#core/chain/blockTree'
import { nextContext, transactionRules } from '#core/chain/execute'
import { cachedHex, toHex } from '#core/encoding/bytes'
import { fail } from '#core/result'
import type { Failure } from '#core/result'
import type { Transaction } from '#core/schema'
import { payloadOf, TX_HEARTBEAT } from '#core/transactions/dispatcher'
import type { NodeContext } from '../base/nodeContext.ts'
import { idOf } from './journal.ts'
import { byNonce } from './pendingTransactions.ts'
import { Rehearsal } from './rehearsal.ts'

/**
 * The maximum number of hashes of abandoned blocks that are remembered. It is twice HEIGHT_WINDOW,
 * the length of the longest unfinalised branch that a node can hold.
 */
const MAX_ORPHANED_HASHES = 512
/** The number of final blocks for which a mempool holds transactions that wait for a missing nonce. */
export const NONCE_GAP_BLOCKS = 128

/** Returns the height of the block that a heartbeat refers to. */
const namedHeight = (heartbeat: Transaction): number => payloadOf(heartbeat, 'heartbeat')!.height

export class MempoolKeeper {
  readonly context: NodeContext
  /** The hashes of blocks on abandoned branches, oldest first. */
  readonly #orphanedHashes = new Set<string>()
  /** The final height at which each pooled transaction was first found behind a missing nonce. */
  #blockedSince = new Map<Transaction, number>()

  constructor(context: NodeContext) {
    this.context = context
  }

  /** @returns the reason for rejection, or null if the transaction was added */
  add(transaction: Transaction): Failure | null {
    return this.checkOnTip(transaction) ?? this.context.mempool.add(transaction)
  }

  /** Returns the reason for which the chain's state keeps a transaction out of the mempool, if any. */
  checkOnTip(transaction: Transaction): Failure | null {
    const { mempool, rules, tip } = this.context
    const { check } = transactionRules(rules)
    const onTip = nextContext(rules, tip.state!, tip.hashBytes)
    const failure = check(onTip, transaction)
    const waitsForOthers =
      failure?.code === 'nonce-gap' || (failure?.code === 'unknown-sender' && mempool.of(transaction.sender).length > 0)
    if (failure !== null && !waitsForOthers) return failure
    if (waitsForOthers && !this.#canPayFees(transaction)) return fail('insufficient-balance')
    // An expired heartbeat would occupy its nonce, and keep out the heartbeat that replaces it.
    if (failure?.code === 'nonce-gap' && transaction.kind === TX_HEARTBEAT && namedHeight(transaction) < onTip.height) {
      const inTurn = check(onTip, { ...transaction, nonce: onTip.state.agent(transaction.sender)!.nonce })
      if (inTurn?.code === 'stale-heartbeat') return inTurn
    }
    // A heartbeat that refers to a block on an abandoned branch is invalid at any nonce. Peers that
    // still follow that branch keep relaying it.
    return this.#namesOrphanedBlock(transaction)
      ? fail('foreign-heartbeat', 'the heartbeat names a block on an abandoned branch')
      : null
  }

  /**
   * Whether the sender can pay this fee and those of its other pending transactions. A fee evicts
   * cheaper transactions, so it must be covered even while the rest cannot be checked yet.
   */
  #canPayFees({ sender, nonce, fee }: Transaction): boolean {
    if (fee === 0n) return true
    const { genesis, mempool, tip } = this.context
    const record = tip.state!.agent(sender) ?? { nonce: 0, balance: genesis.registrationGrant }
    const others = mempool.of(sender).filter(other => other.nonce >= record.nonce && other.nonce !== nonce)
    return others.reduce((sum, other) => sum + other.fee, fee) <= record.balance
  }

  #namesOrphanedBlock(transaction: Transaction): boolean {
    const named = this.#orphanedHashes.size > 0 ? payloadOf(transaction, 'heartbeat') : null
    return named !== null && this.#orphanedHashes.has(toHex(named.hash))
  }

  /**
   * Removes the transactions that are final or that no block can include:
   * - A transaction with the sender's next nonce that the chain rejects, because it would block all
   *   later nonces.
   * - A heartbeat that names an orphaned or expired block, because it is invalid at any nonce.
   * - A transaction that has waited too long for a missing nonce.
   * @param orphaned the blocks that have just been orphaned
   */
  prune(orphaned: readonly BlockEntry[]): void {
    const { mempool, rules, tree } = this.context
    const { state, hashBytes } = tree.final
    const { check } = transactionRules(rules)
    const txContext = nextContext(rules, state!, hashBytes)
    for (const { hash } of orphaned) this.#orphanedHashes.add(hash)
    for (const oldest of this.#orphanedHashes) {
      if (this.#orphanedHashes.size <= MAX_ORPHANED_HASHES) break
      this.#orphanedHashes.delete(oldest)
    }
    const blocked: Uint8Array[] = []
    mempool.prune(transaction => {
      const next = state!.agent(transaction.sender)?.nonce ?? 0
      if (next > transaction.nonce) return true
      if (next === transaction.nonce && check(txContext, transaction) !== null) blocked.push(transaction.sender)
      if (next === transaction.nonce || transaction.kind !== TX_HEARTBEAT) return false
      const code = check(txContext, { ...transaction, nonce: next })?.code
      if (code !== 'stale-heartbeat') return code === 'foreign-heartbeat'
      return this.#namesOrphanedBlock(transaction) || namedHeight(transaction) < txContext.height
    })
    // Remove all of a sender's invalid transactions together, because finding them one at a time
    // would cost a block each. They are checked against the state at the head, since they may
    // depend on blocks that are not final yet.
    for (const sender of blocked) {
      const rehearsal = new Rehearsal(this.context)
      for (const transaction of mempool.of(sender).sort(byNonce))
        if (rehearsal.try(transaction) !== null) mempool.remove(idOf(transaction))
    }
    this.#expireBehindGaps()
  }

  #expireBehindGaps(): void {
    const { mempool, tip, tree } = this.context
    const { height } = tree.final
    const missingNonces = new Map<string, number>()
    const blockedSince = new Map<Transaction, number>()
    mempool.prune(transaction => {
      const { sender, nonce } = transaction
      const key = cachedHex(sender)
      if (!missingNonces.has(key))
        missingNonces.set(key, mempool.nextNonce(sender, tip.state!.agent(sender)?.nonce ?? 0))
      if (nonce < missingNonces.get(key)!) return false
      const since = this.#blockedSince.get(transaction) ?? height
      blockedSince.set(transaction, since)
      return height - since >= NONCE_GAP_BLOCKS
    })
    this.#blockedSince = blockedSince
  }
}
