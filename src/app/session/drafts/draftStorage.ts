/**
 * Stores what the user has written. A value that the storage refuses stays in memory, so that it
 * outlives its screen, and the browser then asks before the page is closed.
 */
import { loadJson, saveJson } from '../browserStorage.ts'

type Unsaved = Map<string, { value: unknown; isOwnWork: boolean }>

const unsavedByStorage = new Map<Storage | null, Unsaved>()

function confirmLeaving(event: Event): void {
  for (const unsaved of unsavedByStorage.values())
    if ([...unsaved.values()].some(({ isOwnWork }) => isOwnWork)) event.preventDefault()
}

/** Whether the latest value of this key exists only in memory. */
export const isUnsaved = (storage: Storage | null, key: string): boolean =>
  unsavedByStorage.get(storage)?.has(key) === true

/** Returns the value that the storage refused, or else the stored one. The caller must validate it. */
export const loadDraft = (storage: Storage | null, key: string): unknown =>
  unsavedByStorage.get(storage)?.get(key)?.value ?? loadJson(storage, key)

/**
 * @param isOwnWork whether losing the value is worth a question when the page is closed
 * @param mustWait holds the value in memory, because the stored one is the only stored copy of some work
 * @returns whether the value was stored
 */
export function saveDraft(
  storage: Storage | null,
  key: string,
  value: unknown,
  isOwnWork: boolean,
  mustWait = false
): boolean {
  if (!mustWait && saveJson(storage, key, value)) {
    unsavedByStorage.get(storage)?.delete(key)
    return true
  }
  const unsaved: Unsaved = unsavedByStorage.get(storage) ?? (new Map() as Unsaved)
  unsavedByStorage.set(storage, unsaved.set(key, { value, isOwnWork }))
  if ('addEventListener' in globalThis) addEventListener('beforeunload', confirmLeaving)
  return false
}
