/**
 * Deep-copies plain data and gives each byte array its own buffer. `structuredClone` would copy the
 * entire buffer underlying a view.
 */
export function deepCopy<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value
  if (value instanceof Uint8Array) return new Uint8Array(value) as T
  if (Array.isArray(value)) return value.map(deepCopy) as T
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, deepCopy(field)])) as T
}
