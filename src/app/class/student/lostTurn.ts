/** Works out what a phone's sleep has cost its student, who would otherwise only see a new, longer wait. */
import type { Status } from '#shared/views/status'

export type LostTurn = 'gave-up-seat' | 'missed-turn'
export type TurnMoment = Pick<Status, 'committee' | 'finalHeight' | 'validator'>

/**
 * @param before the moment at which the page was hidden
 * @returns null if nothing was lost, or if that cannot be told yet
 */
export function lostTurn(before: TurnMoment, now: TurnMoment): LostTurn | null {
  const oldTurn = before.committee?.turn
  if (oldTurn == null || now.committee == null) return null
  const { turn, members, rotationBlocks, seats } = now.committee
  const hasSeat = now.validator || turn?.stage === 'elected'
  if (hasSeat) return null
  if (oldTurn.stage === 'voting') return 'gave-up-seat'
  // A member that is still returning has no turn yet, although it may have kept its place.
  if (oldTurn.height === null || turn == null) return null

  if (oldTurn.stage === 'next-lap') {
    // Its place in that lap was not drawn yet, so the turn is certainly missed only when the whole lap is over.
    const lapBlocks = (members - seats) * rotationBlocks
    return now.finalHeight > oldTurn.height + lapBlocks ? 'missed-turn' : null
  }
  if (turn.stage === 'next-lap') return 'missed-turn'
  // A turn also moves back by a seat or two when new members are drawn ahead of it.
  const isLater = (turn.height ?? Infinity) > oldTurn.height + 2 * rotationBlocks
  const wasCalled = now.finalHeight >= (oldTurn.awakeFrom ?? oldTurn.height)
  return isLater && wasCalled ? 'missed-turn' : null
}
