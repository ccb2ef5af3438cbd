/**
 * Decides what an experiment has shown, from what the host has verified. No rule here compares the
 * times between blocks, because a busy device would then change the answer.
 */
import type { ExperimentName, Finding, InconclusiveReason, Verdict } from '#shared/classroom/classroom'

/** The position of each finding among the options of its experiment's question. */
const ANSWERS: Readonly<Record<Finding, number | null>> = {
  'bigger-half': 0,
  'both-halves': 1,
  'neither-half': 2,
  continued: 0,
  recovered: 1,
  halted: 2,
  'waited-on-turn': 2,
  caught: 1,
  resumed: null,
  'needed-quorum': 2
}
/** One block could have been under way when the fault began, so it takes two to show anything. */
const MIN_BLOCKS = 2
/** A student must hold lent tickets in this many draws to have had a fair chance of winning with them. */
const MIN_BACKED_DRAWS = 10

export interface Evidence {
  name: ExperimentName
  /** The last reason why the fault was not in force, or null if it always was. */
  lapse: 'opted-out' | 'asleep' | 'not-applied' | 'seat-ended' | null
  /**
   * The host's progress since the experiment ended. It is `done` once the host has finalised a
   * newer block, and has therefore verified all blocks of the experiment.
   */
  check: 'running' | 'done' | 'timed-out'
  /** The final blocks in a row, up to the end, at which an affected node had a vote that was not used. */
  blocksWithoutTargets: number
  /** Whether a recovery checkpoint replaced the validator set while the fault was in force. */
  wasRecovered: boolean
  /** Who was missing if the room was paused at the end, otherwise null. */
  pausedBy: 'targets' | 'others' | null
  /**
   * Whether the rules let the unaffected validators replace the affected ones. A room also counts as
   * paused while such a recovery is merely late.
   */
  canRecover: boolean
  /** The slow node's turns, and how many of them a lower-ranked block won after the wait (R3). */
  turns: { all: number; lost: number }
  hasVolunteer: boolean
  isConvicted: boolean
  /** A campaign's most popular student: the draws with lent tickets, and whether its own votes were a quorum. */
  favourite?: { draws: number; isQuorum: boolean }
  partition: {
    finalisingHalves: number
    hasConflict: boolean
    hasQuorumHalf: boolean
    /** Whether the partition was in force for long enough to finalise blocks. */
    hasHeld: boolean
  } | null
}

const found = (finding: Finding): Verdict => ({ state: 'conclusive', finding, answer: ANSWERS[finding] })
export const inconclusive = (reason: InconclusiveReason): Verdict => ({ state: 'inconclusive', reason })
const CHECKING: Verdict = { state: 'checking' }

/** Returns `verdict` only after the host has verified all blocks of the experiment. */
const afterCheck = ({ check }: Evidence, verdict: Verdict): Verdict =>
  check === 'done' ? verdict : check === 'running' ? CHECKING : inconclusive('unchecked')

export function verdictOf(evidence: Evidence): Verdict {
  const { name, lapse, blocksWithoutTargets, wasRecovered, pausedBy, turns } = evidence
  const noEffect = inconclusive(lapse ?? 'too-short')
  switch (name) {
    case 'split':
      return splitVerdict(evidence, noEffect)
    case 'out':
      if (wasRecovered || pausedBy !== null) return inconclusive('others-missing')
      return blocksWithoutTargets >= MIN_BLOCKS ? found('continued') : noEffect
    case 'third':
      if (wasRecovered) return found('recovered')
      if (pausedBy === 'others') return inconclusive('others-missing')
      if (pausedBy === 'targets') return evidence.canRecover ? inconclusive('not-recovered') : found('halted')
      return blocksWithoutTargets >= MIN_BLOCKS ? inconclusive('quorum-kept') : noEffect
    case 'slow':
      if (wasRecovered || pausedBy !== null) return inconclusive('others-missing')
      if (turns.lost > 0 && blocksWithoutTargets >= MIN_BLOCKS) return found('waited-on-turn')
      if (lapse !== null || turns.lost > 0) return noEffect
      return inconclusive(turns.all === 0 ? 'turn-not-reached' : 'not-applied')
    case 'lie':
      if (evidence.isConvicted) return found('caught')
      if (!evidence.hasVolunteer) return inconclusive('no-volunteer')
      return afterCheck(evidence, inconclusive(lapse ?? 'not-caught'))
    case 'pause':
      return afterCheck(evidence, found('resumed'))
    case 'campaign':
      return campaignVerdict(evidence)
  }
}

function campaignVerdict({ favourite, pausedBy }: Evidence): Verdict {
  if (favourite?.isQuorum === true) return inconclusive('own-quorum')
  if (favourite !== undefined && favourite.draws >= MIN_BACKED_DRAWS) return found('needed-quorum')
  if (pausedBy !== null) return inconclusive('unchecked')
  return inconclusive(favourite === undefined ? 'no-favourite' : 'too-short')
}

function splitVerdict(evidence: Evidence, noEffect: Verdict): Verdict {
  const { finalisingHalves, hasConflict, hasHeld, hasQuorumHalf } = evidence.partition!
  if (hasConflict) return found('both-halves')
  if (evidence.wasRecovered) return inconclusive('others-missing')
  // Without a conflict, both halves were on one chain, so they must have been connected.
  if (finalisingHalves === 2) return inconclusive('not-applied')
  if (finalisingHalves === 1) return found('bigger-half')
  if (!hasHeld) return noEffect
  return afterCheck(evidence, hasQuorumHalf ? inconclusive('no-progress') : found('neither-half'))
}
