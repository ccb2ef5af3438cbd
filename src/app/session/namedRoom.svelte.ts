/**
 * Remembers the room in which this tab's student has entered a name, so that they are asked only
 * once.
 */
import { browserStorage } from './browserStorage.ts'

const STORAGE_KEY = 'quorumble.class'

let namedRoom = $state(browserStorage('sessionStorage')?.getItem(STORAGE_KEY) ?? null)

/** Returns the room's network id, or null if no name has been entered. */
export const getNamedRoom = (): string | null => namedRoom

export function rememberNamedRoom(networkId: string): void {
  namedRoom = networkId
  try {
    browserStorage('sessionStorage')?.setItem(STORAGE_KEY, networkId)
  } catch {
    // Storage is full or blocked, so the student is asked for a name again after a reload.
  }
}

export function forgetNamedRoom(): void {
  namedRoom = null
  browserStorage('sessionStorage')?.removeItem(STORAGE_KEY)
}
