/** Stands in for `localStorage`, which a frame without an origin lacks. The page keeps the contents. */
import { MAX_APP_STORE_LENGTH } from '#bridge/apps/apps'
import type { FrameSettings } from './frameSettings'

type Entries = FrameSettings['stored']

/** @param save gets the whole contents, once for all the changes of a task */
export function frameStorage(initial: Entries, save: (entries: Entries) => void): Storage {
  let items = new Map(initial)
  let isSaveDue = false

  function change(edit: (copy: Map<string, string>) => unknown): void {
    const copy = new Map(items)
    edit(copy)
    if (JSON.stringify([...copy]).length > MAX_APP_STORE_LENGTH) {
      const message = `An application’s localStorage holds at most ${MAX_APP_STORE_LENGTH} characters in the room.`
      throw new DOMException(message, 'QuotaExceededError')
    }
    items = copy
    if (isSaveDue) return
    isSaveDue = true
    queueMicrotask(() => {
      isSaveDue = false
      save([...items])
    })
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
  return new Proxy(Object.create(methods) as Storage, {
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
}
