/** Says what an alliance of the user's does in a room with backing: the tickets that it lends, and what they won. */
import type { Hex } from '#shared/hex'
import type { AllianceView } from '#shared/social/alliances'
import type { Loan } from '#shared/views/backing'
import type { ChainView } from '#shared/views/chain'
import { backingText } from '../../i18n/social/backing.ts'
import { lentBlocks } from './lentBlocks.ts'
import { wasInForce } from './loanReason.ts'

const text = backingText.tickets

type Alliance = Pick<AllianceView, 'members' | 'status' | 'formedAt' | 'until'>

/** The most blocks that a line names. The newest are kept. */
const MAX_HEIGHTS = 6

/** @param brokenAt the height of the block that broke the alliance, if that is known */
export function allianceTicketLines(
  alliance: Alliance,
  brokenAt: number | null,
  { me, chain, loans }: { me: Hex; chain: ChainView | null; loans: readonly Loan[] }
): string[] {
  const isActive = alliance.status === 'active'
  const blocks = lentBlocks(chain).filter(({ height }) => wasInForce(alliance, height, brokenAt))
  const heightsWon = (lender: Hex, proposer: Hex): number[] =>
    blocks
      .filter(block => block.lender === lender && block.proposer === proposer)
      .map(({ height }) => height)
      .slice(-MAX_HEIGHTS)
  const loanOf = (lender: Hex, proposer: Hex): Loan | undefined =>
    loans.find(loan => isActive && loan.lender === lender && loan.proposer === proposer)

  const lines: string[] = []
  for (const { publicKey: ally, name } of alliance.members.filter(({ publicKey }) => publicKey !== me)) {
    const [received, given] = [loanOf(ally, me), loanOf(me, ally)]
    if (received !== undefined) lines.push(`${text.loan(name, null, received)}.`)
    if (given !== undefined) lines.push(`${text.loan(null, name, given)}.`)
    const [wonForMe, wonForAlly] = [heightsWon(ally, me), heightsWon(me, ally)]
    if (wonForMe.length > 0) lines.push(text.wonYou(name, wonForMe))
    else if (received !== undefined) lines.push(text.wonYouNone(name))
    if (wonForAlly.length > 0) lines.push(text.wonFor(name, wonForAlly))
  }
  return lines
}
