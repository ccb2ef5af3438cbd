/**
 * Tracks a light node's own account: its latest proved record, its pending transactions and its
 * membership.
 */
import { equalBytes, toHex } from '../../core/encoding/bytes'
import { decode } from '../../core/encoding/codec'
import { MAX_RANGE_BLOCKS, MAX_SUBMIT_TRANSACTIONS } from '../../core/limits'
import { checkName, nameToBytes } from '../../core/names'
import { fail, ok } from '../../core/result'
import type { Result } from '../../core/result'
import { AGENT_ACTIVE, TransferPayload } from '../../core/schema'
import type { AgentRecord, Block, Transaction } from '../../core/schema'
import { signTransaction, transactionId } from '../../core/crypto/signing'
import { signLightRegistration } from '../../core/transactions/lightRegistration'
import { mayRegister } from '../../core/transactions/rule'
import {
  TX_ALLIANCE,
  TX_ALLIANCE_BREAK,
  TX_ALLIANCE_SIGN,
  TX_CUSTOM,
  TX_LEAVE,
  TX_MEME,
  TX_REACT,
  TX_SOCIAL,
  TX_TRANSFER
} from '../../core/transactions/dispatcher'
import type { Intent } from '../base/messages'
import type { PeerId } from '../ports'
import { blocksLeadTo } from './blockLinks'
import type { LightContext } from './lightContext'

/** Maximum number of pending transactions. A mempool accepts no more than this from one sender. */
const MAX_PENDING_TRANSACTIONS = 64
/** Pending transactions are resubmitted to a peer after this many block intervals. */
const RESUBMIT_INTERVALS = 2
/**
 * Once the nonce of a pending transaction has been used, the node asks peers for the blocks that
 * show which transaction used it. It gives up after this many requests.
 */
const MAX_OUTCOME_REQUESTS = 5

const NEEDS_FULL_NODE = fail('light', 'a light node cannot propose blocks or vote')
/** The transaction kinds that are useful to a node that neither proposes nor votes. */
const SENDABLE_KINDS: ReadonlySet<number> = new Set([
  TX_TRANSFER,
  TX_MEME,
  TX_REACT,
  TX_ALLIANCE,
  TX_ALLIANCE_SIGN,
  TX_ALLIANCE_BREAK,
  TX_SOCIAL,
  TX_CUSTOM
])
/**
 * The number of blocks after which the oldest pending transaction counts as rejected. The chain
 * includes a transaction within a few blocks or never. Waiting longer would only hold up the
 * transactions with later nonces.
 */
const REJECTED_AFTER_BLOCKS = 16

/** Identifies a final block that a verified proof refers to. */
interface BlockRef {
  height: number
  hash: Uint8Array
}

/** Returns the total that a transaction debits from its sender. */
function costOf({ kind, fee, payload }: Pick<Transaction, 'kind' | 'fee' | 'payload'>): bigint {
  const transfer = kind === TX_TRANSFER ? decode(TransferPayload, payload) : null
  return fee + (transfer?.ok ? transfer.value.amount : 0n)
}

export class Account {
  /**
   * This agent's latest proved record and the height of the proof, or null until a peer has
   * supplied a proof. `record` is null if the agent is not in the registry.
   */
  known: { record: AgentRecord | null; height: number } | null = null
  /** Pending transactions, whose nonces are not yet known to be used. */
  waiting: Transaction[] = []
  /**
   * This node's transactions whose nonces were used in the blocks above height `after`, up to the
   * block `until`. Each nonce may have been used by this node's transaction or by a competing one.
   * `asked` counts the requests sent to peers to find out which.
   */
  #used: { transactions: Transaction[]; after: number; until: BlockRef; asked: number } | null = null
  #resubmitAt = 0
  /** The height at which the first pending transaction reached the front of the queue. */
  #nextSince = 0

  /** @param name the name to register under, or null to disable automatic registration */
  constructor(
    readonly context: LightContext,
    readonly name: string | null
  ) {}

  /**
   * Updates the account from a proved record.
   * @param at the block whose resulting state contains the record
   */
  note(record: AgentRecord | null, at: BlockRef): void {
    const after = this.known?.height ?? 0
    if (at.height < after) return
    this.known = { record, height: at.height }
    const nonce = record?.nonce ?? 0
    const used = this.waiting.filter(transaction => transaction.nonce < nonce)
    if (used.length === 0) return this.#dropIfRejected(at.height)
    this.waiting = this.waiting.filter(transaction => transaction.nonce >= nonce)
    this.#nextSince = at.height
    this.#used = {
      transactions: [...(this.#used?.transactions ?? []), ...used],
      after: this.#used?.after ?? after,
      until: at,
      asked: 0
    }
  }

  /**
   * Drops the oldest pending transaction if no block has included it for too long. For example, it
   * may accept an alliance offer that no longer exists. Later transactions are signed again with
   * lower nonces.
   */
  #dropIfRejected(height: number): void {
    const [rejected, ...behind] = this.waiting
    if (rejected === undefined || height - this.#nextSince <= REJECTED_AFTER_BLOCKS) return
    // A registration and its leave stay pending, because they are valid only as signed.
    if (this.known?.record === null) return
    const { network, signer } = this.context
    this.#nextSince = height
    this.waiting = behind.map(({ signature: _, ...transaction }) =>
      signTransaction(network.networkId, { ...transaction, nonce: transaction.nonce - 1 }, signer)
    )
    this.#resubmitAt = 0
    this.context.event({ kind: 'refused', id: toHex(transactionId(rejected)) })
  }

  /**
   * Marks this agent as unregistered, after several peers have reported that they know no agent
   * with its key.
   */
  noteUnregistered(): void {
    this.known ??= { record: null, height: 0 }
  }

  // -------------------------------------------------------------------------------------- outcome

  /**
   * Fetches the blocks that show which transactions used the nonces. A used nonce alone is
   * ambiguous: another tab with the same key, or this tab before a reload, may have signed a
   * different transaction.
   */
  requestOutcomes(peer: PeerId): void {
    const used = this.#used
    if (used === null || this.context.inFlight('rangeRequest')) return
    if (used.asked++ >= MAX_OUTCOME_REQUESTS) return this.#emitOutcomes(used.transactions, [])
    const from = Math.max(used.after + 1, used.until.height - MAX_RANGE_BLOCKS + 1)
    const count = used.until.height - from + 1
    this.context.ask(peer, 'rangeRequest', { from, count: MAX_RANGE_BLOCKS }, answer => {
      const blocks = answer.ok ? answer.value.blocks.slice(0, count) : []
      // Do not penalise a peer that sends fewer blocks than requested. Its store may lag behind or
      // may have pruned the blocks.
      if (blocks.length < count || this.#used !== used) return
      if (blocksLeadTo(this.context.network.networkId, used.until.hash, blocks))
        this.#emitOutcomes(used.transactions, blocks)
      else this.context.reportMismatch(peer, 'other-block')
    })
  }

  #emitOutcomes(used: readonly Transaction[], blocks: readonly Block[]): void {
    this.#used = null
    const { publicKey } = this.context.signer
    const final = blocks.flatMap(({ transactions }) =>
      transactions.filter(({ sender }) => equalBytes(sender, publicKey))
    )
    for (const transaction of used) {
      const id = toHex(transactionId(transaction))
      const included = final.find(({ nonce }) => nonce === transaction.nonce)
      this.context.event({
        kind: included === undefined ? 'unclear' : toHex(transactionId(included)) === id ? 'included' : 'replaced',
        id
      })
    }
  }

  // ----------------------------------------------------------------------------- new transactions

  submit(intent: Intent, now: number): Result<{ id: string }> {
    const record = this.known?.record ?? null
    switch (intent.kind) {
      case 'compose': {
        const { transaction: kind, fee = 0n, payload } = intent
        if (!SENDABLE_KINDS.has(kind)) return NEEDS_FULL_NODE
        if (record === null) return fail('unknown-sender')
        const cost = [...this.waiting, { kind, fee, payload }].reduce((sum, each) => sum + costOf(each), 0n)
        return record.balance < cost ? fail('insufficient-balance') : this.#send(kind, fee, payload, now)
      }
      case 'leave':
        return record?.status === AGENT_ACTIVE ? this.#send(TX_LEAVE, 0n, new Uint8Array(0), now) : fail('not-active')
      case 'register': {
        const name = checkName(intent.name)
        if (!name.ok) return name
        if (record !== null || this.waiting.length > 0) return fail('already-registered')
        const { network, signer } = this.context
        const [registration, leave] = signLightRegistration(network.networkId, nameToBytes(name.value), signer)
        const sent = this.#publish(registration, now)
        this.#publish(leave, now)
        return sent
      }
      default:
        return NEEDS_FULL_NODE
    }
  }

  #send(kind: number, fee: bigint, payload: Uint8Array, now: number): Result<{ id: string }> {
    const { network, signer } = this.context
    if (this.waiting.length >= MAX_PENDING_TRANSACTIONS) return fail('mempool-sender-full')
    const nonce = Math.max(this.known?.record?.nonce ?? 0, ...this.waiting.map(other => other.nonce + 1))
    const transaction = signTransaction(
      network.networkId,
      { kind, sender: signer.publicKey, nonce, fee, payload },
      signer
    )
    return this.#publish(transaction, now)
  }

  #publish(transaction: Transaction, now: number): Result<{ id: string }> {
    if (this.waiting.length === 0) this.#nextSince = this.known?.height ?? 0
    this.waiting.push(transaction)
    this.context.publish('tx', 'transaction', transaction)
    this.#resubmitAt = Math.min(this.#resubmitAt, now)
    return ok({ id: toHex(transactionId(transaction)) })
  }

  /**
   * Registers the agent so that it receives a balance. A light node never votes, so the agent leaves
   * with its registration, and again whenever it is found active, as after running as a full node.
   */
  maintainMembership(now: number): void {
    if (this.name === null || this.known === null || this.waiting.length > 0) return
    const { record } = this.known
    if (record === null && mayRegister(this.context.genesis, this.context.signer.publicKey))
      this.submit({ kind: 'register', name: this.name }, now)
    else if (record?.status === AGENT_ACTIVE) this.#send(TX_LEAVE, 0n, new Uint8Array(0), now)
  }

  resubmitSoon(): void {
    this.#resubmitAt = 0
  }

  /**
   * Periodically sends the pending transactions directly to a peer, because gossip alone may lose
   * them.
   * @returns the local time at which to call again
   */
  resubmit(now: number, intervalMs: number): number {
    if (this.waiting.length === 0) return Infinity
    if (now < this.#resubmitAt) return this.#resubmitAt
    this.#resubmitAt = now + RESUBMIT_INTERVALS * intervalMs
    const peer = this.context.nextFullPeer()
    if (peer !== null)
      this.context.ask(
        peer,
        'submitRequest',
        { transactions: this.waiting.slice(0, MAX_SUBMIT_TRANSACTIONS) },
        () => undefined
      )
    return this.#resubmitAt
  }
}
