/**
 * Registers and executes custom transaction kinds.
 *
 * A custom kind is a reducer over its own piece of state, called its memory. It supplies schemas
 * for the memory and for its actions, a pure check and a pure step function. To add a kind, list it
 * in `CUSTOM_KINDS`. Every node then executes it, the state root covers its memory, and witnesses
 * prove it like any other transaction. A kind cannot modify anything outside its memory.
 */
import { decode, decodeTrusted, encode } from '../encoding/codec.ts'
import { MAX_CUSTOM_ACTION_BYTES, MAX_CUSTOM_BYTES } from '../limits.ts'
import type { CustomContext, CustomKind } from './customKind.ts'
import { writeCustomRecord, readCustomRecord } from './customRecords.ts'
import { lease } from './lease.ts'
import { poll } from './poll.ts'
import type { StateEdit, StateReader } from './worldState.ts'

const STORAGE_FULL = 'the storage of this custom kind is full'

/** All custom kinds. Their numbers are part of the protocol. */
export const CUSTOM_KINDS: readonly CustomKind[] = [poll, lease]

export function customKind(number: number): CustomKind | null {
  return CUSTOM_KINDS.find(kind => kind.number === number) ?? null
}

/**
 * Returns the data that a custom transaction kind has stored in this state, or its initial data if
 * there is none.
 */
export function customMemory<M>(state: StateReader, kind: CustomKind<M>): M {
  const data = readCustomRecord(state, kind.number)
  return data === null ? kind.initial : decodeTrusted(kind.memory, data)
}

/** @returns the reason to reject the action, or null if `applyCustomAction` can apply it */
export function checkCustom(
  state: StateReader,
  kind: CustomKind,
  bytes: Uint8Array,
  context: CustomContext
): string | null {
  const action = decode(kind.action, bytes, MAX_CUSTOM_ACTION_BYTES)
  if (!action.ok) return action.code
  const memory = customMemory(state, kind)
  const reason = kind.check(memory, action.value, context, state.features)
  if (reason !== null) return reason
  const next = encode(kind.memory, kind.step(memory, action.value, context))
  if (!state.features.customListLimits) return next.length <= MAX_CUSTOM_BYTES ? null : STORAGE_FULL
  // Only decoding checks the schema's limits, and every later reader relies on them.
  return decode(kind.memory, next, MAX_CUSTOM_BYTES).ok ? null : STORAGE_FULL
}

export function applyCustomAction(edit: StateEdit, kind: CustomKind, bytes: Uint8Array, context: CustomContext): void {
  writeCustomRecord(
    edit,
    kind.number,
    encode(kind.memory, kind.step(customMemory(edit, kind), decodeTrusted(kind.action, bytes), context))
  )
}
