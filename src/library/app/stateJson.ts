import { isSparse } from './state/sparseArrays.ts'

/** Writes a state so that two copies can be compared. It includes what JSON would drop, refuse or repeat. */
export function stateToJson(state: unknown): string {
  const numbers = new Map<object, number>()
  return JSON.stringify(state, (_, value: unknown) => {
    if (typeof value === 'object' && value !== null) {
      if (numbers.has(value)) return `the same object as number ${numbers.get(value)}`
      numbers.set(value, numbers.size)
    }
    if (value instanceof Map || value instanceof Set) return [...value] as unknown[]
    // JSON would spell out every hole.
    if (Array.isArray(value) && isSparse(value)) return { length: value.length, ...(value as object) }
    const isLost = typeof value === 'bigint' || (typeof value === 'number' && !Number.isFinite(value))
    return isLost ? String(value) : value
  })
}
