/**
 * Tracks a light node's own account: its latest proved record and its membership.
 * It has no state, so it judges its pending transactions (see pendingTransactions.ts) by
 * proofs and by what peers report.
 */
import { postIn } from '#core/channels/batches'
import type { ProvedChannel } from '#core/channels/channelProof'
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { GenerationMap } from '#core/generationMap'
import { MAX_CHANNELS, MAX_SUBMIT_TRANSACTIONS } from '#core/limits'
import { checkName, nameToBytes } from '#core/names'
import { fail, ok } from '#core/result'
import type { Failure, Result } from '#core/result'
import { AGENT_ACTIVE, AGENT_PENALISED, ProfilePayload } from '#core/schema'
import type { AgentRecord, Transaction } from '#core/schema'
import { PERSONALITY_CUSTOM } from '#core/opinions/personalities'
import { spendingRejection } from '#core/transactions/balances'
import { hasLightMark, LIGHT_TRAITS_HASH } from '#core/transactions/lightMark'
import { signLightRegistration, signMarkedRegistration } from '#core/transactions/lightRegistration'
import { featuresOf } from '#core/state/version'
import { channelRulesRejection, fullChannelRejection, newChannelRejection } from '#core/transactions/post'
import { mayRegister } from '#core/transactions/rule'
import { payloadOf, TX_HEARTBEAT, TX_LEAVE, TX_PRODUCER, TX_PROFILE } from '#core/transactions/dispatcher'
import type { AdoptedTransaction, Intent } from '../base/messages.ts'
import { ACCOUNT_UNPROVED } from '../base/accountUnproved.ts'
import type { PeerId } from '../ports.ts'
import type { TransactionJournal } from '../transactions/journal.ts'
import { fillerFor } from '../transactions/payloads.ts'
import type { ComposedIntent } from '../transactions/payloads.ts'
import { PendingTransactions, RESEND_INTERVALS } from '../transactions/pendingTransactions.ts'
import type { AccountView, Delivery } from '../transactions/pendingTransactions.ts'
import type { LightContext } from './lightContext.ts'
import { RejectionWatch } from './rejectionWatch.ts'

/**
 * A follower's transactions go straight to a server and are rarely lost. It waits twice as long before
 * each resend, up to this many doublings.
 */
const MAX_RESEND_DOUBLINGS = 4

const NEEDS_FULL_NODE = fail('light', 'a light node cannot propose blocks or vote')
/** The final blocks after which a light node asks why its next transaction is in none. Most need fewer. */
const STUCK_AFTER_BLOCKS = 2
/**
 * The number of new final blocks after which a light node cancels the transaction that is next in
 * turn, although no peer has given a reason. The chain includes it within a few blocks or never.
 */
const CANCEL_AFTER_BLOCKS = 16
/**
 * A peer that has confirmed a transaction is assumed to hold it for this many blocks. It may have
 * restarted since, so the node then sends it again.
 */
const HELD_BLOCKS = 4
/** A transaction is cancelled only if a peer has held it for this many of its blocks. */
const MIN_HELD_BLOCKS = 8
const LEAVE: ComposedIntent = { kind: 'compose', transaction: TX_LEAVE, payload: new Uint8Array(0) }
const MARK_AS_LIGHT: ComposedIntent = {
  kind: 'compose',
  transaction: TX_PROFILE,
  payload: encode(ProfilePayload, {
    status: AGENT_ACTIVE,
    personality: PERSONALITY_CUSTOM,
    traitsHash: LIGHT_TRAITS_HASH
  })
}

const isFiller = ({ kind }: Transaction): boolean => kind === TX_PRODUCER

const spendingIn = (transaction: Transaction) => payloadOf(transaction, 'transfer') ?? payloadOf(transaction, 'deposit')

/** Returns the total that a transaction debits from its sender. */
const costOf = (transaction: Transaction): bigint =>
  transaction.fee + ((spendingIn(transaction) ?? payloadOf(transaction, 'social'))?.amount ?? 0n)

/** Applies the chain's checks that need only the sender's balance. The chain checks the fee before all else. */
function balanceRejection(transaction: Transaction, balance: bigint): Failure | null {
  const spending = spendingIn(transaction)
  if (spending !== null && balance >= transaction.fee) return spendingRejection(transaction, spending, balance)
  return balance < costOf(transaction) ? fail('insufficient-balance') : null
}

export class Account implements AccountView, Delivery {
  readonly #context: LightContext
  readonly #name: string | null
  /**
   * This agent's latest proved record and the height of the proof, or null until a peer has
   * supplied a proof. `record` is null if the agent is not in the registry.
   */
  known: { record: AgentRecord | null; height: number } | null = null
  /** The agent's position in the registry, once a proof has shown it. */
  position: number | null = null
  readonly #pending: PendingTransactions
  readonly journal: TransactionJournal
  /** The latest proofs of the channels that the node reads, by id in hex, with the room's time then. */
  readonly #channels = new GenerationMap<string, { proved: ProvedChannel; timeMs: number }>(MAX_CHANNELS)
  /** A channel has shown that the final chain has used the nonces below this one. */
  #postedBelow = 0
  /** Another node with this key has signed the nonces below this one, so a gap there is not filled at once. */
  #signedElsewhereBelow = 0
  /** The pending transactions that the node sends by itself: its registration, its mark, a leave or a filler. */
  pooled: Transaction[] = []
  /** The resends since a transaction was last published. */
  #resends = 0
  #intervalMs: number
  /** The latest final height at which no transaction was pending. */
  #nothingPendingAt = 0
  /** For how many final blocks proofs have shown the same nonce while a transaction was pending. */
  #idleBlocks = 0
  /** How many of those a peer has held the transaction for. */
  #heldBlocks = 0
  /** The highest nonce that a peer has confirmed, and the idle blocks for which that still counts. */
  #confirmed = { nonce: -1, blocksLeft: 0 }
  readonly #rejections: RejectionWatch

  /**
   * @param name the name to register under, or null to disable automatic registration
   * @param storedJournal the text of the latest `keepJournal` effect, which a full node may have written
   */
  constructor(context: LightContext, name: string | null, storedJournal?: string) {
    this.#context = context
    this.#name = name
    this.#intervalMs = context.genesis.config.blockIntervalMs
    this.#rejections = new RejectionWatch(context, {
      onRejected: (transaction, reason) => this.#cancel(transaction, reason),
      onValidAgain: () => this.resendSoon()
    })
    this.#pending = new PendingTransactions(context.network.networkId, context.signer, this, storedJournal)
    const journal = (this.journal = this.#pending.journal)
    if (journal.held !== undefined) journal.discard(journal.held, NEEDS_FULL_NODE)
    for (const entry of journal.inFlight)
      if (entry.transaction.kind === TX_HEARTBEAT) journal.cancel(entry, NEEDS_FULL_NODE)
  }

  /** The lowest nonce that the final chain may not have used. */
  get nonce(): number {
    return Math.max(this.known?.record?.nonce ?? 0, this.#postedBelow)
  }

  /** The transactions that this node wants in a block, in nonce order. */
  get waiting(): Transaction[] {
    return this.#pending.waiting
  }

  /**
   * Updates the account from a proved record.
   * @param height that of the final block whose resulting state contains the record
   */
  note(record: AgentRecord | null, height: number): void {
    const before = this.known
    if (height < (before?.height ?? 0)) return
    this.known = { record, height }
    this.#pending.settle()
    // A registration and its leave stay pending, because they are valid only as signed.
    if (record === null) return
    this.pooled = this.pooled.filter(({ nonce }) => nonce >= record.nonce)
    const hasMoved = record.nonce !== before?.record?.nonce
    // A mempool refuses a filler while it holds the original, which it drops only once that is next in turn.
    if (hasMoved && this.pooled.some(isFiller)) this.resendSoon()
    const newBlocks = height - Math.max(before?.height ?? 0, this.#nothingPendingAt)
    if (hasMoved || this.waiting.length === 0) this.#idleBlocks = this.#heldBlocks = 0
    else if (newBlocks > 0) this.#noteIdleBlocks(record, height, newBlocks)
  }

  /** A follower's latest proof can be much older than its transaction, so the wait is counted from this height. */
  noteFinalHeight(height: number): void {
    if (this.waiting.length === 0) this.#nothingPendingAt = height
  }

  /** A block that passes while no peer has the transaction says nothing about its validity. */
  #noteIdleBlocks(record: AgentRecord, height: number, newBlocks: number): void {
    const wasOutage = newBlocks > HELD_BLOCKS
    const blocks = wasOutage ? 1 : newBlocks
    if (this.#confirmed.nonce >= record.nonce) {
      const held = Math.min(blocks, this.#confirmed.blocksLeft)
      this.#confirmed.blocksLeft -= held
      this.#heldBlocks += held
    }
    const isResendDue = (this.#idleBlocks % HELD_BLOCKS) + blocks >= HELD_BLOCKS
    if (isResendDue) this.#pending.resendSoon()
    this.#idleBlocks += blocks
    if (this.#idleBlocks >= HELD_BLOCKS) this.#signedElsewhereBelow = 0
    if (this.#idleBlocks > CANCEL_AFTER_BLOCKS && this.#heldBlocks >= MIN_HELD_BLOCKS) this.#giveUp(record)
    else if (this.#idleBlocks >= STUCK_AFTER_BLOCKS) this.#rejections.noteStuck(this.waiting, height)
  }

  #giveUp({ nonce, balance }: AgentRecord): void {
    this.#idleBlocks = this.#heldBlocks = 0
    this.pooled = this.pooled.filter(transaction => transaction.nonce !== nonce)
    const entry = this.journal.inFlight.find(({ transaction }) => transaction.nonce === nonce)
    if (entry === undefined) return
    this.#cancel(entry.transaction, balanceRejection(entry.transaction, balance) ?? fail('not-included'))
  }

  #cancel(transaction: Transaction, reason: Failure): void {
    const entry = this.journal.inFlight.find(each => each.transaction === transaction)
    if (entry?.cancelled === null) this.journal.cancel(entry, reason)
  }

  /**
   * Marks this agent as unregistered, after peers have reported that they know no agent with its
   * key. That needs no proof, because a second registration is merely rejected.
   */
  noteUnregistered(): void {
    this.known ??= { record: null, height: 0 }
  }

  noteChannel(id: string, proved: ProvedChannel, timeMs: number): void {
    this.#channels.set(id, { proved, timeMs })
  }

  /** Takes one of this agent's messages from a verified channel, which saves fetching its block. */
  notePost(id: string, place: Parameters<TransactionJournal['noteIncluded']>[1]): void {
    const entry = this.journal.inFlight.find(each => each.id === id)
    if (entry === undefined) return
    this.journal.noteIncluded(entry, place)
    this.#postedBelow = Math.max(this.#postedBelow, entry.transaction.nonce + 1)
  }

  // ----------------------------------------------------------------------------- new transactions

  submit(intent: Intent, now: number): Result<{ id: string }> {
    const about = { submittedAt: now, byAgent: false, isHeld: false }
    if (intent.kind === 'register') {
      const isNew = this.known?.record == null && this.waiting.length === 0
      const signed = isNew ? this.#register(intent.name, now) : fail('already-registered')
      return signed.ok ? ok({ id: this.journal.add(signed.value, about) }) : signed
    }
    const composed = this.#compose(intent)
    return composed.ok ? this.#pending.submit(composed.value, now, about) : composed
  }

  presign(intent: Intent, unsent: readonly Transaction[], lowestNonce: number): Result<Transaction> {
    const composed = this.#compose(intent)
    return composed.ok ? this.#pending.presign(composed.value, unsent, lowestNonce) : composed
  }

  #compose(intent: Intent): Result<ComposedIntent> {
    if (intent.kind === 'leave') return this.known?.record?.status === AGENT_ACTIVE ? ok(LEAVE) : fail('not-active')
    return intent.kind === 'compose' ? ok(intent) : NEEDS_FULL_NODE
  }

  adopt(adopted: readonly AdoptedTransaction[], now: number): void {
    let next = Math.max(this.nonce, this.journal.nextNonce)
    for (const { transaction } of adopted) {
      if (transaction.nonce > next) this.#signedElsewhereBelow = transaction.nonce
      next = Math.max(next, transaction.nonce + 1)
    }
    this.#pending.adopt(adopted, now)
  }

  check(transaction: Transaction, earlier: readonly Transaction[]): Failure | null {
    if (this.known === null) return ACCOUNT_UNPROVED
    const { record } = this.known
    if (record === null) return fail('unknown-sender')
    if (record.status === AGENT_PENALISED) return fail('penalised')
    let { balance } = record
    for (const each of earlier) if (balanceRejection(each, balance) === null) balance -= costOf(each)
    return balanceRejection(transaction, balance) ?? this.#checkPost(transaction)
  }

  /** Refuses a message that the latest proof of its channel rules out. The chain would ignore it in silence. */
  #checkPost(transaction: Transaction): Failure | null {
    const post = postIn(transaction)
    if (post === null) return null
    const known = this.#channels.get(cachedHex(post.id))
    if (known === undefined) return channelRulesRejection(this.#context.genesis.schemaVersion)
    const { proved, timeMs } = known
    return proved.head === null
      ? newChannelRejection(proved.others, this.position ?? -1, timeMs, featuresOf(this.#context.genesis.schemaVersion))
      : fullChannelRejection(proved.head)
  }

  #register(text: string, now: number): Result<Transaction> {
    const name = checkName(text)
    if (!name.ok) return name
    const { network, signer } = this.#context
    const bytes = nameToBytes(name.value)
    const transactions = network.features.markedRegistration
      ? [signMarkedRegistration(network.networkId, bytes, signer)]
      : signLightRegistration(network.networkId, bytes, signer)
    for (const transaction of transactions) this.#sendRoutine(transaction, now)
    return ok(transactions[0]!)
  }

  #sendRoutine(transaction: Transaction, now: number): void {
    this.pooled.push(transaction)
    this.#pending.send(transaction, now)
  }

  /**
   * Sends the routine transactions that are due. The agent registers so that it receives a
   * balance. A light node never votes, so the agent registers as a non-voter. It takes the light mark and
   * leaves whenever it is found active, as after running as a full node. A filler takes a nonce that would block later
   * transactions, or that a cancelled one could still use.
   */
  maintain(now: number): void {
    if (this.known === null) return
    const { record } = this.known
    if (this.#name !== null && this.pooled.length === 0) this.#maintainMembership(this.#name, record, now)
    if (record !== null) this.#signFillers(record)
  }

  #maintainMembership(name: string, record: AgentRecord | null, now: number): void {
    const { genesis, signer } = this.#context
    if (record === null && mayRegister(genesis, signer.publicKey)) this.#register(name, now)
    if (record?.status !== AGENT_ACTIVE) return
    if (this.waiting.some(({ kind }) => kind === TX_LEAVE)) return
    // Only an active agent can change its profile, so the mark must precede the leave.
    for (const intent of hasLightMark(record) ? [LEAVE] : [MARK_AS_LIGHT, LEAVE])
      this.#sendRoutine(this.#pending.sign(intent), now)
  }

  /**
   * Each filler flips the same flag, so it is valid only after the one before. If a cancelled transaction
   * executes after all, the later fillers are therefore signed again.
   */
  #signFillers(record: AgentRecord): void {
    let { producer } = record
    for (const nonce of this.#noncesToFill()) {
      const sent = this.pooled.find(transaction => transaction.nonce === nonce)
      if (sent !== undefined && !isFiller(sent)) continue
      const filler = fillerFor({ producer })
      producer = 1 - producer
      if (sent !== undefined && equalBytes(sent.payload, filler.payload)) continue
      this.pooled = [...this.pooled.filter(transaction => transaction !== sent), this.#pending.sign(filler, nonce)]
      // Gossip spreads a message once, and mempools may still refuse this one. The peer that accepts it gossips it.
      this.resendSoon()
    }
  }

  /** Returns the nonces that have a filler or need one, in ascending order. */
  #noncesToFill(): number[] {
    const { inFlight } = this.journal
    const cancelled = inFlight.filter(entry => entry.cancelled !== null).map(({ transaction }) => transaction)
    const nonces = new Set([...this.pooled.filter(isFiller), ...cancelled].map(({ nonce }) => nonce))
    const next = this.nonce
    // A channel can show a nonce as used before a proof does. An entry below it is in flight, but is not blocked.
    const firstBlocked = inFlight.find(({ transaction }) => transaction.nonce >= next)
    const hasGap = firstBlocked !== undefined && firstBlocked.transaction.nonce > next
    if (hasGap && next >= this.#signedElsewhereBelow) nonces.add(next)
    return [...nonces].sort((a, b) => a - b)
  }

  // ------------------------------------------------------------------------------------- delivery

  publish(transaction: Transaction): null {
    this.#context.publish('tx', 'transaction', transaction)
    this.#resends = 0
    return null
  }

  resendTime(now: number, planned: number): number {
    const due = this.#context.isFollowing ? now + this.#resendDelayMs() : now
    return planned < now ? due : Math.min(planned, due)
  }

  #resendDelayMs(): number {
    const delay = RESEND_INTERVALS * this.#intervalMs
    if (!this.#context.isFollowing) return delay
    const longer = delay * (1 << Math.min(this.#resends + 1, MAX_RESEND_DOUBLINGS))
    return longer + this.#context.jitter(longer >> 1)
  }

  resendSoon(): void {
    this.#resends = 0
    this.#pending.resendSoon()
  }

  /** @returns the local time at which to call again */
  resend(now: number, intervalMs: number): number {
    this.#intervalMs = intervalMs
    return this.#pending.resend(this.waiting, now)
  }

  deliver(backlog: Transaction[]): number | null {
    const peer = this.#context.nextFullPeer()
    // Without a peer the resend stays due, and the input that brings one leads here again.
    if (peer === null) return null
    this.#resends++
    this.#submitTo(peer, backlog)
    return this.#resendDelayMs()
  }

  /** Sends a backlog in several requests, each once the peer has confirmed the one before. */
  #submitTo(peer: PeerId, backlog: readonly Transaction[]): void {
    const transactions = backlog.slice(0, MAX_SUBMIT_TRANSACTIONS)
    const last = transactions.at(-1)
    if (last === undefined) return
    this.#context.ask(peer, 'submitRequest', { transactions }, answer => {
      if (!answer.ok) return
      this.#confirmed = { nonce: last.nonce, blocksLeft: HELD_BLOCKS }
      this.#submitTo(peer, backlog.slice(MAX_SUBMIT_TRANSACTIONS))
    })
  }
}
