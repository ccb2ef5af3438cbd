/**
 * Proves this agent's space in rooms that use proof of space. For each height it submits shares,
 * which are the leaves of its plots that best answer the challenge.
 */
import { isRipe } from '../../core/consensus/validatorSet'
import type { ProofBook } from '../../core/families/spacetime/proofBook'
import { MAX_SHARES } from '../../core/limits'
import { challengeOf } from '../../core/pages/question'
import { AGENT_ACTIVE } from '../../core/schema'
import { ledgerOf } from '../../core/state/provedSpace'
import type { Desk } from '../desk'
import { spaceCounts } from './keepMembership'
import type { OwnTransactions } from '../wishes/ownTransactions'

/** The number of beacon bytes in a shares transaction, enough to distinguish branches. */
const SEED_BYTES = 8

export class SpaceShow {
  /** The hash of the head whose challenge has been answered. */
  #done = ''
  /**
   * The latest challenge, and whether the plots on disk failed to answer the previous one. If they
   * did not answer, they may be on another device or lost, so the node does not wait for them.
   */
  #asked: { head: string; challenge: Uint8Array } | null = null
  #isSilent = false

  constructor(
    readonly desk: Desk,
    readonly own: OwnTransactions,
    readonly proofs: ProofBook
  ) {}

  /** Call this on every upkeep. It usually has nothing to do. */
  follow(now: number): void {
    const { desk } = this
    const { hash, state } = desk.head
    if (state === null || hash === this.#done || !state.knowsShares || !spaceCounts(desk)) return
    if (this.own.leaving || desk.behind > 1 || desk.agent(desk.publicKey)?.status !== AGENT_ACTIVE) return
    const height = state.height + 2
    const plots = state
      .plotPlaces(desk.publicKey)
      .map(number => ({ number, plot: state.plotAt(number) }))
      .filter(({ plot }) => isRipe(plot.registeredAt, state.height + 1))
    const challenge = challengeOf(state.chain.seed, height, 0)
    if (this.#asked?.head !== hash) {
      this.#isSilent = this.#asked !== null && !this.proofs.answered(this.#asked.challenge)
      this.#asked = { head: hash, challenge }
    }
    const shares = this.proofs.shares(plots, challenge, ledgerOf(state).difficulty, !this.#isSilent)
    if (shares === null) return
    this.#done = hash
    if (shares.length === 0) return
    const payload = { height, seed: state.chain.seed.slice(0, SEED_BYTES), shares: shares.slice(0, MAX_SHARES) }
    this.own.submit({ kind: 'shares', payload }, now)
  }
}
