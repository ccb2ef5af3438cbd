/**
 * Remembers the name that this tab's user typed. The node knows only the on-chain name, which may
 * be shorter, and a class shows the full one.
 */
import { onChainName } from '#core/text/displayName'
import { browserStorage } from './browserStorage.ts'

const STORAGE_KEY = 'quorumble.displayName'

/** The fallback for when sessionStorage is blocked or full. */
let inMemory: string | null = null

export function rememberDisplayName(name: string): void {
  inMemory = name
  try {
    browserStorage('sessionStorage')?.setItem(STORAGE_KEY, name)
    // A reopened tab finds only this copy.
    browserStorage()?.setItem(STORAGE_KEY, name)
  } catch {
    // After a reload, a class that does not know this student yet shows the on-chain name.
  }
}

/** Returns the typed name from which the node's name was derived, or else the node's name. */
export function displayNameOf(nodeName: string): string {
  const stored = browserStorage('sessionStorage')?.getItem(STORAGE_KEY) ?? browserStorage()?.getItem(STORAGE_KEY)
  const typed = inMemory ?? stored ?? ''
  return onChainName(typed) === nodeName ? typed : nodeName
}
