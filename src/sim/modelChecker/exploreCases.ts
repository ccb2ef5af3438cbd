/**
 * Configurations for the model checker: small cases of the real rules, and deliberate bugs
 * (mutants) that it must find.
 */
import { toHex } from '#core/encoding/bytes'
import { certificateOf } from '#core/consensus/certificates'
import { RankedRounds } from '#core/consensus/rankedRounds'
import { VOTE_FINALISE } from '#core/schema'
import type { Vote } from '#core/schema'
import type { CheckedInvariant, ExploreOptions } from './explore.ts'
import { QUORUM } from './replica.ts'
import { MUTANTS } from '../checkers/mutants.ts'

const NO_LIMIT = {
  /** This step limit is never reached, because the other bounds end every schedule sooner. */
  maxSteps: 1000,
  /**
   * The limit on explored states. This many states take about 4 GB of memory. The cases below
   * finish long before they reach the limit.
   */
  maxStates: 20_000_000
}

/**
 * Explores every schedule of one height. Clocks run until the second-ranked proposer is due to
 * propose.
 */
export const ONE_HEIGHT: ExploreOptions = {
  heights: 1,
  slots: 1,
  crashes: 0,
  deviations: null,
  progress: 'every',
  ...NO_LIMIT
}

/** Like `ONE_HEIGHT`, but any one replica may crash once at any point. */
export const ONE_CRASH: ExploreOptions = { ...ONE_HEIGHT, crashes: 1 }

/**
 * Explores two heights. Clocks run until the third-ranked proposer is due to propose.
 * @param deviations the maximum number of deviations from a fair schedule
 */
export function twoHeights(deviations: number): ExploreOptions {
  return { heights: 2, slots: 2, crashes: 0, deviations, progress: 'drained', ...NO_LIMIT }
}

/** A mutant that accepts half of the votes as a quorum. */
class HalfQuorumRounds extends RankedRounds {
  override addVote(vote: Vote): ReturnType<RankedRounds['addVote']> {
    const failure = super.addVote(vote)
    const record = this.peek(vote.height)
    const hash = toHex(vote.hash)
    const votes = (vote.kind === VOTE_FINALISE ? record?.finalise : record?.notarise)?.get(hash)
    if (record === undefined || votes?.size !== QUORUM - 1 || vote.height <= this.tree.final.height) return failure
    const certificate = certificateOf(vote.kind, vote.height, vote.hash, votes.inOrder())
    if (vote.kind === VOTE_FINALISE) record.finalisation ??= certificate
    else if (!record.notarisations.has(hash)) record.notarisations.set(hash, certificate)
    this.markDirty()
    return failure
  }
}

export interface ExploreMutant {
  name: string
  breaks: string
  finds: CheckedInvariant
  options: ExploreOptions
}

const roundsOf = (name: string): typeof RankedRounds | undefined => MUTANTS.find(mutant => mutant.name === name)?.rounds

/**
 * Returns a replica's vote delay (taste) for a proposer's blocks. Replica 0 delays its votes for
 * replica 2 by three slots, and replica 1 does the same for replica 0.
 */
const tasteOf = (replica: number, proposer: number): number =>
  (replica === 0 && proposer === 2) || (replica === 1 && proposer === 0) ? 3 : 0

/** The model checker must find each of these bugs, with the fewest possible steps or deviations. */
export const EXPLORE_MUTANTS: readonly ExploreMutant[] = [
  {
    name: 'finalise-always',
    breaks: 'R5: a validator votes to finalise although it has notarised another block',
    finds: 'S5',
    options: { ...ONE_HEIGHT, progress: 'none', rules: { rounds: roundsOf('finalise-always'), blind: true } }
  },
  {
    name: 'finalise-always, to the end',
    breaks: 'R5: as finalise-always, continued until two blocks of one height are final',
    finds: 'S1',
    options: {
      ...twoHeights(4),
      progress: 'none',
      onlyForks: true,
      rules: { rounds: roundsOf('finalise-always'), blind: true }
    }
  },
  {
    name: 'half-is-enough',
    breaks: 'R4: two of four votes count as a quorum',
    finds: 'S3',
    options: { ...ONE_HEIGHT, progress: 'none', quorum: QUORUM - 1, rules: { rounds: HalfQuorumRounds } }
  },
  {
    name: 'no-disqualification',
    breaks: 'R3: an equivocating proposer keeps blocking the ranks behind it',
    finds: 'L1',
    options: { ...ONE_HEIGHT, rules: { rounds: roundsOf('no-disqualification') } }
  },
  {
    name: 'taste-in-comparison',
    breaks: 'R3: taste decides which block is better',
    finds: 'L1',
    options: { ...ONE_HEIGHT, rules: { rounds: roundsOf('taste-in-comparison'), taste: tasteOf } }
  },
  {
    name: 'votes-forgotten',
    breaks: 'R6: vote records are lost in a crash',
    finds: 'S5',
    options: { ...ONE_CRASH, progress: 'none', rules: { forgetful: true } }
  },
  {
    name: 'certificates-forgotten',
    breaks: 'R6: a commit vote survives a crash, but the certificate that justifies it does not',
    finds: 'L1',
    options: { ...ONE_CRASH, rules: { losesCertificates: true } }
  }
]

/**
 * Runs the real rules with the same vote delays that cause a stall under the deliberate bug
 * `taste-in-comparison`. The real rules must stay live (R8).
 */
export const ONE_HEIGHT_WITH_TASTES: ExploreOptions = { ...ONE_HEIGHT, rules: { taste: tasteOf } }
