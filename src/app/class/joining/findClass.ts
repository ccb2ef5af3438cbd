/** Asks the host of this page whether a class is running. */
import type { ClassUpdate } from '#shared/classroom/classroom'
import { declaredServer } from '#app/session/declaredServer'
import { askClass } from '../classTransport'

/** A node waits for this request before it starts, and on a static host nobody may answer, so the timeout is short. */
const REQUEST_TIMEOUT_MS = 5000
/** The page's own server always answers, but a new connection with TLS takes 9 to 12 s on slow Wi-Fi. */
const SERVER_TIMEOUT_MS = 15_000

/** @returns the host's reply, whose `board` is null if no class is open, or null if there is none */
export async function findClass(): Promise<ClassUpdate | null> {
  // A default room's class belongs to another origin, so no host would answer.
  const { kind } = declaredServer()
  if (kind === 'default-room') return null
  const reply = await askClass(
    { ask: 'board', since: 0, isProjector: false, brief: true },
    kind === 'own' ? SERVER_TIMEOUT_MS : REQUEST_TIMEOUT_MS
  ).catch(() => null)
  return reply?.status === 200 ? (reply.body as ClassUpdate) : null
}
