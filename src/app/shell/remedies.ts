/**
 * Chooses the buttons to offer when the running node has a problem. It offers only actions that
 * help, and none if other users have to act.
 */
import type { AgentView } from '#shared/views/agents'
import type { Status } from '#shared/views/status'
import { pauseText } from '../i18n/class/pausedRoom.ts'
import type { Condition } from '../room/nodeCondition.ts'
import { hearsNoVotes } from '../room/joining/committeeTurn.ts'
import { absentAuthority } from '../room/joining/governance.ts'

export type Remedy =
  | 'reload'
  | 'reconnect'
  | 'force-restart'
  | 'open-tab'
  | 'new-room'
  | 'invite'
  | 'save-key'
  | 'storage'
  | 'check'

export interface RemedyContext {
  status: Status
  agents: readonly AgentView[]
  /** Whether the room has no server and exists only in this browser's tabs. */
  ownNetwork: boolean
}

/** An anchor that has its seat ends any pause, unless it runs from a backup. */
const resumesByItself = ({ anchor, paused }: Status): boolean =>
  (anchor === 'seated' || anchor === 'awaited') && paused?.cause !== 'restored'

/** Says how a room that waits for missing validators can resume with nothing lost. Null for any other problem. */
export function losslessAdvice(condition: Condition, status: Status, ownNetwork: boolean): string | null {
  if (condition.kind !== 'paused' || condition.cause !== 'quorum' || resumesByItself(status)) return null
  // A node that hears no votes cannot tell whether enough validators are present.
  const areEnoughPresent = !hearsNoVotes(status) && status.quorum.present >= status.quorum.needed
  if (areEnoughPresent) return null
  return ownNetwork ? pauseText.lossless.ownTabs : pauseText.lossless.validators
}

/** @returns the remedies, best first */
export function remediesFor({ kind }: Condition, { status, agents, ownNetwork }: RemedyContext): Remedy[] {
  const { authority } = status.room
  const canRestart = authority?.mine === true && !resumesByItself(status)
  switch (kind) {
    case 'state-mismatch':
      return ['reload']
    // The authority of a paused room can restart it without the server.
    case 'no-server-link':
      return canRestart && status.paused !== null ? ['check', 'force-restart'] : ['check']
    case 'connecting':
    case 'clock':
      return ['check']
    case 'cut':
      return ['reconnect']
    // Inviting does not help, because a newcomer becomes a validator only through a final block.
    case 'no-quorum':
      return ownNetwork ? ['open-tab'] : []
    case 'paused': {
      const restart: Remedy[] = canRestart && status.role !== 'light' ? ['force-restart'] : []
      return ownNetwork ? ['open-tab', ...restart, 'new-room'] : restart
    }
    // In a browser-only room, the next tab takes over the identity of the missing authority.
    case 'called':
    case 'standstill':
      return ownNetwork && absentAuthority(status.room, agents, ownNetwork) !== null ? ['open-tab'] : []
    case 'alone':
      return hearsNoVotes(status) ? [] : [ownNetwork ? 'open-tab' : 'invite']
    case 'storage-denied':
      return ['save-key']
    case 'storage-full':
      return ['storage']
    default:
      return []
  }
}
