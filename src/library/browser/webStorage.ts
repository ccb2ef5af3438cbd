/** Uses `localStorage` or `sessionStorage`. Returns null if the browser blocks it, or it is full. */
export function withStorage<T>(kind: 'localStorage' | 'sessionStorage', use: (storage: Storage) => T): T | null {
  try {
    return use(globalThis[kind])
  } catch {
    return null
  }
}
