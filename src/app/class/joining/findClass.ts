/** Asks the host of this page whether a class is running, and whether it would admit the page. */
import type { ClassUpdate } from '#shared/classroom/classroom'
import { declaredServer } from '#app/session/declaredServer'
import { getNamedRoom } from '#app/session/namedRoom.svelte.js'
import { askClass } from '../classTransport.ts'

/** A node waits for this request before it starts, and on a static host nobody may answer, so the timeout is short. */
const REQUEST_TIMEOUT_MS = 5000
/** The page's own server always answers, but a new connection with TLS takes 9 to 12 s on slow Wi-Fi. */
const SERVER_TIMEOUT_MS = 15_000

/**
 * @param code a code to check. A wrong one counts against the whole class, so it must not be sent twice.
 * @returns the host's reply, whose `board` is null if no lesson is open, or null if there is no reply
 */
export async function findClass(code = ''): Promise<ClassUpdate | null> {
  // A default room's class belongs to another origin, so no host would answer.
  const { kind } = declaredServer()
  if (kind === 'default-room') return null
  const timeoutMs = kind === 'own' ? SERVER_TIMEOUT_MS : REQUEST_TIMEOUT_MS
  const reply = await askClass({ kind: 'arrival', code }, timeoutMs).catch(() => null)
  if (reply?.status === 404) return { now: Date.now(), board: null, signedCommand: null }
  return reply?.status === 200 ? (reply.body as ClassUpdate) : null
}

/** @returns the network id of the running lesson, or null if there is none or this page is only a visitor to its room */
export async function findOwnClass(): Promise<string | null> {
  const { arrival, board } = (await findClass()) ?? {}
  if (!board || board.isOver) return null
  return arrival?.student !== undefined || getNamedRoom() === board.networkId ? board.networkId : null
}
