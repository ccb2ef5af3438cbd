/** Tells a page without a node whether it belongs to a class. */
import type { ClassUpdate } from '#shared/classroom/classroom'
import { declaredServer } from '#app/session/declaredServer'
import type { ClassPresence } from '#app/session/environment'
import { openClass } from '#app/session/openClass.svelte.js'
import { serverAbsent } from '../classTransport.ts'
import { admission } from './admission.svelte.ts'
import { findClass } from './findClass.ts'

/** Asks the host, and checks the secret of a link on the way. */
export async function askAsNewcomer(): Promise<ClassUpdate | null> {
  const code = admission.uncheckedCode
  const update = await findClass(code)
  admission.record(code, update?.arrival)
  return update
}

/** Makes the screens show what the host has replied. */
export function showClass({ arrival, board }: ClassUpdate): void {
  openClass.board = board
  openClass.isAwaited ||= arrival?.student !== undefined
}

export async function classPresence(): Promise<ClassPresence> {
  if (declaredServer().kind === 'default-room') return 'none'
  // Without a server, only a tab that hosts a class replies, and it has announced that class already.
  const update = await Promise.race([serverAbsent.then(() => 'no-server' as const), askAsNewcomer()])
  if (update === 'no-server') return openClass.board === null ? 'none' : 'class'
  if (update === null) return openClass.isAwaited ? 'class' : 'unknown'
  // A student's page has a better board than a newcomer gets.
  if (openClass.board === null) showClass(update)
  return update.board !== null || openClass.isAwaited ? 'class' : 'none'
}
