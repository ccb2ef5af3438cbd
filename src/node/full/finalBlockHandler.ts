/**
 * Updates every component when the final block changes, either because the consensus rules have
 * finalised blocks or because state sync has downloaded a newer state.
 */
import type { ConsensusAction } from '#core/consensus/rankedRounds'
import type { RecoveryCheckpoints } from '../chain/recoveryCheckpoints.ts'
import type { BlockIntake } from '../chain/blockIntake.ts'
import type { BlockEvaluator } from '../voting/blockEvaluator.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import type { Finality } from '../chain/finality.ts'
import type { LightService } from '../lightServer/lightService.ts'
import type { MempoolKeeper } from '../transactions/mempoolKeeper.ts'
import type { FullAccount } from '../transactions/fullAccount.ts'
import type { SnapshotManager } from '../storage/snapshotManager.ts'
import type { FeedWriter } from '../sync/feedWriter.ts'
import type { StateSync } from '../sync/stateSync.ts'
import type { TurnTracker } from '../production/turnTracker.ts'
import type { GossipHandler } from './gossipHandler.ts'

interface Parts {
  context: NodeContext
  finality: Pick<Finality, 'emitEvents' | 'commit' | 'dropAll'>
  snapshots: Pick<SnapshotManager, 'noteFinalised' | 'adopt'>
  stateSync: Pick<StateSync, 'takeOutcome'>
  light: Pick<LightService, 'note' | 'headers'>
  feedWriter: Pick<FeedWriter, 'sendBlocks'> | null
  turns: Pick<TurnTracker, 'settle'>
  gossip: Pick<GossipHandler, 'takeTransaction'>
  keeper: Pick<MempoolKeeper, 'prune'>
  account: Pick<FullAccount, 'noteFinalised'>
  evaluator: Pick<BlockEvaluator, 'forget'>
  intake: Pick<BlockIntake, 'forgetUpTo'>
  checkpoints: Pick<RecoveryCheckpoints, 'forget'>
}

export class FinalBlockHandler {
  readonly #parts: Parts

  constructor(parts: Parts) {
    this.#parts = parts
  }

  takeFinalised({ finals, stale, certificate }: Extract<ConsensusAction, { do: 'finalised' }>, now: number): void {
    const { context, finality, snapshots, light, turns, gossip, account, evaluator, intake } = this.#parts
    const { height } = context.tree.final
    if (context.clock.followsChain) context.followChain()
    const headers = light.note(finals, certificate)
    snapshots.noteFinalised(finals, certificate)
    finality.emitEvents(finals)
    turns.settle(finals, now)
    for (const entry of stale)
      for (const transaction of entry.transactions ?? []) gossip.takeTransaction(transaction, now)
    this.#parts.keeper.prune(stale)
    account.noteFinalised(finals, now)
    evaluator.forget(height)
    finality.commit(finals, stale, certificate, headers)
    intake.forgetUpTo(height)
    this.#parts.feedWriter?.sendBlocks(finals, certificate)
  }

  /**
   * Switches to the state downloaded by state sync, as if this node had replayed every block up to
   * it. Newer blocks then arrive through normal catch-up.
   */
  adoptState(now: number): void {
    const fetched = this.#parts.stateSync.takeOutcome()
    if (fetched === null) return
    const { context, finality, snapshots, light, gossip, account, evaluator, intake, checkpoints } = this.#parts
    const { entry, outcome, storedRoots: storedChunkRoots } = fetched
    const { certificate } = outcome.header
    const dropped = context.tree.reroot(entry)
    context.rounds.reroot(certificate.height === entry.height ? certificate : null, now)
    context.head = context.tree.final
    context.upkeepAt = 0
    checkpoints.forget()
    const stateHeaders = light.headers.adopt(entry, outcome.steps)
    intake.forgetUpTo(entry.height)
    evaluator.forget(entry.height)
    for (const { transactions } of dropped)
      for (const transaction of transactions ?? []) gossip.takeTransaction(transaction, now)
    // Pass no orphaned blocks, because the dropped blocks did not lose to another branch. Those
    // above the downloaded state will be fetched again.
    this.#parts.keeper.prune([])
    account.noteFinalised([], now)
    snapshots.adopt(entry, outcome, storedChunkRoots, { stateHeaders, removeBlocks: finality.dropAll(dropped) }, now)
  }
}
