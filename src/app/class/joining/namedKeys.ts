/**
 * Remembers the keys whose students have entered a name. A reopened tab has lost its sessionStorage
 * but holds the same key, whereas a second tab holds another key and needs a name of its own.
 */
import type { Hex } from '#shared/hex'
import { loadJson, saveJson } from '#app/session/browserStorage'

const STORAGE_KEY = 'quorumble.class.named'
/** How many keys are remembered, newest first. A browser runs no more tabs than this in one room. */
export const MAX_NAMED_KEYS = 64

function namedKeys(storage: Storage | null): unknown[] {
  const stored = loadJson(storage, STORAGE_KEY)
  return Array.isArray(stored) ? stored : []
}

export const isNamedKey = (storage: Storage | null, publicKey: Hex): boolean => namedKeys(storage).includes(publicKey)

export function rememberNamedKey(storage: Storage | null, publicKey: Hex): void {
  const others = namedKeys(storage).filter(key => key !== publicKey)
  saveJson(storage, STORAGE_KEY, [publicKey, ...others].slice(0, MAX_NAMED_KEYS))
}

export function forgetNamedKey(storage: Storage | null, publicKey: Hex): void {
  const others = namedKeys(storage).filter(key => key !== publicKey)
  saveJson(storage, STORAGE_KEY, others)
}
