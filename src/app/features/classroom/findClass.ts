/** Asks the host of this page whether a class is running. */
import type { ClassUpdate } from '../../../bridge/classroom'
import { declaredServer } from '../../session/declaredServer'
import { askClass } from './classTransport'

/** A phone's node waits for this request before it starts, so the timeout is short. */
const REQUEST_TIMEOUT_MS = 5000

/** @returns the host's reply, whose `board` is null if no class is open, or null if there is none */
export async function findClass(): Promise<ClassUpdate | null> {
  // A default room's class belongs to another origin, so no host would answer.
  if (declaredServer().kind === 'default-room') return null
  const reply = await askClass({ ask: 'board', since: 0, wall: false }, REQUEST_TIMEOUT_MS).catch(() => null)
  return reply?.status === 200 ? (reply.body as ClassUpdate) : null
}
