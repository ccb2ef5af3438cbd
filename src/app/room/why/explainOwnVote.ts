/** Explains why this tab's agent votes, or what it still needs before it can. */
import type { AgentView } from '#shared/views/agents'
import type { Status } from '#shared/views/status'
import { committeeText } from '../../i18n/node/committee.ts'
import { whyText } from '../../i18n/room/why.ts'
import { voteText } from '../node/voteText.ts'
import { describeTurn } from '../joining/committeeTurn.ts'
import type { Answer } from './answer.ts'
import { INACTIVE_REASONS, isVoting } from './isVoting.ts'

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
  const { committee, registration, reasonCode, reason, room, quorum } = status
  if (status.role === 'light')
    return answer(reasonCode === 'fork' || reasonCode === 'ahead-of-peers' ? reason : text.light, text.lightHelp)
  const size = committee && committeeText.size(committee.seats, committee.members)
  if (isVoting(status) && size !== null)
    return answer(`${voteText(status, me, agents)} ${size} ${whyText.room.need(quorum.needed, quorum.weight)}`)
  if (isVoting(status)) return answer(text.votesSentence(quorum.needed, quorum.weight))
  if (INACTIVE_REASONS.has(reasonCode)) return answer(reason)
  if (registration.registeredAt === null && room.membership === 'invited')
    return answer(text.invited(room.authority?.name ?? ''))
  const turn = describeTurn(status)
  if (turn !== null) return answer(`${size} ${turn.sentence} ${committeeText.follows}`, turn.advice ?? text.keepOpen)
  return answer(voteText(status, me, agents))
}
