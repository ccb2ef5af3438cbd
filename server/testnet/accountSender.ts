/**
 * Signs and sends the transactions of one account, in the order of the calls.
 *
 * The final chain alone decides each outcome. A transaction that has become invalid would block
 * all later nonces, so a heartbeat is sent with its nonce. It counts as dropped only when that
 * heartbeat is final, because until then a block could still include it.
 */
import type { TransactionIntent } from '#shared/api'
import type { BlockEntry } from '#core/chain/blockTree'
import { nextContext } from '#core/chain/execute'
import type { ChainRules } from '#core/chain/execute'
import { epochOf } from '#core/consensus/validatorSet'
import type { Signer } from '#core/crypto/ed25519'
import { signTransaction, transactionId } from '#core/crypto/signing'
import { cachedHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { MAX_MEMPOOL_PER_SENDER } from '#core/limits'
import { Transaction } from '#core/schema'
import { beginBlock } from '#core/state/blockStart'
import { applyTransaction, checkTransaction } from '#core/transactions/dispatcher'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'
import { parseIntent } from '#node/intents/intents'
import { payloadOf } from '#node/transactions/payloads'
import type { ComposedIntent } from '#node/transactions/payloads'
import type { Cluster } from './cluster.ts'
import { droppedError, receiptOf, refusedError } from './outcomes.ts'
import type { Reason } from './outcomes.ts'
import { TestnetError } from './testnetError.ts'
import type { FullReceipt } from './types.ts'

/** The refusals that say nothing about the transaction, which is therefore sent again later. */
const TRANSIENT_CODES = new Set([
  'mempool-full',
  'mempool-sender-full',
  'rate-limited',
  'nonce-used',
  'nonce-taken',
  'stopped',
  'busy'
])
/**
 * The number of pending transactions that the accounts share equally. It fills four blocks, and
 * leaves most of a mempool to other senders. Further transactions wait in the library.
 */
const MAX_SENT_TRANSACTIONS = 2048
/**
 * How long gossip has to deliver a transaction before it is resent. The testnet's clock pauses while
 * messages queue, so a burst is not sent twice.
 */
const GOSSIP_GRACE_MS = 200

export interface Job {
  readonly intent: TransactionIntent
  readonly via: number | undefined
  /** The `performance.now()` time at which a node took the transaction, once one has. */
  sentAt?: number
  resolve(receipt: FullReceipt): void
  reject(error: TestnetError): void
}

interface Signed {
  readonly transaction: Transaction
  readonly id: string
}

/** A nonce that is in use but not final. */
interface Slot {
  /** Null if the transaction was signed elsewhere, with the account's key file. */
  readonly job: Job | null
  readonly original: Signed
  /** What is sent with this nonce: the original, or the heartbeat that replaces it. */
  current: Signed
  reason: Reason | null
  /** When a node first took the transaction, on the testnet's clock. */
  sentAt: number
}

const withId = (transaction: Transaction): Signed => ({ transaction, id: cachedHex(transactionId(transaction)) })

export class AccountSender {
  readonly signer: Signer
  readonly cluster: Cluster
  readonly busy: Set<AccountSender>
  /** The jobs that have no nonce yet, oldest first. */
  readonly #queue = new Set<Job>()
  /** By nonce, in ascending order and without gaps. */
  readonly #slots = new Map<number, Slot>()
  #isSending = false
  #isResending = false
  #lastSentAt = -Infinity

  /** @param busy the accounts of this testnet that have queued or pending transactions */
  constructor(signer: Signer, cluster: Cluster, busy: Set<AccountSender>) {
    this.signer = signer
    this.cluster = cluster
    this.busy = busy
  }

  enqueue(job: Job): void {
    this.#queue.add(job)
    this.busy.add(this)
    void this.send()
  }

  /**
   * Returns the `performance.now()` time at which the job was sent. While it is queued, returns the
   * time at which the queue last moved.
   */
  progressOf(job: Job): number {
    return job.sentAt ?? this.#lastSentAt
  }

  /** @returns false if the transaction has already been sent, or a node is checking it */
  withdraw(job: Job): boolean {
    return this.#queue.delete(job) && ![...this.#slots.values()].some(slot => slot.job === job)
  }

  /** Sends queued transactions for as long as the mempool has room for them. */
  async send(): Promise<void> {
    if (this.#isSending) return
    this.#isSending = true
    try {
      for (const job of this.#queue) if (!(await this.#sendOne(job))) break
    } finally {
      this.#isSending = false
      if (this.#queue.size + this.#slots.size === 0) this.busy.delete(this)
    }
  }

  /** @returns false if the job must wait */
  async #sendOne(job: Job): Promise<boolean> {
    const node = this.cluster.entry(job.via)?.runtime
    if (node == null || this.#slots.size >= MAX_SENT_TRANSACTIONS / this.busy.size) return false
    const nonce = this.#nextNonce(node)
    if (this.#slots.size >= MAX_MEMPOOL_PER_SENDER) return false
    const composed = this.#compose(job.intent, node.chain)
    if (composed instanceof TestnetError) {
      this.#queue.delete(job)
      job.reject(composed)
      return true
    }
    const signed = this.#sign(composed, nonce, node.chain.rules)
    // A lone validator can finalise the transaction before `handIn` returns.
    const slot = { job, original: signed, current: signed, reason: null, sentAt: Infinity }
    this.#slots.set(nonce, slot)
    const result = await node.handIn(encode(Transaction, signed.transaction), true)
    // A node that stopped during the call may already have gossiped the transaction.
    const isSent = result.ok || result.code === 'stopped'
    if (isSent) {
      slot.sentAt = this.cluster.now()
      job.sentAt = this.#lastSentAt = performance.now()
    } else this.#slots.delete(nonce)
    if (!isSent && TRANSIENT_CODES.has(result.code)) return false
    this.#queue.delete(job)
    if (!isSent) job.reject(refusedError(job.intent.kind, result))
    return true
  }

  /** Returns the first free nonce, after adopting pending transactions that were signed elsewhere. */
  #nextNonce({ chain }: NodeRuntime): number {
    const { publicKey } = this.signer
    const pending = chain.mempool.of(publicKey)
    const final = this.cluster.chain.tip.state!.agent(publicKey)?.nonce ?? 0
    for (let nonce = Math.max(final - 1, ...this.#slots.keys()) + 1; ; nonce++) {
      const foreign = pending.find(transaction => transaction.nonce === nonce)
      if (foreign === undefined) return nonce
      const signed = withId(foreign)
      this.#slots.set(nonce, { job: null, original: signed, current: signed, reason: null, sentAt: 0 })
    }
  }

  #compose(intent: TransactionIntent, { tree, rules }: NodeRuntime['chain']): ComposedIntent | TestnetError {
    const { publicKey } = this.signer
    const stateAt = (height: number) => {
      let entry: BlockEntry | undefined = tree.final
      while (entry !== undefined && entry.height > height) entry = tree.get(entry.parent)
      return entry?.height === height ? entry.state : null
    }
    const parsed = parseIntent(intent, { publicKey, record: tree.final.state!.agent(publicKey), stateAt })
    if (!parsed.ok) return new TestnetError(parsed.code, parsed.message)
    if (parsed.value.kind === 'reanchor')
      return new TestnetError('not-authority', 'Only node 0 of a testnet with recovery can sign a recovery checkpoint.')
    const { epochLength, lookahead } = rules.genesis
    const payload = payloadOf(parsed.value, tree.final, epochOf(tree.final.height + 1, epochLength) + lookahead + 2)
    return payload.ok ? payload.value : refusedError(intent.kind, payload)
  }

  #sign({ transaction: kind, fee = 0n, payload }: ComposedIntent, nonce: number, { networkId }: ChainRules): Signed {
    const { signer } = this
    return withId(signTransaction(networkId, { kind, sender: signer.publicKey, nonce, fee, payload }, signer))
  }

  /** Settles the job whose nonce a final transaction of this account has used. */
  settle(transaction: Transaction, block: BlockEntry, index: number): void {
    const slot = this.#slots.get(transaction.nonce)
    this.#slots.delete(transaction.nonce)
    if (slot?.job == null) return
    // A job stays queued while a node checks it, and must not be signed again once it has settled.
    this.#queue.delete(slot.job)
    const position = { height: block.height, blockHash: block.hash, index }
    const receipt = receiptOf(transaction, position, this.cluster.plan.networkId)
    if (receipt.id === slot.original.id) slot.job.resolve(receipt)
    else slot.job.reject(droppedError(slot.job.intent.kind, slot.reason ?? { code: 'nonce-used' }))
  }

  /** The transactions that this account is sending. */
  get pending(): Transaction[] {
    return [...this.#slots.values()].map(({ current }) => current.transaction)
  }

  /**
   * Replaces the transactions that the chain now refuses, if the first one blocks the others.
   * @param isExpected whether a transaction will be valid after the others that are pending, such as a
   *   payment that a partition has taken out of its block
   */
  replaceInvalid(rules: ChainRules, isExpected: (transaction: Transaction) => boolean): void {
    const { tip } = this.cluster.chain
    const [first] = this.#slots.values()
    const shared = nextContext(rules, tip.state!, tip.hashBytes)
    if (first === undefined || checkTransaction(shared, first.current.transaction) === null) return
    const context = { ...shared, state: beginBlock(tip.state!, tip.hashBytes) }
    const heartbeat = payloadOf({ kind: 'heartbeat' }, tip, 0)
    for (const [nonce, slot] of this.#slots) {
      const failure = checkTransaction(context, slot.current.transaction)
      if (failure !== null && slot.reason === null && isExpected(slot.current.transaction)) return
      if (failure !== null && heartbeat.ok) {
        slot.reason ??= failure
        slot.current = this.#sign(heartbeat.value, nonce, rules)
        if (checkTransaction(context, slot.current.transaction) !== null) return
      }
      applyTransaction(context, slot.current.transaction)
    }
  }

  /**
   * Sends each pending transaction to the nodes that lack it, as after a restart or a partition.
   * Nodes resend only their own transactions.
   */
  async resend(): Promise<void> {
    if (this.#isResending) return
    this.#isResending = true
    try {
      const sentBefore = this.cluster.now() - GOSSIP_GRACE_MS
      const due = [...this.#slots.values()].filter(({ sentAt }) => sentAt <= sentBefore)
      for (const via of new Set(due.map(({ job }) => job?.via))) {
        const entry = this.cluster.entry(via)
        const slots = due.filter(({ job }) => job?.via === via)
        for (const node of entry === null ? [] : this.cluster.sideOf(entry.index))
          for (const { id, transaction } of slots.map(({ current }) => current))
            if (this.#slots.has(transaction.nonce) && !node.chain.mempool.has(id))
              await node.handIn(encode(Transaction, transaction), true)
      }
    } finally {
      this.#isResending = false
    }
  }
}
