/** Stands in for `localStorage`, which a frame without an origin lacks. The page keeps the contents. */
import { MAX_APP_STORE_LENGTH } from '#shared/apps/apps'
import type { FrameMessage, StoredMessage } from './messages.ts'
import { changesBetween, fitsStore } from './storedEntries.ts'
import type { StoreChange, StoredEntries } from './storedEntries.ts'

interface FrameStorage {
  storage: Storage
  /** Takes over the page's contents, and returns what other tabs have changed. */
  take: (message: StoredMessage) => StoreChange[]
}

/** @param post is called once for all the changes of a task */
export function frameStorage(initial: StoredEntries, post: (message: FrameMessage) => void): FrameStorage {
  let items = new Map(initial)
  let saves = 0
  let isSaveDue = false

  function change(edit: (copy: Map<string, string>) => unknown): void {
    const copy = new Map(items)
    edit(copy)
    if (!fitsStore([...copy])) {
      const message = `An application’s localStorage holds at most ${MAX_APP_STORE_LENGTH} characters in the room, counted as the JSON of its [key, value] pairs.`
      throw new DOMException(message, 'QuotaExceededError')
    }
    const before = [...items]
    items = copy
    if (isSaveDue) return
    isSaveDue = true
    queueMicrotask(() => {
      isSaveDue = false
      post({ type: 'store', entries: [...items], before, save: ++saves })
    })
  }

  const take: FrameStorage['take'] = ({ entries, lastSave }) => {
    // These contents would undo a save that is on its way. The page answers that save with newer ones.
    if (lastSave !== saves) return []
    const changes = changesBetween([...items], entries)
    items = new Map(entries)
    return changes
  }

  const methods = {
    get length() {
      return items.size
    },
    key: (index: number) => [...items.keys()][index] ?? null,
    getItem: (key: unknown) => items.get(String(key)) ?? null,
    setItem: (key: unknown, value: unknown) => change(copy => copy.set(String(key), String(value))),
    removeItem: (key: unknown) => change(copy => copy.delete(String(key))),
    clear: () => change(copy => copy.clear())
  }
  // Items are properties too, as in `localStorage.score = 1`.
  const storage = new Proxy(Object.create(methods) as Storage, {
    get: (target, key) => (key in target ? (Reflect.get(target, key) as unknown) : items.get(key as string)),
    has: (target, key) => key in target || items.has(key as string),
    set(_, key, value) {
      methods.setItem(key, value)
      return true
    },
    deleteProperty(_, key) {
      methods.removeItem(key)
      return true
    },
    ownKeys: () => [...items.keys()],
    getOwnPropertyDescriptor(_, key) {
      const value = items.get(key as string)
      return value === undefined ? undefined : { value, writable: true, enumerable: true, configurable: true }
    }
  })
  return { storage, take }
}
