/** Remembers the name that this tab's student has typed for the class. The node knows only the name on the chain. */
import type { Hex } from '#shared/hex'
import { browserStorage, loadFields, loadJson, saveJson } from '#app/session/browserStorage'
import { MAX_NAMED_KEYS } from './namedKeys.ts'

const STORAGE_KEY = 'quorumble.class.name'

/** The fallback for when sessionStorage is blocked or full. */
let inMemory: string | undefined

export function rememberClassName(name: string): void {
  inMemory = name
  saveJson(browserStorage('sessionStorage'), STORAGE_KEY, name)
}

/** @param publicKey finds the name in a reopened tab, which has lost its sessionStorage but holds the same key */
export function classNameOf(publicKey: Hex = ''): string | undefined {
  const name =
    inMemory ??
    loadJson(browserStorage('sessionStorage'), STORAGE_KEY) ??
    loadFields(browserStorage(), STORAGE_KEY)[publicKey]
  return typeof name === 'string' ? name : undefined
}

export function keepClassNameWith(publicKey: Hex): void {
  const { [publicKey]: _, ...others } = loadFields(browserStorage(), STORAGE_KEY)
  const names = [[publicKey, classNameOf(publicKey)], ...Object.entries(others)].slice(0, MAX_NAMED_KEYS)
  saveJson(browserStorage(), STORAGE_KEY, Object.fromEntries(names))
}

export function forgetClassName(publicKey: Hex): void {
  inMemory = undefined
  saveJson(browserStorage('sessionStorage'), STORAGE_KEY, null)
  const { [publicKey]: _, ...others } = loadFields(browserStorage(), STORAGE_KEY)
  saveJson(browserStorage(), STORAGE_KEY, others)
}
