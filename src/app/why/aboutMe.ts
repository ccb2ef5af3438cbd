/** Explains why this tab's agent votes, or what it still needs before it can. */
import type { AgentView, ReasonCode, Status } from '../../bridge/views'
import { whyText } from '../i18n/why'
import { voteText } from '../logic/voteText'
import type { Answer, Step } from './answer'

const text = whyText.me

export interface MyFacts {
  status: Status
  me: AgentView | null
  agents: readonly AgentView[]
}

/** Reasons for which a node neither proposes nor votes, even if it is in the validator set. */
const SILENT: ReadonlySet<ReasonCode> = new Set<ReasonCode>(['left', 'resting', 'penalised', 'store-doubtful', 'syncing', 'fork'])

export function aboutMe({ status, me, agents }: MyFacts): Answer {
  if (status.role === 'light' && (status.reasonCode === 'light' || status.reasonCode === 'alone'))
    return {
      question: text.waits,
      sentence: text.light,
      steps: [{ state: 'done', title: text.lightStep, text: text.lightNote }],
      help: text.lightHelp
    }
  const isSilent = SILENT.has(status.reasonCode)
  const votes = status.validator && !isSilent
  return {
    question: votes ? text.votes : text.waits,
    sentence: votes ? text.votesSentence : isSilent || status.seat.registeredAt === null ? status.reason : voteText(status, me, agents),
    steps: [
      membership(status),
      blocks(status),
      { state: votes ? 'done' : 'missing', title: votes ? text.vote : text.voteNot, ...(votes ? {} : { text: voteText(status, me, agents) }) }
    ],
    help: null
  }
}

function membership({ seat, room, reasonCode }: Status): Step {
  if (seat.registeredAt !== null) return { state: 'done', title: text.registered(seat.registeredAt) }
  if (reasonCode === 'not-registered' && room.membership === 'invited')
    return { state: 'missing', title: text.invited(room.authority?.name ?? ''), text: text.invitedNote }
  return { state: 'missing', title: text.registering, text: text.registeringNote }
}

const blocks = ({ eligible, reason }: Status): Step =>
  eligible ? { state: 'done', title: text.makes } : { state: 'missing', title: text.makesNot, text: reason }
