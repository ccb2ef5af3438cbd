/** What the bridge must know before the file's first script runs, which is too early for a message. */
import type { StoredEntries } from './storedEntries.ts'

export interface FrameSettings {
  /** Whether an author is watching, who wants the console's output. */
  isTrial: boolean
  /** Whether to hide what only a secure context has, because the class's phones will use plain `http`. */
  hidesSecureFeatures: boolean
  /** The contents of the launch's `localStorage`. */
  stored: StoredEntries
}

/** What the page hands to the loader. */
export interface FrameFile extends FrameSettings {
  html: string
  title: string
}

/** The global that holds the settings, and the number of characters that precede the file in its first line. */
export const SETTINGS_GLOBAL = '__quorumbleSettings'

export const readSettings = (): FrameSettings & { prefixLength: number } =>
  Reflect.get(globalThis, SETTINGS_GLOBAL) as never
