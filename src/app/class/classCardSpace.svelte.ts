/** Keeps the place of the class's card through a reload, because the card arrives after the screen below it. */
import { browserStorage, loadJson, saveJson } from '../session/browserStorage.ts'

const STORAGE_KEY = 'quorumble.classCardHeight'
const storage = browserStorage('sessionStorage')
const stored = loadJson(storage, STORAGE_KEY)
const reserved = typeof stored === 'number' ? stored : 0

export const classCardSpace = $state({
  /** The card's height before the reload in pixels, or 0 if there was no card. */
  reserved,
  /** Whether an empty card stands in, until the class has answered. */
  isAwaited: reserved > 0
})

export const rememberClassCardHeight = (height: number): boolean => saveJson(storage, STORAGE_KEY, height)
