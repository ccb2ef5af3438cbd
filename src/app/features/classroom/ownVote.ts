/** Tells a student whether the device votes, and why. */
import { studentText } from '../../i18n/student'
import { voteOutlook } from '../live/newcomerProgress'
import { explainOwnVote } from '../why/explainOwnVote'
import type { OwnVoteFacts } from '../why/explainOwnVote'
import { isVoting } from '../why/isVoting'

/** `soon` needs no action from the student. For `not`, the reason says what to do. */
export type VoteState = 'votes' | 'soon' | 'watches' | 'not'

export function ownVote(facts: OwnVoteFacts): { state: VoteState; why: string } {
  const { status, me } = facts
  if (status.role === 'light') return { state: 'watches', why: studentText.watchesWhy }
  if (isVoting(status)) return { state: 'votes', why: studentText.votesWhy(status.quorum.validators) }
  if (status.reasonCode === 'penalised') return { state: 'not', why: studentText.penalisedWhy }
  const { kind } = voteOutlook(status, me)
  const needsAction =
    ['left', 'resting', 'store-doubtful'].includes(status.reasonCode) ||
    kind === 'needs-deposit' ||
    kind === 'needs-space' ||
    (status.room.membership === 'invited' && me === null)
  return { state: needsAction ? 'not' : 'soon', why: explainOwnVote(facts).sentence }
}
