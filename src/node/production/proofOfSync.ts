/**
 * The local half of proof of sync, the rule in some consensus families that a node must be in sync
 * before it proposes. About once a second a node compares its height with its peers' (a snapshot),
 * and it uses its turns only after it has been in sync for several snapshots. Other nodes cannot
 * verify this check and no vote depends on it, so a node that fails it still votes.
 *
 * - The network height is the median of the ready peers' heights, so one Byzantine peer cannot move
 *   it.
 * - The lag can be negative, so being ahead is detected too.
 * - A snapshot counts as in sync if its lag is within a tolerance, so a peer that is briefly one
 *   block ahead does not restart the count.
 * - A node without peers is `Isolated` rather than `AtTip`.
 */
import type { GateRules } from '#core/families/family'
import { medianLead } from '../base/peerBook.ts'
import type { NetworkSnapshot, SyncCheck, SyncState } from '../base/turnReports.ts'

/** The inputs to a snapshot. */
export interface SyncFacts {
  readonly localHeight: number
  readonly tipHash: string
  /**
   * The number of final blocks by which each ready peer is ahead of this node, negative for a peer
   * that is behind.
   */
  readonly leads: readonly number[]
  /** Whether this node is the only validator, in which case it needs no peers. */
  readonly solo: boolean
}

/**
 * The count of consecutive in-sync snapshots restarts after a gap of more than this many snapshot
 * intervals. Observations from before a tab was suspended are stale.
 */
const MAX_GAP_SNAPSHOTS = 3
/**
 * While the room's rules do not require proposers to be in sync, the node checks this often whether
 * that has changed.
 */
const IDLE_POLL_MS = 1000

/** @param lag positive if the node is behind, and negative if it is ahead */
export function syncStateOf(readyPeers: number, lag: number, maxDesyncBlocks: number): SyncState {
  if (readyPeers === 0) return 'Isolated'
  if (lag > maxDesyncBlocks) return 'Behind'
  if (lag < -maxDesyncBlocks) return 'TooFarAhead'
  return lag > 0 ? 'CatchingUp' : 'AtTip'
}

/** @param previous the preceding snapshot, or null for the first one */
export function takeSnapshot(
  previous: NetworkSnapshot | null,
  facts: SyncFacts,
  rules: GateRules,
  now: number
): NetworkSnapshot {
  const { localHeight, tipHash, leads, solo } = facts
  const lead = medianLead(leads)
  const lag = lead ?? 0
  const minReadyPeers = solo ? 0 : rules.minReadyPeers
  // A node without peers counts as in sync only if no peers are required.
  const within = lead === null ? minReadyPeers === 0 : Math.abs(lag) <= rules.maxDesyncBlocks
  const unbroken = previous !== null && now >= previous.at && now - previous.at <= MAX_GAP_SNAPSHOTS * rules.snapshotMs
  const eligibleStreak = within ? (unbroken ? previous.eligibleStreak : 0) + 1 : 0
  const failing: SyncCheck[] = []
  if (!within && lead !== null) failing.push('lag')
  if (leads.length < minReadyPeers) failing.push('peers')
  if (eligibleStreak < rules.eligibleStreak) failing.push('streak')
  return Object.freeze({
    at: now,
    localHeight,
    tipHash,
    readyPeers: leads.length,
    networkHeight: lead === null ? null : localHeight + lag,
    lag,
    state: syncStateOf(leads.length, lag, rules.maxDesyncBlocks),
    eligibleStreak,
    failing: Object.freeze(failing),
    eligible: failing.length === 0
  })
}

/** Takes snapshots on schedule and retains the latest one. */
export class ProofOfSync {
  #latest: NetworkSnapshot | null = null
  #dueAt = -Infinity
  #observedAt = -Infinity

  /**
   * The latest sync snapshot, or null while the room's rules do not require proposers to be in
   * sync.
   */
  get latest(): NetworkSnapshot | null {
    return this.#latest
  }

  /** The local time at which the next snapshot is due, or Infinity if none is required. */
  get wakeAt(): number {
    return this.#latest === null ? Infinity : this.#dueAt
  }

  /**
   * Returns whether a snapshot is due. One is also due if the clock has moved backwards, since
   * snapshots would otherwise stop.
   */
  isDue(now: number): boolean {
    return now >= this.#dueAt || now < this.#observedAt
  }

  /**
   * Takes a snapshot and schedules the next one.
   * @param rules the current family's rules, or undefined if it does not require proof of sync
   * @returns the new snapshot if the state or eligibility changed, otherwise null
   */
  observe(rules: GateRules | undefined, facts: () => SyncFacts, now: number): NetworkSnapshot | null {
    const before = this.#latest
    this.#observedAt = now
    this.#dueAt = now + (rules?.snapshotMs ?? IDLE_POLL_MS)
    this.#latest = rules === undefined ? null : takeSnapshot(before, facts(), rules, now)
    return this.#latest !== null && (this.#latest.state !== before?.state || this.#latest.eligible !== before.eligible)
      ? this.#latest
      : null
  }
}
