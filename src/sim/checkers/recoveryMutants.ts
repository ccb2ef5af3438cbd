/**
 * Deliberate bugs in the rules by which a room recovers after losing its quorum (R14).
 * recoveryMutants.test.ts defines the faults that expose each one.
 */
import { RecoveryCoordinator } from '#node/recovery/coordinator'
import type { Mutant } from '../engine/scenario.ts'

type Arguments = ConstructorParameters<typeof RecoveryCoordinator>

class ForcesRestart extends RecoveryCoordinator {
  constructor(...[context, checkpoints, own, options, rows]: Arguments) {
    super(context, checkpoints, own, { ...options, anchorAfterMs: 120_000 }, rows)
  }
}

class TrustsEveryAbstention extends RecoveryCoordinator {
  protected override blocksQuorum(abstaining: number, total: number): boolean {
    return 3 * abstaining >= total
  }
}

class ForgetsReleases extends RecoveryCoordinator {
  constructor(...[context, checkpoints, own, options]: Arguments) {
    super(context, checkpoints, own, options, [])
  }
}

class TrustsRestoredDatabase extends RecoveryCoordinator {
  protected override get forgottenUpTo(): number {
    return 0
  }
}

class CountsLaterAbstention extends RecoveryCoordinator {
  constructor(...parameters: Arguments) {
    super(...parameters)
    const covers = this.ledger.covers.bind(this.ledger)
    this.ledger.covers = (abstention, round) =>
      covers(abstention && { ...abstention, from: Math.min(abstention.from, round) }, round)
  }
}

class PublishesUnstored extends RecoveryCoordinator {
  override tick(now: number): number {
    const next = super.tick(now)
    this.checkpoints.publishStored()
    return next
  }
}

class AppliesUnstored extends RecoveryCoordinator {
  override tick(now: number): number {
    const next = super.tick(now)
    if (!this.context.rounds.isDue(now)) this.checkpoints.applySigned()
    return next
  }
}

export const RECOVERY_MUTANTS: readonly Mutant[] = [
  {
    name: 'forced-restart-by-default',
    breaks: 'the authority forces a restart after a stall of two minutes',
    finds: ['S1', 'S3'],
    coordinator: ForcesRestart
  },
  {
    name: 'crash-safe-for-proven',
    breaks: 'a room without an anchor recovers on a third of the weight',
    finds: ['S1', 'S3'],
    coordinator: TrustsEveryAbstention
  },
  {
    name: 'forgotten-release',
    breaks: 'a restarted authority counts a goodbye that it has released',
    finds: ['S1', 'S3'],
    coordinator: ForgetsReleases
  },
  {
    name: 'forgotten-checkpoint',
    breaks: 'a restored authority releases a goodbye on which a lost checkpoint relies',
    finds: ['S1', 'S3'],
    coordinator: TrustsRestoredDatabase
  },
  {
    name: 'abstention-above-round',
    breaks: 'an abstention counts below the height at which it starts',
    finds: ['S1', 'S3'],
    coordinator: CountsLaterAbstention
  },
  {
    name: 'checkpoint-before-stored',
    breaks: 'a checkpoint is published before it is stored',
    finds: ['S5'],
    coordinator: PublishesUnstored
  },
  {
    name: 'final-before-stored',
    breaks: 'the authority reports blocks as final by a checkpoint that it has not stored',
    finds: ['S1'],
    coordinator: AppliesUnstored
  }
]
