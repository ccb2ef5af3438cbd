/** Works out what a phone's sleep has cost its student, who would otherwise only see a new, longer wait. */
import type { Status } from '../../../bridge/views/status'

export type LostTurn = 'gave-up-seat' | 'missed-turn'
export type TurnMoment = Pick<Status, 'committee' | 'finalHeight' | 'validator'>

/** @param before the moment at which the page was hidden */
export function lostTurn(before: TurnMoment, now: TurnMoment): LostTurn | null {
  const [old, turn] = [before.committee?.turn, now.committee?.turn]
  if (old == null || now.committee == null || now.validator || turn?.stage === 'elected') return null
  if (old.stage === 'voting') return 'gave-up-seat'
  // A member that is still returning has no turn yet, although it may have kept its place.
  if (old.height === null || turn == null) return null
  const { members, rotationBlocks, seats } = now.committee
  if (old.stage === 'next-lap')
    return now.finalHeight > old.height + (members - seats) * rotationBlocks ? 'missed-turn' : null
  // A turn also moves back by a seat or two when new members are drawn ahead of it.
  const isLater = (turn.height ?? Infinity) > old.height + 2 * rotationBlocks
  const wasCalled = now.finalHeight >= (old.awakeFrom ?? old.height)
  return turn.stage === 'next-lap' || (isLater && wasCalled) ? 'missed-turn' : null
}
