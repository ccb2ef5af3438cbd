/** Tells a student whether the device votes, and why. */
import type { Status } from '#shared/views/status'
import { committeeText } from '#app/i18n/node/committee'
import { hallText } from '#app/i18n/class/hall'
import { studentText } from '#app/i18n/class/student'
import { voteOutlook } from '../../room/live/newcomerProgress.ts'
import { describeTurn } from '../../room/joining/committeeTurn.ts'
import { explainOwnVote } from '../../room/why/explainOwnVote.ts'
import type { OwnVoteFacts } from '../../room/why/explainOwnVote.ts'
import { isReturning, isVoting } from '../../room/why/isVoting.ts'

export interface OwnVote {
  /** `soon` and `waits`, for a seat, need no action from the student. For `not`, `why` says what to do. */
  state: 'votes' | 'soon' | 'waits' | 'watches' | 'not'
  /** Replaces the usual heading of the state. */
  heading?: string
  why: string
  /** Says from when the device must be awake to get its seat. */
  advice?: string | undefined
  /** Set if that is about now. */
  isTurnNear?: boolean
}

function committeeVote(status: Status, isPaused: boolean): OwnVote | null {
  const turn = describeTurn(status, isPaused || status.stalledSince !== null)
  const takesNoTurns = ['left', 'resting', 'penalised'].includes(status.reasonCode)
  if (turn === null || turn.isSeated !== isVoting(status) || takesNoTurns) return null
  const size = committeeText.size(status.committee!.seats, status.committee!.members)
  return turn.isSeated
    ? { state: 'votes', heading: turn.sentence, why: `${hallText.seated} ${size}` }
    : {
        state: 'waits',
        heading: turn.sentence,
        why: `${hallText.meanwhile} ${size}`,
        advice: turn.advice,
        isTurnNear: turn.isNear === true
      }
}

/** @param known what the class says, which a node that follows or is still catching up does not know */
export function ownVote(facts: OwnVoteFacts, known = { hasCommittee: false, isPaused: false }): OwnVote {
  const { status, me } = facts
  if (status.role === 'light') return { state: 'watches', why: studentText.watchesWhy }
  const hasCommittee = known.hasCommittee || status.committee != null
  if (isReturning(status))
    return { state: hasCommittee ? 'waits' : 'soon', heading: studentText.returning, why: studentText.returningWhy }
  const onCommittee = committeeVote(status, known.isPaused)
  if (onCommittee !== null) return onCommittee
  if (isVoting(status)) return { state: 'votes', why: studentText.votesWhy(status.quorum.validators) }
  if (status.reasonCode === 'penalised') return { state: 'not', why: studentText.penalisedWhy }
  const { kind } = voteOutlook(status, me)
  const needsAction =
    ['left', 'resting', 'store-doubtful'].includes(status.reasonCode) ||
    kind === 'needs-deposit' ||
    kind === 'needs-space' ||
    (status.room.membership === 'invited' && me === null)
  const lacksSeat = hasCommittee && !status.validator
  return { state: needsAction ? 'not' : lacksSeat ? 'waits' : 'soon', why: explainOwnVote(facts).sentence }
}
