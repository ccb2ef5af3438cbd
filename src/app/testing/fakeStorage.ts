/** An in-memory `localStorage` for tests, with only `getItem`, `setItem`, `removeItem`, `key` and `length`. It refuses writes while `isFull` is set. */
export function fakeStorage(
  items = new Map<string, string>()
): Storage & { items: Map<string, string>; isFull: boolean } {
  const storage = {
    items,
    isFull: false,
    get length(): number {
      return storage.items.size
    },
    key: (index: number): string | null => [...storage.items.keys()][index] ?? null,
    getItem: (key: string) => items.get(key) ?? null,
    removeItem: (key: string) => void items.delete(key),
    setItem: (key: string, value: string) => {
      if (storage.isFull) throw new Error('QuotaExceededError')
      items.set(key, value)
    }
  }
  return storage as unknown as Storage & typeof storage
}
