/** Tells a student whether the device votes, and why. */
import type { Status } from '../../../bridge/views/status'
import { STANDBY_MEMBERS } from '../../../core/limits'
import { committeeText } from '../../i18n/committee'
import { hallText } from '../../i18n/hall'
import { studentText } from '../../i18n/student'
import { voteOutlook } from '../live/newcomerProgress'
import { describeTurn } from '../room/committeeTurn'
import { explainOwnVote } from '../why/explainOwnVote'
import type { OwnVoteFacts } from '../why/explainOwnVote'
import { isVoting } from '../why/isVoting'

export interface OwnVote {
  /** `soon` and `waits`, for a seat, need no action from the student. For `not`, `why` says what to do. */
  state: 'votes' | 'soon' | 'waits' | 'watches' | 'not'
  /** Replaces the usual heading of the state. */
  heading?: string
  why: string
  /** Set if the device must be awake to get its seat. */
  isTurnNear?: boolean
}

/** How long before a member is called to its seat the student is warned, which is time to unlock a phone. */
const WARNING_MS = 30_000

/** A member is called `STANDBY_MEMBERS` changes of seat before its election, which takes two more to apply. */
function isTurnNear({ committee, finalHeight, room }: Status): boolean {
  const height = committee?.turn?.height
  if (committee == null || height == null) return false
  const blocksToCall = height - finalHeight - (STANDBY_MEMBERS + 2) * committee.rotationBlocks
  // A member whose place in the next lap is not drawn yet may be the first to be called.
  return blocksToCall * room.blockIntervalMs <= WARNING_MS
}

function committeeVote(status: Status): OwnVote | null {
  const turn = describeTurn(status)
  if (turn === null || turn.isSeated !== isVoting(status) || ['left', 'resting'].includes(status.reasonCode))
    return null
  const size = committeeText.size(status.committee!.seats, status.committee!.members)
  return turn.isSeated
    ? { state: 'votes', heading: turn.sentence, why: `${hallText.seated} ${size}` }
    : { state: 'waits', heading: turn.sentence, why: `${hallText.meanwhile} ${size}`, isTurnNear: isTurnNear(status) }
}

/** @param hasCommittee whether the class says so, which a node that is still catching up does not know */
export function ownVote(facts: OwnVoteFacts, hasCommittee = false): OwnVote {
  const { status, me } = facts
  if (status.role === 'light') return { state: 'watches', why: studentText.watchesWhy }
  const onCommittee = committeeVote(status)
  if (onCommittee !== null) return onCommittee
  if (isVoting(status)) return { state: 'votes', why: studentText.votesWhy(status.quorum.validators) }
  if (status.reasonCode === 'penalised') return { state: 'not', why: studentText.penalisedWhy }
  const { kind } = voteOutlook(status, me)
  const needsAction =
    ['left', 'resting', 'store-doubtful'].includes(status.reasonCode) ||
    kind === 'needs-deposit' ||
    kind === 'needs-space' ||
    (status.room.membership === 'invited' && me === null)
  const lacksSeat = (hasCommittee || status.committee != null) && !status.validator
  return { state: needsAction ? 'not' : lacksSeat ? 'waits' : 'soon', why: explainOwnVote(facts).sentence }
}
