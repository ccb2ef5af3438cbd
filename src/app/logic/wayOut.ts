/** What a person can press when something is wrong with the live node: only what helps, and nothing where others have to act. */
import type { AgentView, Status } from '../../bridge/views'
import type { Condition } from './condition'
import { absentAuthority } from './governance'

export type WayOut = 'reload' | 'reconnect' | 'force-restart' | 'open-tab' | 'new-room' | 'invite' | 'save-key' | 'storage'

export interface Place {
  status: Status
  agents: readonly AgentView[]
  /** The room has no server: it lives in the tabs of this browser. */
  ownNetwork: boolean
}

/** @returns the best first */
export function waysOut({ kind }: Condition, { status, agents, ownNetwork }: Place): WayOut[] {
  const { authority } = status.room
  switch (kind) {
    case 'state-mismatch':
      return ['reload']
    case 'cut':
      return ['reconnect']
    // A newcomer gets a vote by a block that is final: whoever is invited now changes nothing.
    case 'no-quorum':
      return ownNetwork ? ['open-tab'] : []
    case 'paused': {
      const restart: WayOut[] = authority?.mine === true && status.role !== 'light' ? ['force-restart'] : []
      return ownNetwork ? ['open-tab', ...restart, 'new-room'] : restart
    }
    // In a browser of its own, the next tab takes the place of the one that is awaited.
    case 'called':
    case 'standstill':
      return ownNetwork && absentAuthority(status.room, agents, ownNetwork) !== null ? ['open-tab'] : []
    case 'alone':
      return status.role === 'light' ? [] : [ownNetwork ? 'open-tab' : 'invite']
    case 'storage-denied':
      return ['save-key']
    case 'storage-full':
      return ['storage']
    default:
      return []
  }
}
