/** Runs a full node's periodic tasks, and tells the driver when to wake the core for the next one. */
import type { RecoveryCheckpoints } from '../chain/recoveryCheckpoints.ts'
import type { CatchUp } from '../sync/catchUp.ts'
import type { FeedReader } from '../sync/feedReader.ts'
import type { FeedWriter } from '../sync/feedWriter.ts'
import type { FollowPolicy } from '../sync/followPolicy.ts'
import type { PeerContact } from '../network/peerContact.ts'
import type { ProposalAnnouncer } from '../network/proposalAnnouncer.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import { maintainMembership } from '../production/maintainMembership.ts'
import type { FullAccount } from '../transactions/fullAccount.ts'
import { upgradeRules } from '../production/upgradeRules.ts'
import type { RecoveryCoordinator } from '../recovery/coordinator.ts'
import type { OwnAbstention } from '../recovery/ownAbstention.ts'
import type { SnapshotManager } from '../storage/snapshotManager.ts'
import type { StateSync } from '../sync/stateSync.ts'
import type { ShareSubmitter } from '../production/shareSubmitter.ts'
import type { TurnTracker } from '../production/turnTracker.ts'

interface Parts {
  context: NodeContext
  /** The name under which the node registers automatically, or null to skip registration. */
  name: string | null
  /** Whether the node upgrades a network that an earlier release created. */
  renewsRules: boolean
  account: FullAccount
  shares: Pick<ShareSubmitter, 'follow'>
  catchUp: Pick<CatchUp, 'fetchBodies' | 'synchronise' | 'resetTimers'>
  policy: Pick<FollowPolicy, 'decide'>
  feedReader: Pick<FeedReader, 'poll' | 'hasEarly' | 'resetTimers'>
  feedWriter: Pick<FeedWriter, 'sendCheckpoint'> | null
  stateSync: Pick<StateSync, 'tick' | 'active'>
  announcer: Pick<ProposalAnnouncer, 'announceDue'>
  contact: Pick<PeerContact, 'retryHellos' | 'pollRounds' | 'publishPresence' | 'resetTimers'>
  checkpoints: Pick<RecoveryCheckpoints, 'published'>
  snapshots: Pick<SnapshotManager, 'busy'>
  turns: Pick<TurnTracker, 'sync'>
  abstention: Pick<OwnAbstention, 'tick'>
  recovery: Pick<RecoveryCoordinator, 'tick'> | null
}

export class Upkeep {
  readonly #parts: Parts
  /**
   * When the recovery logic must next run: `OwnAbstention` on any validator, and
   * `RecoveryCoordinator` on the authority.
   */
  #recoveryAt = 0
  #wakeAt = Infinity

  constructor(parts: Parts) {
    this.#parts = parts
  }

  /** Must be called when room time has stepped back. */
  resetTimers(): void {
    const { context, account, catchUp, contact } = this.#parts
    contact.resetTimers(context.now)
    catchUp.resetTimers()
    this.#parts.feedReader.resetTimers()
    account.resendSoon()
  }

  /** Runs the recovery logic, which sees every input, and notes when it must run next. */
  tickRecovery(now: number): void {
    const { abstention, recovery } = this.#parts
    this.#recoveryAt = Math.min(abstention.tick(now), recovery?.tick(now) ?? Infinity)
  }

  /** Runs the tasks if they are due, after an input that did not make the consensus rules due. */
  runIfDue(now: number): void {
    const { context } = this.#parts
    if (now >= context.upkeepAt) this.run(now, context.rounds.advance(now).wakeAt)
    else if (this.#recoveryAt < this.#wakeAt) this.#wake(this.#recoveryAt)
  }

  /**
   * Runs the tasks that repeat until they succeed: maintaining membership, fetching bodies and
   * missing heights, querying peers about late rounds, resubmitting own transactions, and announcing
   * presence and held proposals.
   * @param rulesAt when the consensus rules next need to run
   */
  run(now: number, rulesAt: number): void {
    const { context, name, renewsRules, account, shares, catchUp, stateSync } = this.#parts
    const { announcer, contact, checkpoints, snapshots, turns, policy, feedReader, feedWriter } = this.#parts
    if (!account.isNonceReserved) {
      if (name !== null) maintainMembership(context, account, name, now)
      shares.follow(now)
      if (renewsRules) upgradeRules(context, account, now)
    }
    const fetchAt = catchUp.fetchBodies(now)
    const syncAt = stateSync.tick(now)
    const hasNext = feedReader.hasEarly || (!stateSync.active && catchUp.synchronise())
    context.upkeepAt = Math.min(
      fetchAt,
      syncAt,
      policy.decide(now),
      announcer.announceDue(now),
      contact.retryHellos(now),
      context.isFollowing ? feedReader.poll(now) : contact.pollRounds(now),
      account.resend(now, context.isFollowing ? null : checkpoints.published),
      context.isFollowing ? Infinity : contact.publishPresence(now),
      feedWriter?.sendCheckpoint(checkpoints.published, now) ?? Infinity
    )
    const writeAt = snapshots.busy || hasNext ? now : Infinity
    this.#wake(Math.min(rulesAt, context.upkeepAt, turns.sync.wakeAt, writeAt, this.#recoveryAt))
  }

  #wake(at: number): void {
    const { context } = this.#parts
    this.#wakeAt = at
    context.effect({ type: 'wake', at: context.clock.toLocal(at) })
  }
}
