/** Remembers the place in the class that this tab asks for with its new key, until the class has replied. */
import type { Hex } from '#bridge/hex'
import { browserStorage, loadFields, saveJson } from '#app/session/browserStorage'

const STORAGE_KEY = 'quorumble.class.claim'

/** The fields of a greeting that claim a place. */
interface PlaceClaim {
  replaces?: Hex | undefined
  formerToken?: string | undefined
}

/** The fallback for when sessionStorage is blocked or full. */
let inMemory: PlaceClaim | null = null

/** The claim survives a reload, because the former key may have been erased by then. */
export function setPlaceClaim(claim: PlaceClaim): void {
  inMemory = claim
  saveJson(browserStorage('sessionStorage'), STORAGE_KEY, claim)
}

export function getPlaceClaim(): PlaceClaim {
  const { formerToken, replaces } = loadFields(browserStorage('sessionStorage'), STORAGE_KEY)
  const textOf = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined)
  return inMemory ?? { replaces: textOf(replaces), formerToken: textOf(formerToken) }
}
