/** Lists the validators with their online status, and advises the user when too few are online. */
import type { AgentView } from '#shared/views/agents'
import type { RoomRules } from '#shared/views/room'
import { whyText } from '../../i18n/room/why.ts'
import { absentAuthority, presentAndMissing } from '../joining/governance.ts'
import type { StepParticipant } from './answer.ts'

/**
 * The most names listed in the advice. Without a limit, a whole class leaving would fill the panel.
 */
const MAX_NAMES = 4

export interface AbsenceFacts {
  agents: readonly AgentView[]
  /**
   * Whether the user has disconnected this tab from all peers. If so, the only advice is to
   * reconnect.
   */
  isCut: boolean
  /**
   * The room's rules, of which only the authority is needed. Null if the authority is not known
   * yet.
   */
  room: Pick<RoomRules, 'authority'> | null
  /** Whether the room has no server and consists only of this browser's tabs. */
  ownNetwork: boolean
}

export function missingVoters(absence: AbsenceFacts): { faces: StepParticipant[]; help: string | null } {
  const { agents, isCut } = absence
  const faces = agents
    .filter(({ validator }) => validator)
    .map(({ publicKey, name, mine, online }): StepParticipant => ({
      publicKey,
      name,
      note: mine || online ? whyText.here : isCut ? whyText.cut : whyText.away,
      done: mine || online,
      here: mine || online
    }))
  return { faces, help: adviceFor(absence) }
}

/**
 * Returns advice for restoring a quorum. If the authority is offline, the advice names only the
 * authority, because it can recover the room.
 */
function adviceFor({ agents, isCut, room, ownNetwork }: AbsenceFacts): string | null {
  const text = whyText.room
  if (isCut) return text.reconnect
  if (ownNetwork) return text.openTab
  const awaited = room === null ? null : absentAuthority(room, agents, ownNetwork)
  if (awaited !== null) return text.bringBack(awaited)
  const away = presentAndMissing(agents).missing.map(({ name }) => name)
  return away.length === 0 ? null : text.ask(away.slice(0, MAX_NAMES), away.length - MAX_NAMES)
}
