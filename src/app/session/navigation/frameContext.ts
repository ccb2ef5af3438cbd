/** Tells the lab whether it is in the embedded view, and lets it report the run that it shows. */
import { getContext, setContext } from 'svelte'

export interface Frame {
  /** The address (a URL hash) of the run on screen with the user's changes, or null if none. */
  runHash: string | null
}

const KEY = Symbol('frame')

export const provideFrame = (frame: Frame): Frame => setContext(KEY, frame)

/** @returns undefined on the main page */
export const useFrame = (): Frame | undefined => getContext(KEY)

/** Returns the main page's address for a URL hash, as seen from the embedded view. */
export const mainPageUrl = (hash: string): string => new URL(`./${hash}`, location.href).href
