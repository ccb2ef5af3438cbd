/**
 * Saves and loads a class (names, removed students, hidden memes and the open question), so that a
 * host can resume a lesson after a restart.
 */
import type { KeptClass } from './classDesk'

/** The version of the saved format. */
const VERSION = 1

/** A saved class, with the time of the last request from a teacher or a projector view. */
export interface ClassNote {
  taughtAt: number
  class: KeptClass
}

/**
 * Returns a function that writes records one at a time, skipping unchanged and superseded ones.
 * Write errors are ignored, because a lesson can continue without being saved.
 */
export function noteWriter(write: (text: string) => Promise<unknown>): (note: ClassNote) => void {
  let newest = ''
  let writing: Promise<unknown> = Promise.resolve()
  return note => {
    const text = JSON.stringify({ version: VERSION, ...note })
    if (text === newest) return
    newest = text
    writing = writing.then(() => (text === newest ? write(text) : null)).catch(() => undefined)
  }
}

/** Returns null if the text is not valid JSON or has an unsupported version. */
export function noteOfText(text: string): ClassNote | null {
  try {
    const { version, ...note } = JSON.parse(text) as ClassNote & { version: number }
    return version === VERSION ? note : null
  } catch {
    return null
  }
}
