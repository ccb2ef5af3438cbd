/** Remembers that this tab asks for a place in the class with its new key, until the class has replied. */
import { browserStorage, loadFields, saveJson } from '#app/session/browserStorage'

const STORAGE_KEY = 'quorumble.class.claim'

/** The fields of a greeting that claim a place. */
interface PlaceClaim {
  isReturning?: boolean | undefined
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
  const { formerToken, isReturning } = loadFields(browserStorage('sessionStorage'), STORAGE_KEY)
  return (
    inMemory ?? {
      isReturning: isReturning === true,
      formerToken: typeof formerToken === 'string' ? formerToken : undefined
    }
  )
}
