/** What this page's server has said about the page's room. */
import { NO_SUCH_ROOM, type RoomInfo } from '#shared/rooms/roomsApi'

export interface RoomRefusal {
  code: string
  message: string
}

export const thisRoom = $state({
  /** Null until the server has answered, and on a static host. */
  info: null as RoomInfo | null,
  /** Whether a class's code or this browser's list may lead to another room. */
  leadsToOthers: false,
  /** Why the room does not serve this page, or null if it does. */
  refusal: null as RoomRefusal | null
})

/** Too many requests, a room that cannot be opened, and a room that is over its disk limit. */
const REFUSING_STATUSES = [429, 503, 507]
/** The page already waits for a server that is restarting, and says so. */
const RESTART_CODES = ['starting', 'stopped', 'busy']

/** Records whether the room serves this page. Pass only the responses to routine requests, not to a user's command. */
export async function noteResponse(response: Response): Promise<void> {
  if (thisRoom.refusal?.code === NO_SUCH_ROOM) return
  thisRoom.refusal = response.ok ? null : await refusalIn(response.clone())
}

async function refusalIn(response: Response): Promise<RoomRefusal | null> {
  const { code, message } = Object(await response.json().catch(() => null)) as Record<string, unknown>
  if (typeof code !== 'string' || typeof message !== 'string') return null
  const refusesForNow = REFUSING_STATUSES.includes(response.status) && !RESTART_CODES.includes(code)
  return code === NO_SUCH_ROOM || refusesForNow ? { code, message } : null
}
