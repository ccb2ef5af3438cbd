/** Explains why this tab's agent votes, or what it still needs before it can. */
import type { AgentView } from '../../../bridge/views/agents'
import type { Status } from '../../../bridge/views/status'
import { whyText } from '../../i18n/why'
import { voteText } from '../node/voteText'
import type { Answer, Step } from './answer'
import { INACTIVE_REASONS, isVoting } from './isVoting'

const text = whyText.me

export interface OwnVoteFacts {
  status: Status
  me: AgentView | null
  agents: readonly AgentView[]
}

export function explainOwnVote({ status, me, agents }: OwnVoteFacts): Answer {
  if (status.role === 'light')
    return {
      question: text.waits,
      sentence: status.reasonCode === 'fork' ? status.reason : text.light,
      steps: [{ state: 'done', title: text.lightStep, text: text.lightNote }],
      help: text.lightHelp
    }
  const isInactive = INACTIVE_REASONS.has(status.reasonCode)
  const votes = isVoting(status)
  return {
    question: votes ? text.votes : text.waits,
    sentence: votes
      ? text.votesSentence
      : isInactive || status.registration.registeredAt === null
        ? status.reason
        : voteText(status, me, agents),
    steps: [
      membershipStep(status),
      proposingStep(status),
      {
        state: votes ? 'done' : 'missing',
        title: votes ? text.vote : text.voteNot,
        ...(votes ? {} : { text: voteText(status, me, agents) })
      }
    ],
    help: null
  }
}

function membershipStep({ registration, room, reasonCode }: Status): Step {
  if (registration.registeredAt !== null) return { state: 'done', title: text.registered(registration.registeredAt) }
  if (reasonCode === 'not-registered' && room.membership === 'invited')
    return { state: 'missing', title: text.invited(room.authority?.name ?? ''), text: text.invitedNote }
  if (reasonCode === 'below-watermark') return { state: 'missing', title: text.registersLater }
  return { state: 'missing', title: text.registering, text: text.registeringNote }
}

const proposingStep = ({ eligible, reason }: Status): Step =>
  eligible ? { state: 'done', title: text.makes } : { state: 'missing', title: text.makesNot, text: reason }
