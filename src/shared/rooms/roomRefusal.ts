/** Tells a server's refusal of a room from the reply of a proxy or of another program. */
import { NO_SUCH_ROOM } from './roomsApi.ts'

/** With these codes, a server says that it will answer in a moment. */
const PASSING_CODES = ['starting', 'stopped', 'busy']
/** The most characters of a server's message that are passed on. */
const MAX_MESSAGE_LENGTH = 300

export interface RoomRefusal {
  /** `room-unavailable`: the room exists, but it is damaged, or the server is at a limit. */
  code: typeof NO_SUCH_ROOM | 'room-unavailable'
  /** The server's own words, which are untrusted. */
  message: string
}

/**
 * @param body the parsed reply to a request for a room's `api/bootstrap`
 * @returns null for any other reply, which includes that of a server that is restarting
 */
export function roomRefusalIn(status: number, body: unknown): RoomRefusal | null {
  const { code, message: text } = (body ?? {}) as Record<string, unknown>
  if (typeof code !== 'string' || typeof text !== 'string' || PASSING_CODES.includes(code)) return null
  const message = text.slice(0, MAX_MESSAGE_LENGTH)
  if (status === 404 && code === NO_SUCH_ROOM) return { code, message }
  return status === 429 || status === 503 ? { code: 'room-unavailable', message } : null
}
