/** Says when this node votes in a room that has more members than seats (R20). */
import type { Status } from '#shared/views/status'
import { committeeText as text } from '../../i18n/node/committee.ts'

export interface TurnDescription {
  isSeated: boolean
  /** A few words, such as "Your turn in 12 min". */
  label: string
  /** Such as "Your turn on the committee comes in about 12 minutes." */
  sentence: string
  /** Says from when the device must be awake to get its seat. Unset while blocks have stopped. */
  advice?: string
  /** Whether that time has come, or is too near to let the screen lock. */
  isNear?: boolean
}

type TurnFacts = Pick<Status, 'committee' | 'finalHeight' | 'stalledSince' | 'validator'> & {
  room: Pick<Status['room'], 'blockIntervalMs' | 'membership'>
}

/** The unit in which a wait for a turn is shown. */
const MINUTE_MS = 60_000

const msUntil = (height: number, { finalHeight, room }: TurnFacts): number =>
  (height - finalHeight) * room.blockIntervalMs

/** The time is rounded down, so that a user who follows the advice is early. */
function wakingAdvice(status: TurnFacts, isStalled: boolean): Pick<TurnDescription, 'advice' | 'isNear'> {
  const { awakeFrom, stage } = status.committee!.turn!
  const height = stage === 'elected' ? status.finalHeight : awakeFrom
  if (height === undefined) return {}
  const minutes = Math.floor(msUntil(height, status) / MINUTE_MS)
  if (isStalled) return { isNear: minutes < 1 }
  return minutes < 1 ? { advice: text.awake.now, isNear: true } : { advice: text.awake.from(minutes) }
}

/**
 * Returns null if every member of the room votes, or if this node is not a member with voting weight.
 * @param isStalled whether blocks have stopped. Turns are counted in blocks, so they then have no time.
 */
export function describeTurn(status: TurnFacts, isStalled = status.stalledSince !== null): TurnDescription | null {
  const turn = status.committee?.turn
  if (turn == null) return null
  const ms = turn.height === null ? 0 : msUntil(turn.height, status)
  const minutes = ms < MINUTE_MS ? 0 : Math.round(ms / MINUTE_MS)
  const waiting = (label: string, sentence: string): TurnDescription => ({
    isSeated: false,
    label,
    sentence,
    ...wakingAdvice(status, isStalled)
  })
  if (turn.stage === 'voting') {
    // The turn comes from the final state, which shows a recovery a block later than the current round does.
    if (!status.validator) return waiting(text.label.waiting, text.turn.ended)
    const sentence = turn.height === null || isStalled ? text.turn.staying : text.turn.voting(minutes)
    return { isSeated: true, label: text.label.voting, sentence }
  }
  if (turn.stage === 'outweighed')
    return waiting(text.label.outweighed, text.turn.outweighed(status.room.membership === 'space'))
  if (isStalled) return waiting(text.label.waiting, text.turn.stalled)
  if (turn.stage === 'next-lap') return waiting(text.label.waiting, text.turn.undrawn(minutes))
  return waiting(minutes === 0 ? text.label.soon : text.label.queued(minutes), text.turn.queued(minutes))
}

/** Says when this node's own blocks can come, or returns null unless it waits for a seat. */
export function waitForOwnBlock(status: TurnFacts | null): string | null {
  const turn = status && describeTurn(status)
  return turn === null || turn.isSeated ? null : `${text.onlySeatsPropose} ${turn.sentence}`
}

/** Whether the node gets only final blocks, and so cannot tell who is online or whose vote is missing. */
export const hearsNoVotes = ({ role, isFollowing }: Pick<Status, 'role' | 'isFollowing'>): boolean =>
  role === 'light' || isFollowing === true
