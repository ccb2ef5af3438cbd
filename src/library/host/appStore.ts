/** Keeps the contents of an application's `localStorage` on the page's side. */
import type { FrameSettings } from '../frame/frameSettings'

export { StoredEntriesSchema } from '../frame/messages'

type StoredEntries = FrameSettings['stored']

export interface AppStore {
  read(): StoredEntries
  write(entries: StoredEntries): void
}

/** For a trial, and for a screen that only watches. */
export function memoryStore(initial: StoredEntries = []): AppStore {
  let entries = initial
  return { read: () => entries, write: changed => void (entries = changed) }
}
