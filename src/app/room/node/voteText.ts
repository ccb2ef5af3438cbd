/** Describes in one sentence whether an agent votes and, if not, what it still needs. */
import type { AgentView } from '#shared/views/agents'
import type { Status } from '#shared/views/status'
import { committeeText } from '../../i18n/node/committee.ts'
import { stepsText } from '../../i18n/room/firstSteps.ts'
import { voteOutlook } from '../live/newcomerProgress.ts'
import { describeTurn } from '../joining/committeeTurn.ts'
import { isReturning } from '../why/isVoting.ts'

/**
 * @param agents all known agents. While the room has too few members, the first validator among
 *   them votes alone.
 */
export function voteText(status: Status, me: AgentView | null, agents: readonly AgentView[]): string {
  if (status.reasonCode === 'below-watermark' || isReturning(status)) return status.reason
  const outlook = voteOutlook(status, me)
  switch (outlook.kind) {
    case 'voting':
      return describeTurn(status)?.sentence ?? stepsText.voting
    case 'in-turn':
      return `${committeeText.takeTurns} ${describeTurn(status)?.sentence ?? committeeText.unplaced}`
    case 'needs-deposit':
      return stepsText.needsDeposit
    case 'needs-space':
      return stepsText.needsSpace
    case 'from':
      return stepsText.votesFrom(outlook.height)
    case 'too-few': {
      // A room that has shrunk keeps its last set, in which no member is alone (R17).
      const sole = status.quorum.validators === 1 ? agents.find(agent => agent.validator) : undefined
      return stepsText.tooFew(outlook.members, outlook.needed, sole?.name ?? '')
    }
    case 'later':
      return stepsText.votesLater
  }
}
