/**
 * Numbered byte records for state that has no field of its own in the schema. They hold the data of
 * custom transaction kinds, and data that later versions of the rules introduced.
 */
import { CustomRecord } from '../schema.ts'
import type { StateEdit, StateReader } from './worldState.ts'

export function recordPosition(state: StateReader, number: number): number | null {
  const { custom } = state.view.social
  for (let position = 0; position < custom.length; position++)
    if (custom.getReadonly(position).kind === number) return position
  return null
}

/** Returns the bytes stored under this number, or null if there are none. */
export function readCustomRecord(state: StateReader, number: number): Uint8Array | null {
  const position = recordPosition(state, number)
  return position === null ? null : state.view.social.custom.getReadonly(position).data
}

/**
 * Returns a function that decodes the record with this number. The decoded value is cached across
 * all states that share the record.
 */
export function cachedRecordReader<T extends object>(
  number: number,
  read: (data: Uint8Array) => T
): (state: StateReader) => T | null {
  const cache = new WeakMap<object, T>()
  return state => {
    const position = recordPosition(state, number)
    if (position === null) return null
    const record = state.view.social.custom.getReadonly(position)
    // `writeCustomRecord` replaces a record instead of mutating it, so its tree node is a valid
    // cache key.
    const cached = cache.get(record.node)
    if (cached !== undefined) return cached
    const value = read(record.data)
    cache.set(record.node, value)
    return value
  }
}

export function writeCustomRecord(edit: StateEdit, number: number, data: Uint8Array): void {
  const { custom } = edit.view.social
  const position = recordPosition(edit, number)
  const record = CustomRecord.toViewDU({ kind: number, data })
  if (position === null) custom.push(record)
  else custom.set(position, record)
}
