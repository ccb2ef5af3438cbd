/**
 * Passes each gossip message to the component that owns its kind. Ingress has already checked the
 * message's size and signatures; the component checks it against the chain.
 */
import { cachedHex, toHex } from '#core/encoding/bytes'
import { fail } from '#core/result'
import type { Failure } from '#core/result'
import type { Opinion, Transaction, Vote } from '#core/schema'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { decodeOpinion } from '#core/opinions/opinion'
import type { MessageOf } from '#core/encoding/wire'
import type { RecoveryCheckpoints } from '../chain/recoveryCheckpoints.ts'
import type { BlockIntake } from '../chain/blockIntake.ts'
import type { BlockEvaluator } from '../voting/blockEvaluator.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import type { Effect, GossipName } from '../base/messages.ts'
import type { MempoolKeeper } from '../transactions/mempoolKeeper.ts'
import type { PeerId } from '../ports.ts'
import type { RecoveryCoordinator } from '../recovery/coordinator.ts'
import type { OwnAbstention } from '../recovery/ownAbstention.ts'
import type { PresenceIntake } from '../network/presenceIntake.ts'

/**
 * The effect that reports a peer's message as accepted. Most messages produce it, so it is
 * allocated once and reused.
 */
const ACCEPTED: Effect = { type: 'verdict', verdict: 'accept', code: 'ok' }

interface Parts {
  context: NodeContext
  intake: Pick<BlockIntake, 'takeAnnounce'>
  presence: Pick<PresenceIntake, 'take'>
  checkpoints: Pick<RecoveryCheckpoints, 'take'>
  keeper: Pick<MempoolKeeper, 'add'>
  evaluator: Pick<BlockEvaluator, 'take' | 'takeUnpublished'>
  abstention: Pick<OwnAbstention, 'receive'>
  recovery: Pick<RecoveryCoordinator, 'receive'> | null
}

export class GossipHandler {
  readonly #parts: Parts

  constructor(parts: Parts) {
    this.#parts = parts
  }

  /** Processes a message and emits the verdict that decides whether the node forwards it. */
  take(message: MessageOf<GossipName>, from: PeerId, now: number): void {
    const { context } = this.#parts
    const failure = this.#route(message, from, now)
    if (failure === null || failure.code === 'orphan') context.effect(ACCEPTED)
    else context.effect({ type: 'verdict', verdict: 'ignore', code: failure.code })
  }

  #route(message: MessageOf<GossipName>, from: PeerId, now: number): Failure | null {
    const { context, intake, presence, abstention, recovery } = this.#parts
    switch (message.kind) {
      case 'announce':
        return intake.takeAnnounce(message.value, from, now)
      case 'vote':
        return this.#takeVote(message.value, now)
      case 'transaction':
        return this.takeTransaction(message.value, now)
      case 'certificate':
        return context.rounds.addCertificate(message.value)
      case 'presence':
        return presence.take(message.value, now)
      case 'opinion':
        return this.#takeOpinion(message.value)
      case 'fallback':
        return context.rounds.addFallbackStatus(message.value)
      case 'rest':
        abstention.receive(message.value)
        recovery?.receive(message.value)
        // Validators address these messages to the authority, so a large room needs no copies from it.
        return recovery !== null && context.rounds.savesTraffic ? fail('for-the-authority') : null
    }
  }

  /** Also takes the transactions of a request, and those of blocks that left the chain. */
  takeTransaction(transaction: Transaction, now: number): Failure | null {
    const { checkpoints, keeper } = this.#parts
    if (transaction.kind !== TX_CHECKPOINT) return keeper.add(transaction)
    const taken = checkpoints.take(transaction, now)
    return taken.ok ? null : taken
  }

  /**
   * Processes a vote received by gossip, which also shows that the voter is online. A repeated vote
   * or one in a peer's reply does not show this, because its voter may have left long ago.
   */
  #takeVote(vote: Vote, now: number): Failure | null {
    const { context } = this.#parts
    const failure = context.rounds.addVote(vote, now)
    if (failure === null) context.lastSeen.set(cachedHex(vote.voter), now)
    return failure
  }

  #takeOpinion(opinion: Opinion): Failure | null {
    const { context, evaluator } = this.#parts
    const failure = evaluator.take(opinion)
    if (failure === null)
      context.event({
        kind: 'opinion',
        height: opinion.height,
        hash: toHex(opinion.hash),
        judge: opinion.agent,
        opinion: decodeOpinion(opinion)
      })
    return failure
  }

  /**
   * Publishes this node's new evaluations of blocks (opinions). They are informational, and no
   * consensus rule waits for them.
   */
  publishOpinions(): void {
    const { context, evaluator } = this.#parts
    for (const opinion of evaluator.takeUnpublished())
      if (this.#takeOpinion(opinion) === null) context.publish('presence', 'opinion', opinion)
  }
}
