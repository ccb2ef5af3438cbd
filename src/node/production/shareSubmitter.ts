/**
 * Proves this agent's disk space in rooms that use proof of space. For each height it submits
 * shares, which are the entries of its plots that score best against that height's random
 * challenge.
 */
import { hasMatured } from '#core/consensus/validatorSet'
import type { ProofCache } from '#core/families/spacetime/proofCache'
import { MAX_SHARES } from '#core/limits'
import { challengeOf } from '#core/plots/challenge'
import { AGENT_ACTIVE } from '#core/schema'
import { ledgerOf } from '#core/state/provedSpace'
import type { NodeContext } from '../base/nodeContext.ts'
import { usesProofOfSpace } from './maintainMembership.ts'
import type { FullAccount } from '../transactions/fullAccount.ts'

/**
 * A transaction that submits shares identifies its branch by this many bytes of the branch's random
 * beacon.
 */
const SEED_BYTES = 8

export class ShareSubmitter {
  readonly context: NodeContext
  readonly own: FullAccount
  readonly proofs: ProofCache
  /** The hash of the head whose proof-of-space challenge has already been handled. */
  #answeredHead = ''
  /**
   * The latest proof-of-space challenge. `#plotsUnresponsive` is true if the plots on disk gave no
   * result for the previous challenge. The node then does not wait for the plots, because they may
   * be lost or on another device.
   */
  #lastChallenge: { head: string; challenge: Uint8Array } | null = null
  #plotsUnresponsive = false

  constructor(context: NodeContext, own: FullAccount, proofs: ProofCache) {
    this.context = context
    this.own = own
    this.proofs = proofs
  }

  /**
   * Submits this agent's proofs of disk space when a new challenge is known. Call this whenever the
   * node does its routine work; it usually has nothing to do.
   */
  follow(now: number): void {
    const { context } = this
    const { hash, state } = context.head
    if (state === null || hash === this.#answeredHead || !state.features.shares || !usesProofOfSpace(context)) return
    if (this.own.leaving || context.blocksBehind > 1 || context.agent(context.publicKey)?.status !== AGENT_ACTIVE)
      return
    const height = state.height + 2
    const plots = state
      .plotPositions(context.publicKey)
      .map(number => ({ number, plot: state.plotAt(number) }))
      .filter(({ plot }) => hasMatured(plot.registeredAt, state.height + 1))
    const challenge = challengeOf(state.chain.seed, height, 0)
    if (this.#lastChallenge?.head !== hash) {
      this.#plotsUnresponsive = this.#lastChallenge !== null && !this.proofs.hasAnswer(this.#lastChallenge.challenge)
      this.#lastChallenge = { head: hash, challenge }
    }
    const shares = this.proofs.shares(plots, challenge, ledgerOf(state).difficulty, !this.#plotsUnresponsive)
    if (shares === null) return
    this.#answeredHead = hash
    if (shares.length === 0) return
    const payload = { height, seed: state.chain.seed.slice(0, SEED_BYTES), shares: shares.slice(0, MAX_SHARES) }
    this.own.sendRoutine({ kind: 'shares', payload }, now)
  }
}
