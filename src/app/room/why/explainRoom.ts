/** Explains why no blocks are becoming final, and who can fix that. */
import type { AgentView } from '#shared/views/agents'
import type { Status } from '#shared/views/status'
import { pauseText } from '../../i18n/class/pausedRoom.ts'
import { anchorText } from '../../i18n/room/anchor.ts'
import { whyText } from '../../i18n/room/why.ts'
import type { ServerTrouble } from '../connection/serverTrouble.svelte.ts'
import { absentAuthority, isQuorumLost, whoCanRecover } from '../joining/governance.ts'
import type { Answer, Step } from './answer.ts'
import { explainAnchor, RESTORED_SERVER } from './explainAnchor.ts'
import { missingVoters } from './missingVoters.ts'

const text = whyText.room

export interface RoomFacts {
  status: Status
  agents: readonly AgentView[]
  /** Whether the room has no server and consists only of this browser's tabs. */
  ownNetwork: boolean
  /** Whether the user has cut this tab off from all peers. */
  isCut: boolean
  serverTrouble?: ServerTrouble
  isAnchorAwaited?: boolean
}

export function explainRoom(facts: RoomFacts): Answer {
  const { status, isCut, isAnchorAwaited = false } = facts
  if (isCut) return explainQuorum(facts)
  if (facts.serverTrouble === 'disk-full') return explainFullDisk(status)
  if (facts.serverTrouble === 'restored') return RESTORED_SERVER
  const answer = explainAnchor(status, isAnchorAwaited) ?? explainQuorum(facts)
  if (status.anchor !== 'handed-over') return answer
  const handover: Step = { state: 'done', title: anchorText.handedOver, text: anchorText.handedOverNote }
  return { ...answer, steps: [handover, ...answer.steps] }
}

function explainQuorum(facts: RoomFacts): Answer {
  const { status, agents, isCut, ownNetwork } = facts
  const { present, needed, weight } = status.quorum
  if (status.reasonCode === 'called') return explainUnfinishedRecovery(facts)
  if (status.isFollowing && !isCut)
    return status.stalledSince === null ? explainFollowedRoom(status) : explainUnseenStall(facts)
  const isStuck = present < needed
  if (!isStuck && !isCut && status.paused !== null) return explainPausedWithQuorum(status)
  if (!isStuck && !isCut && status.role === 'light' && status.stalledSince !== null) return explainUnseenStall(facts)
  const { faces, help } = missingVoters({ agents, isCut, ownNetwork, room: status.room })
  const canForceRestart = !isCut && !ownNetwork && status.room.authority?.mine === true && isQuorumLost(status)
  const needsHelp = isCut || status.anchor !== 'seated'
  const note = isStuck && !isCut ? recoveryNote(facts) : null
  return {
    question: isStuck ? text.stuck : text.fine,
    sentence: isStuck
      ? isCut
        ? text.cut
        : `${status.paused === null ? '' : `${pauseText.heading} `}${text.sentence(needed - present)}`
      : text.fineSentence,
    steps: [
      { state: 'done', title: text.need(needed, weight), text: text.needNote },
      { state: isStuck ? 'missing' : 'done', title: text.here(present, weight), faces },
      ...(isStuck ? [{ state: 'later' as const, title: text.then, ...(note === null ? {} : { text: note }) }] : [])
    ],
    help: isStuck && needsHelp ? (canForceRestart ? text.waitOrRestart : help) : null
  }
}

function explainFullDisk({ quorum }: Status): Answer {
  return {
    question: text.stuck,
    sentence: pauseText.diskFull,
    steps: [
      { state: 'done', title: text.need(quorum.needed, quorum.weight), text: text.needNote },
      { state: 'missing', title: text.tooFewVote }
    ],
    help: pauseText.tellOperator
  }
}

/** A follower knows who signed the newest block, and nothing about the other validators. */
function explainFollowedRoom({ quorum }: Status): Answer {
  return {
    question: text.fine,
    sentence: text.fineSentence,
    steps: [
      { state: 'done', title: text.need(quorum.needed, quorum.weight), text: text.needNote },
      { state: 'done', title: text.signed(quorum.present, quorum.weight) }
    ],
    help: null
  }
}

/** Explains a room that is paused although enough validators are reachable. */
function explainPausedWithQuorum({ anchor, quorum, room }: Status): Answer {
  return {
    question: text.stuck,
    sentence: `${pauseText.heading} ${anchor === 'seated' ? anchorText.replaces : pauseText.resumesWhenVoting}`,
    steps: [
      { state: 'done', title: text.need(quorum.needed, quorum.weight), text: text.needNote },
      { state: 'missing', title: text.tooFewVote }
    ],
    help: room.authority?.mine === true ? text.waitOrRestart : null
  }
}

/** The node's own reason asks for the authority to return, which is wrong while it is online. */
export function unfinishedRecoveryText({
  status: { reason, room },
  agents,
  ownNetwork
}: Omit<RoomFacts, 'isCut'>): string {
  return absentAuthority(room, agents, ownNetwork) === null ? pauseText.recovering(room.authority?.name ?? '') : reason
}

/**
 * Explains a stall in which enough validators are online but abstain from voting. They abstain
 * because the authority has started a recovery and not finished it.
 */
function explainUnfinishedRecovery(facts: RoomFacts): Answer {
  const { agents, ownNetwork, status } = facts
  const { quorum, room } = status
  const name = room.authority?.name ?? ''
  const isAway = absentAuthority(room, agents, ownNetwork) !== null
  return {
    question: text.stuck,
    sentence: unfinishedRecoveryText(facts),
    steps: [
      { state: 'done', title: text.need(quorum.needed, quorum.weight), text: text.needNote },
      { state: 'done', title: text.here(quorum.present, quorum.weight) },
      { state: 'missing', title: isAway ? text.called(name) : text.replacing(name), text: text.calledNote }
    ],
    help: !isAway ? null : ownNetwork ? text.openTab : text.bringBack(name)
  }
}

/**
 * Explains a stall on a light node or a follower, which hears no votes and so cannot see the cause.
 * If the room's authority is offline, the answer names that as the likely cause.
 */
function explainUnseenStall({ status, agents, ownNetwork }: RoomFacts): Answer {
  const { quorum, room } = status
  const awaited = absentAuthority(room, agents, ownNetwork)
  return {
    question: text.stuck,
    sentence: text.standstillSentence,
    steps: [
      { state: 'done', title: text.need(quorum.needed, quorum.weight), text: text.needNote },
      { state: 'missing', title: awaited === null ? text.unseen : text.whenBack(awaited), text: text.unseenNote }
    ],
    help: awaited === null ? null : ownNetwork ? text.openTab : text.bringBack(awaited)
  }
}

/**
 * Describes who can restart the room if the missing validators do not return. Returns null while
 * the node still expects them back.
 */
function recoveryNote({ status, agents, ownNetwork }: RoomFacts): string | null {
  const { room } = status
  if (status.anchor === 'seated') return anchorText.replaces
  if (!isQuorumLost(status) && status.role !== 'light') return ownNetwork ? text.reopen : null
  const name = room.authority?.name ?? ''
  switch (whoCanRecover(room, agents, ownNetwork)) {
    case 'me':
      return ownNetwork ? text.reopen : text.you
    case 'authority':
      return (room.carriesOn ? text.authorityRecovers : text.authorityCanRestart)(name)
    case 'authority-returns':
      return text.whenBack(name)
    case 'next-tab':
      return text.nextTab(name)
    case 'nobody':
      return room.leakAfter === null ? text.noAuthority : text.leaks(room.leakAfter)
  }
}
