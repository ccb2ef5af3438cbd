/**
 * Stores the user's preferences and drafts as JSON in Web Storage, never consensus data or keys. If
 * storage is denied or full, the app still works and values last until the tab closes.
 */

/**
 * Returns the storage, or null if the browser denies it, in which case even reading the property
 * throws.
 * @param kind `sessionStorage` is private to this tab
 */
export function browserStorage(kind: 'localStorage' | 'sessionStorage' = 'localStorage'): Storage | null {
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
 * Calls `listener` when another tab writes to `key`.
 * @returns a function that unsubscribes
 */
export function onStorageChange(key: string, listener: () => void): () => void {
  const onStorage = (event: StorageEvent): void => {
    if (event.key === key) listener()
  }
  if ('addEventListener' in globalThis) addEventListener('storage', onStorage)
  return () => removeEventListener('storage', onStorage)
}
