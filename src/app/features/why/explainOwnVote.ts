/** Explains why this tab's agent votes, or what it still needs before it can. */
import type { AgentView } from '../../../bridge/views/agents'
import type { Status } from '../../../bridge/views/status'
import { whyText } from '../../i18n/why'
import { voteText } from '../node/voteText'
import type { Answer } from './answer'
import { INACTIVE_REASONS, isVoting } from './isVoting'

const text = whyText.me

export interface OwnVoteFacts {
  status: Status
  me: AgentView | null
  agents: readonly AgentView[]
}

export function explainOwnVote({ status, me, agents }: OwnVoteFacts): Answer {
  const answer = (sentence: string, help: string | null = null): Answer => ({
    question: status.role !== 'light' && isVoting(status) ? text.votes : text.waits,
    sentence,
    steps: [],
    help
  })
  const { registration, reasonCode, reason, room, quorum } = status
  if (status.role === 'light') return answer(reasonCode === 'fork' ? reason : text.light, text.lightHelp)
  if (isVoting(status)) return answer(text.votesSentence(quorum.needed, quorum.weight))
  if (INACTIVE_REASONS.has(reasonCode)) return answer(reason)
  if (registration.registeredAt === null && room.membership === 'invited')
    return answer(text.invited(room.authority?.name ?? ''))
  return answer(voteText(status, me, agents))
}
