/**
 * Numbered byte records for state that has no field of its own in the schema: the memories of
 * custom kinds, and data that later versions of the rules introduced.
 */
import { CustomRecord } from '../schema'
import type { StateEdit, StateReader } from './worldState'

function placeOfKind(state: StateReader, number: number): number | null {
  const { custom } = state.view.social
  for (let place = 0; place < custom.length; place++) if (custom.getReadonly(place).kind === number) return place
  return null
}

/** Returns the bytes stored under this number, or null if there are none. */
export function keptUnder(state: StateReader, number: number): Uint8Array | null {
  const place = placeOfKind(state, number)
  return place === null ? null : state.view.social.custom.getReadonly(place).data
}

/**
 * Returns a function that decodes the record with this number. The decoded value is cached across
 * all states that share the record.
 */
export function reader<T extends object>(number: number, read: (kept: Uint8Array) => T): (state: StateReader) => T | null {
  const known = new WeakMap<object, T>()
  return state => {
    const place = placeOfKind(state, number)
    if (place === null) return null
    const record = state.view.social.custom.getReadonly(place)
    // `writeCustomRecord` replaces a record instead of mutating it, so its tree node is a valid
    // cache key.
    const before = known.get(record.node)
    if (before !== undefined) return before
    const value = read(record.data)
    known.set(record.node, value)
    return value
  }
}

export function keepUnder(edit: StateEdit, number: number, data: Uint8Array): void {
  const { custom } = edit.view.social
  const place = placeOfKind(edit, number)
  const record = CustomRecord.toViewDU({ kind: number, data })
  if (place === null) custom.push(record)
  else custom.set(place, record)
}
