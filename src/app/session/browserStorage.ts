/**
 * Stores the user's preferences and drafts as JSON in Web Storage, never consensus data or keys. If
 * storage is denied or full, the app still works and values last until the tab closes.
 */
import { roomInPath } from '#shared/rooms/roomInPath'
import { roomStorage, storedKey } from './roomStorage.ts'

/** `sessionStorage` is private to this tab. */
type StorageKind = 'localStorage' | 'sessionStorage'

/** Drafts that could not be saved are held by the identity of their storage, so each kind has one view. */
const roomViews: Partial<Record<StorageKind, Storage>> = {}

/** Returns the path of the folder that holds this page, which identifies its room. */
export const pageFolder = (): string => ('location' in globalThis ? location.pathname.replace(/[^/]*$/, '') : '/')

/** Returns the storage as this page's room sees it, or null if the browser denies it. */
export function browserStorage(kind: StorageKind = 'localStorage'): Storage | null {
  const storage = originStorage(kind)
  if (storage === null || roomInPath(pageFolder()).name === null) return storage
  return (roomViews[kind] ??= roomStorage(storage, pageFolder()))
}

/** Returns the storage of all rooms, or null if the browser denies it, in which case even reading the property throws. */
export function originStorage(kind: StorageKind = 'localStorage'): Storage | null {
  try {
    return globalThis[kind]
  } catch {
    return null
  }
}

/**
 * The caller must validate every field, because an older build or the user may have written the
 * value.
 * @returns null if the key is missing or its value is not JSON
 */
export function loadJson(storage: Storage | null, key: string): unknown {
  try {
    return JSON.parse(storage?.getItem(key) ?? 'null')
  } catch {
    return null
  }
}

/** @returns whether the value was stored */
export function saveJson(storage: Storage | null, key: string, value: unknown): boolean {
  try {
    storage?.setItem(key, JSON.stringify(value))
    return storage !== null
  } catch {
    // Storage is full or denied. The caller's in-memory copy lasts until the tab closes.
    return false
  }
}

/** Returns the fields of the stored object, or an empty object if nothing is stored. */
export const loadFields = (storage: Storage | null, key: string): Record<string, unknown> => ({
  ...(loadJson(storage, key) as object | null)
})

/** Merges these fields into the stored object, preserving fields that other tabs have written. */
export function saveFields(storage: Storage | null, key: string, fields: object): void {
  saveJson(storage, key, { ...loadFields(storage, key), ...fields })
}

/**
 * Calls `listener` when another tab writes to `key`, in this room's storage or in the origin's.
 * @returns a function that unsubscribes
 */
export function onStorageChange(key: string, listener: () => void): () => void {
  const onStorage = (event: StorageEvent): void => {
    if (event.key === key || event.key === storedKey(pageFolder(), key)) listener()
  }
  if ('addEventListener' in globalThis) addEventListener('storage', onStorage)
  return () => removeEventListener('storage', onStorage)
}
