/** Applies the consensus rules, which only return actions, and carries out those actions. */
import type { ConsensusAction } from '#core/consensus/rankedRounds'
import { isOnCommittee } from '#core/consensus/committee'
import { isSimultaneous } from '#core/consensus/reserveProposers'
import { assert } from '#core/result'
import type { BlockEvaluator } from '../voting/blockEvaluator.ts'
import type { NodeContext } from '../base/nodeContext.ts'
import type { Finality } from '../chain/finality.ts'
import type { FallbackSigner } from '../voting/fallbackSigner.ts'
import type { FullAccount } from '../transactions/fullAccount.ts'
import type { Production } from '../production/production.ts'
import type { ConsensusSigner } from '../voting/consensusSigner.ts'
import type { OwnAbstention } from '../recovery/ownAbstention.ts'
import type { FinalBlockHandler } from './finalBlockHandler.ts'

/**
 * Maximum passes over the consensus rules for one input. Exceeding it indicates an infinite loop.
 */
const MAX_PASSES = 1000

interface Parts {
  context: NodeContext
  consensusSigner: Pick<ConsensusSigner, 'propose' | 'vote' | 'storeAgain'>
  fallbackSigner: Pick<FallbackSigner, 'store' | 'publish'>
  finality: Pick<Finality, 'storeCheckpoint'>
  production: Pick<Production, 'notarised'>
  account: Pick<FullAccount, 'memeAttached' | 'releaseAttached' | 'reportBlocks' | 'reportVotes'>
  evaluator: Pick<BlockEvaluator, 'noteEquivocation'>
  abstention: Pick<OwnAbstention, 'recordEnd'>
  finalBlocks: Pick<FinalBlockHandler, 'takeFinalised'>
}

/** The actions that lead to a signature. */
const SIGNING_ACTIONS: ReadonlySet<ConsensusAction['do']> = new Set([
  'propose',
  'store',
  'storeAgain',
  'fallbackStatus'
])

export class ConsensusLoop {
  readonly #parts: Parts

  constructor(parts: Parts) {
    this.#parts = parts
  }

  /**
   * Performs consensus actions until none remain.
   * @returns when the rules next need to run
   */
  advance(now: number): number {
    const { context } = this.#parts
    let advanced = context.rounds.advance(now)
    for (let pass = 0; advanced.actions.length > 0; pass++) {
      assert(pass < MAX_PASSES, 'the consensus rules must settle within MAX_PASSES passes')
      for (const action of advanced.actions) this.#perform(action, now)
      advanced = context.rounds.advance(now)
    }
    return advanced.wakeAt
  }

  #perform(action: ConsensusAction, now: number): void {
    const { context, consensusSigner, fallbackSigner, account, evaluator } = this.#parts
    if (context.isRestored && SIGNING_ACTIONS.has(action.do)) return
    switch (action.do) {
      case 'propose':
        // Where opinions count, a meme waits for the agent's own turn. A stand-in block is usually
        // ignored, and would spend the meme before any validator had weighed it.
        if (action.turn.rank === 0 || context.rounds.family.tasteSlots === 0) account.releaseAttached()
        return consensusSigner.propose(action.parent, action.turn, now)
      case 'store':
        return action.row.kind === 'fallback'
          ? fallbackSigner.store(action.row, action.entry)
          : consensusSigner.vote(action.row, action.entry)
      case 'storeAgain':
        return consensusSigner.storeAgain(action.row)
      case 'storeCheckpoint':
        return this.#parts.finality.storeCheckpoint(action.entry, action.checkpoint)
      case 'fallbackStatus':
        return fallbackSigner.publish(action.height)
      case 'notarised': {
        const { height, hash, header } = action.entry
        this.#parts.production.notarised(height, hash, now)
        return context.event({ kind: 'notarised', height, hash, rank: header.rank, proposer: header.proposer })
      }
      case 'evidence':
        evaluator.noteEquivocation(action.first.header.proposer)
        return account.reportBlocks(action.first, action.second)
      case 'voteEvidence':
        evaluator.noteEquivocation(action.first.voter)
        return account.reportVotes(action.first, action.second)
      case 'restEnded':
        return this.#parts.abstention.recordEnd(action.abstention)
      case 'leaked':
        return context.event({ kind: 'leaked', height: action.height, validators: action.set.weights.size })
      case 'finalised':
        if (action.certificate !== null) this.#measureDelay(action.entry.height, now)
        this.#parts.finalBlocks.takeFinalised(action, now)
        if (account.memeAttached && this.#isTurnUnlikely()) account.releaseAttached()
    }
  }

  /** A follower learns the end of a round and its certificate from one message, which shows no delay. */
  #measureDelay(finalHeight: number, now: number): void {
    const { delay, isFollowing, rounds } = this.#parts.context
    if (!isFollowing) delay.addSample(now - (rounds.peek(finalHeight + 1)?.enteredAt ?? now))
  }

  /** Whether a meme would wait in vain for this node's block, because a large room leaves most turns unused. */
  #isTurnUnlikely(): boolean {
    const { rounds, tree, publicKey } = this.#parts.context
    return (rounds.savesTraffic && isSimultaneous(rounds.family)) || !isOnCommittee(tree.final.state!, publicKey)
  }
}
