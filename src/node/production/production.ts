/**
 * The block production state of a node: the active configuration and script decision, the earliest
 * start of the next block, and a bounded trace of recent attempts. A step that fails ends its
 * attempt and records the reason.
 */
import { DEFAULT_CONFIG } from '#agent/config/config'
import type { ProducerConfig } from '#agent/config/config'
import { NEVER, orderTransactions, earliestProductionTime, selectionFor, effectivePersonality } from '#agent/producer'
import type { Selection } from '#agent/producer'
import type { Decision } from '#agent/script/decision'
import type { AttemptOutcome, AttemptStep, AttemptView, ProducerMetrics } from '#shared/views/production'
import { cachedHex, equalBytes } from '#core/encoding/bytes'
import type { BuiltBlock } from '#core/chain/execute'
import type { Mempool } from '#core/chain/mempool'
import { Transaction } from '#core/schema'
import type { Personality } from '#core/opinions/personalities'
import type { ClaimReceipt } from '../base/turnReports.ts'

/**
 * The number of block production attempts retained. It matches the number of proposer turns that
 * `ClaimLedger` retains.
 */
export const MAX_RETAINED_ATTEMPTS = 100
/** The mempool's capacity, measured in full blocks of the producer's configured size. */
const MEMPOOL_BLOCKS = 10

type Attempt = { -readonly [K in keyof AttemptView]: AttemptView[K] }

/** The position in the chain at which the node attempts a block. */
interface AttemptPosition {
  readonly height: number
  /** The hash of the parent, in hex. */
  readonly tip: string
  readonly rank: number
}

export class Production {
  readonly defaultPersonality: Personality | null
  #config: ProducerConfig = DEFAULT_CONFIG
  #decision: { height: number; decision: Decision } | null = null
  #heldBack: ReadonlySet<string> = new Set()
  #lastStart: number | null = null
  readonly #attempts = new Map<string, Attempt>()
  readonly #totals = { made: 0, accepted: 0, lost: 0, failed: 0, passed: 0, fillTransactions: 0, fillBytes: 0 }

  /**
   * @param defaultPersonality the traits by which the node judges blocks if the configuration names
   *   none. With null, the node does not judge blocks by default.
   */
  constructor(defaultPersonality: Personality | null) {
    this.defaultPersonality = defaultPersonality
  }

  get config(): ProducerConfig {
    return this.#config
  }

  /** Applies a configuration from the next block, and discards the script's last decision. */
  configure(config: ProducerConfig): void {
    this.#config = config
    this.#decision = null
  }

  /** Sets the script's decision for one height. Null means that only the configuration applies. */
  decide(height: number, decision: Decision | null): void {
    this.#decision = decision === null ? null : { height, decision }
  }

  /**
   * The personality (traits for judging blocks) that the node uses, including a script's
   * adjustments to its weights. The adjustments last until the script's next decision.
   */
  get personality(): Personality | null {
    return effectivePersonality(this.#config, this.defaultPersonality, this.#decision?.decision ?? null)
  }

  /** Replaces the user's list of proposers to hold back. It outlasts any change of program. */
  holdBack(proposers: readonly string[]): void {
    this.#heldBack = new Set(proposers)
  }

  /** Whether the user or the script's latest decision holds back the votes for this proposer. */
  holdsBack(proposer: Uint8Array): boolean {
    const key = cachedHex(proposer)
    return this.#heldBack.has(key) || this.#decision?.decision.holdBack?.includes(key) === true
  }

  get mempoolCapacity(): number {
    return MEMPOOL_BLOCKS * this.#config.maxTransactions
  }

  #decisionAt(height: number): Decision | null {
    return this.#decision?.height === height ? this.#decision.decision : null
  }

  /**
   * Returns the earliest time, in ms, at which a block may be started at this position. If that is
   * in the future, the attempt is recorded as waiting.
   */
  earliestStart(position: AttemptPosition, now: number): number {
    // Room time may have stepped back since the last block was started.
    this.#lastStart &&= Math.min(this.#lastStart, now)
    const decision = this.#decisionAt(position.height)
    const earliest = earliestProductionTime(this.#config, { lastStart: this.#lastStart, decision })
    if (earliest <= now) return earliest
    const attempt = this.#attempts.get(keyOf(position)) ?? this.#openAttempt(position, now)
    if (attempt.outcome !== 'waiting' && attempt.outcome !== 'passed') return earliest
    attempt.scripted = decision !== null
    attempt.note = decision?.note ?? ''
    attempt.outcome = 'waiting'
    attempt.reason = earliest === NEVER ? 'script' : 'interval'
    return earliest
  }

  /** Starts an attempt, and returns the candidate transactions and the limits for the block. */
  select(
    position: AttemptPosition,
    mempool: Mempool,
    self: Uint8Array,
    now: number
  ): { candidates: readonly Transaction[]; limits: Selection } {
    this.#lastStart = now
    const decision = this.#decisionAt(position.height)
    const limits = selectionFor(this.#config, decision)
    const attempt = this.#openAttempt(position, now)
    attempt.outcome = 'open'
    attempt.scripted = decision !== null
    attempt.note = decision?.note ?? ''
    attempt.maxTransactions = limits.maxTransactions
    attempt.maxBytes = limits.maxBytes
    this.#recordStep(attempt, 'select', now)
    return { candidates: orderCandidates(limits, mempool, self), limits }
  }

  #openAttempt({ height, tip, rank }: AttemptPosition, now: number): Attempt {
    const { maxBlockSize, maxTransactions } = this.#config
    const attempt: Attempt = {
      height,
      tip,
      rank,
      startedAt: now,
      steps: [],
      outcome: 'waiting',
      reason: null,
      hash: null,
      transactions: 0,
      bytes: 0,
      maxTransactions,
      maxBytes: maxBlockSize,
      full: 0,
      refused: 0,
      scripted: false,
      note: ''
    }
    const key = keyOf({ height, tip })
    this.#attempts.delete(key)
    this.#attempts.set(key, attempt)
    // A Map iterates in insertion order, so the oldest attempts are evicted first.
    for (const oldest of this.#attempts.keys())
      if (this.#attempts.size > MAX_RETAINED_ATTEMPTS) this.#attempts.delete(oldest)
    return attempt
  }

  #recordStep(attempt: Attempt, name: AttemptStep, at: number): void {
    if (!attempt.steps.some(step => step.name === name)) attempt.steps = [...attempt.steps, { name, at }]
  }

  /** Records that the block has been executed and signed. */
  built(
    position: Pick<AttemptPosition, 'height' | 'tip'>,
    hash: string,
    { transactions, bytes, skipped }: Pick<BuiltBlock, 'transactions' | 'bytes' | 'skipped'>,
    now: number
  ): void {
    const attempt = this.#attempts.get(keyOf(position))
    if (attempt === undefined) return
    attempt.hash = hash
    attempt.transactions = transactions.length
    attempt.bytes = bytes
    attempt.full = skipped.full
    attempt.refused = skipped.rejected
    this.#recordStep(attempt, 'build', now)
  }

  /** Records that the vote record was persisted (R6) and the block was published. */
  announced(position: Pick<AttemptPosition, 'height' | 'tip'>, now: number): void {
    const attempt = this.#attempts.get(keyOf(position))
    if (attempt === undefined) return
    this.#recordStep(attempt, 'store', now)
    this.#recordStep(attempt, 'announce', now)
    this.#totals.made++
    this.#totals.fillTransactions += permilleOf(attempt.transactions, attempt.maxTransactions)
    this.#totals.fillBytes += permilleOf(attempt.bytes, attempt.maxBytes)
  }

  /** Records that one of this node's blocks was notarised. */
  notarised(height: number, hash: string, now: number): void {
    for (const attempt of this.#attempts.values())
      if (attempt.height === height && attempt.hash === hash) this.#recordStep(attempt, 'notarised', now)
  }

  /** Ends the block production attempts whose outcomes these receipts record. */
  close(receipts: readonly ClaimReceipt[], now: number): void {
    for (const { height, tipHash, status, reason } of receipts) {
      const attempt = this.#attempts.get(keyOf({ height, tip: tipHash }))
      if (attempt?.outcome === 'open' && (status === 'accepted' || status === 'lost' || status === 'failed'))
        this.#closeAttempt(attempt, status, reason, now)
    }
  }

  /** Marks the proposer turns at or below this height that the node did not use as `passed`. */
  settle(finalHeight: number, now: number): void {
    for (const attempt of this.#attempts.values())
      if (attempt.outcome === 'waiting' && attempt.height <= finalHeight)
        this.#closeAttempt(attempt, 'passed', attempt.reason, now)
  }

  #closeAttempt(
    attempt: Attempt,
    outcome: Exclude<AttemptOutcome, 'waiting' | 'open'>,
    reason: string | null,
    now: number
  ): void {
    attempt.outcome = outcome
    attempt.reason = reason
    this.#recordStep(attempt, 'result', now)
    this.#totals[outcome]++
  }

  /** Returns the retained attempts, newest first. */
  attempts(): AttemptView[] {
    return [...this.#attempts.values()].reverse()
  }

  /** @param missed the number of missed turns recorded on the chain */
  metrics(missed: number): ProducerMetrics {
    const { made, accepted, lost, failed, passed, fillTransactions, fillBytes } = this.#totals
    return {
      blocksMade: made,
      accepted,
      lost,
      failed,
      passed,
      fillTransactionsMilli: made === 0 ? null : Math.floor(fillTransactions / made),
      fillBytesMilli: made === 0 ? null : Math.floor(fillBytes / made),
      missed
    }
  }
}

function keyOf({ height, tip }: Pick<AttemptPosition, 'height' | 'tip'>): string {
  return `${height}/${tip}`
}

function permilleOf(used: number, limit: number): number {
  return limit === 0 ? 0 : Math.floor((1000 * used) / limit)
}

/** The mempool is already ordered by fee, so only other orderings require a pass over it. */
function orderCandidates({ ordering }: Selection, mempool: Mempool, self: Uint8Array): readonly Transaction[] {
  if (ordering === 'fee') return mempool.ordered()
  const withOrderingKeys = (transactions: readonly Transaction[]) =>
    transactions.map(transaction => ({
      transaction,
      bytes: Transaction.value_serializedSize(transaction),
      own: equalBytes(transaction.sender, self)
    }))
  return orderTransactions(
    ordering,
    withOrderingKeys(mempool.ordered()),
    withOrderingKeys(mempool.inArrivalOrder())
  ).map(({ transaction }) => transaction)
}
