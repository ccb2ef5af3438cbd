/** Tells whether the room is making progress, so that the status bar and the clock promise none while it is not. */
import type { Status } from '#shared/views/status'
import { hearsNoVotes } from '../joining/committeeTurn.ts'

type Progress = Pick<Status, 'paused' | 'stalledSince' | 'role' | 'isFollowing'>

/** Whether blocks are becoming final, as far as this node knows. */
export const isFinalising = ({ paused, stalledSince }: Progress): boolean => paused === null && stalledSince === null

/**
 * Whether a countdown to the next block would be true. A validator still counts down to tentative
 * blocks during a short stall, whereas a node that hears no votes only guesses from the last final block.
 */
export const hasCountdown = (status: Progress): boolean =>
  hearsNoVotes(status) ? isFinalising(status) : status.paused === null
