/** Keeps the names of removed students in the teacher's tab. The host erases them, and *Bring back* needs them. */
import type { Hex } from '#shared/hex'
import { browserStorage, loadFields, saveFields } from '#app/session/browserStorage'

const STORAGE_KEY = 'quorumble.class.removed'

const names = loadFields(browserStorage('sessionStorage'), STORAGE_KEY)

export function rememberRemovedName(publicKey: Hex, name: string): void {
  names[publicKey] = name
  saveFields(browserStorage('sessionStorage'), STORAGE_KEY, { [publicKey]: name })
}

export function removedNameOf(publicKey: Hex): string | undefined {
  const name = names[publicKey]
  return typeof name === 'string' ? name : undefined
}
