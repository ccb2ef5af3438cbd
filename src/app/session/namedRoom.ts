/**
 * Remembers the room in which this tab's student has entered a name, so that they are asked only
 * once.
 */
import { browserStorage } from './browserStorage'

const STORAGE_KEY = 'quorumble.class'

/** The fallback for when sessionStorage is blocked or full. */
let inMemory: string | null = null

/** Returns the room's network id, or null if no name has been entered. */
export const getNamedRoom = (): string | null =>
  inMemory ?? browserStorage('sessionStorage')?.getItem(STORAGE_KEY) ?? null

export function rememberNamedRoom(networkId: string): void {
  inMemory = networkId
  try {
    browserStorage('sessionStorage')?.setItem(STORAGE_KEY, networkId)
  } catch {
    // Storage is full or blocked, so the student is asked for a name again after a reload.
  }
}
