/** Compares and measures the contents of an application's `localStorage`, for both the frame and the page. */
import { MAX_APP_STORE_LENGTH } from '#shared/apps/apps'

export type StoredEntries = [key: string, value: string][]

/** A value is null where the key is missing, as in a `storage` event. */
export interface StoreChange {
  key: string
  oldValue: string | null
  newValue: string | null
}

/** Stored entries are checked again when they are read, so the limit must never shrink. */
export const fitsStore = (entries: StoredEntries): boolean => JSON.stringify(entries).length <= MAX_APP_STORE_LENGTH

export function changesBetween(before: StoredEntries, after: StoredEntries): StoreChange[] {
  const [oldItems, newItems] = [new Map(before), new Map(after)]
  return [...new Set([...oldItems.keys(), ...newItems.keys()])]
    .map(key => ({ key, oldValue: oldItems.get(key) ?? null, newValue: newItems.get(key) ?? null }))
    .filter(({ oldValue, newValue }) => oldValue !== newValue)
}
