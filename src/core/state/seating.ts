/**
 * The state's record of who is next for a seat on the committee (R20). A room has the record only
 * while it is *crowded*, which means that it has more members than seats.
 */
import { cachedHex } from '../encoding/bytes.ts'
import { decodeTrusted, encode } from '../encoding/codec.ts'
import { memo } from '../memo.ts'
import { encodeSeatingOfRules8, readSeatingOfRules8 } from '../oldRules/seatingOfRules8.ts'
import { cachedRecordReader, readCustomRecord, writeCustomRecord } from './customRecords.ts'
import { Seating, SEATING_RECORD } from './seatingSchema.ts'
import type { Call } from './seatingSchema.ts'
import { WorldState } from './worldState.ts'
import type { StateEdit, StateReader } from './worldState.ts'

const readRecord = cachedRecordReader(SEATING_RECORD, bytes => ({
  seating: bytes.length === 0 ? null : decodeTrusted(Seating, bytes)
}))

function read(state: StateReader): { seating: Seating | null } | null {
  if (!state.features.fairQueue) return readSeatingOfRules8(state)
  return readRecord(state)
}

function encodeSeating({ features }: StateEdit, seating: Seating): Uint8Array {
  if (!features.fairQueue) return encodeSeatingOfRules8(seating)
  return encode(Seating, seating)
}

/** A node asks about its newest states on almost every input, and each look-up in the tree allocates. */
const readCommitted = memo((state: WorldState) => read(state) ?? { seating: null })

/** Returns null unless the room is crowded. */
export function seatingOf(state: StateReader): Seating | null {
  if (!state.features.committee) return null
  return (state instanceof WorldState ? readCommitted(state) : read(state))?.seating ?? null
}

/** Returns the calls on standby and the held ones, in the order of their turns. */
export const callsOf = ({ standby, held }: Seating): Call[] =>
  [...held, ...standby].sort((a, b) => a.calledAt - b.calledAt)

/** Returns the public keys (hex) of the members that have been called. */
export const calledKeys = memo(
  (seating: Seating): ReadonlySet<string> => new Set(callsOf(seating).map(({ publicKey }) => cachedHex(publicKey)))
)

/**
 * Returns the members that propose without a seat. While a stake room has empty seats, members on
 * standby make up the number of proposers, so that a newcomer can earn a deposit.
 */
export const guestsOf = ({ standby, guests }: Seating): Seating['standby'] => standby.slice(0, guests)

export function writeSeating(edit: StateEdit, seating: Seating | null): void {
  if (!edit.features.committee) return
  if (seating !== null) writeCustomRecord(edit, SEATING_RECORD, encodeSeating(edit, seating))
  else if (readCustomRecord(edit, SEATING_RECORD)?.length) writeCustomRecord(edit, SEATING_RECORD, new Uint8Array(0))
}
