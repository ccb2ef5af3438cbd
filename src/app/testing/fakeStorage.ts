/** An in-memory `localStorage` for tests, with only `getItem` and `setItem`. */
export function fakeStorage(items = new Map<string, string>()): Storage & { items: Map<string, string> } {
  const storage = {
    items,
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value)
  }
  return storage as unknown as Storage & typeof storage
}
