/**
 * The state's record of who is next for a seat on the committee (R20). A room has the record only
 * while it is *crowded*, which means that it has more members than seats.
 */
import { cachedHex } from '../encoding/bytes'
import { decodeTrusted, encode } from '../encoding/codec'
import { ByteListType, ByteVectorType, ContainerType, ListCompositeType, UintNumberType } from '../encoding/ssz'
import type { ValueOf } from '../encoding/ssz'
import { MAX_HELD_CALLS, MAX_STANDBY } from '../limits'
import { memo } from '../memo'
import { cachedRecordReader, readCustomRecord, writeCustomRecord } from './customRecords'
import { WorldState } from './worldState'
import type { StateEdit, StateReader } from './worldState'

/** The number of the state record (see customRecords.ts). Custom transactions cannot write to it. */
const RECORD_NUMBER = 3
/** The length of the longest place in a lap: a group byte, a height and a public key. */
const MAX_PLACE_BYTES = 37

const U8 = new UintNumberType(1)
const U32 = new UintNumberType(4)
const Bytes32 = new ByteVectorType(32)

/**
 * A *lap* is one pass through the queue, in which every member is offered a seat once. It began at
 * height `start`, and `seed` orders it. `cursor` is the place of the member that was called last.
 */
const Lap = new ContainerType({ start: U32, seed: Bytes32, cursor: new ByteListType(MAX_PLACE_BYTES) })
export type Lap = ValueOf<typeof Lap>

const Call = new ContainerType({ publicKey: Bytes32, calledAt: U32 })
export type Call = ValueOf<typeof Call>

/**
 * - `members` counts the room's members, seated or not, at the end of the last epoch.
 * - `vacancies` counts the empty seats in the newest decided set.
 * - `guests` is the number of members on standby that may propose (see `guestsOf`).
 * - `standby` lists the members that have been called and are next for a seat, first called first.
 * - `held` lists the calls of members that are away, in the same order. Rules 8 hold none.
 */
const SeatingOfRules8 = new ContainerType({
  members: U32,
  vacancies: U8,
  guests: U8,
  lap: Lap,
  standby: new ListCompositeType(Call, MAX_STANDBY)
})
const Seating = new ContainerType({ ...SeatingOfRules8.fields, held: new ListCompositeType(Call, MAX_HELD_CALLS) })
export type Seating = ValueOf<typeof Seating>

const readCurrent = cachedRecordReader(RECORD_NUMBER, bytes => ({
  seating: bytes.length === 0 ? null : decodeTrusted(Seating, bytes)
}))
const readOfRules8 = cachedRecordReader(RECORD_NUMBER, bytes => ({
  seating: bytes.length === 0 ? null : { ...decodeTrusted(SeatingOfRules8, bytes), held: [] }
}))
const read = (state: StateReader): { seating: Seating | null } | null =>
  state.features.fairQueue ? readCurrent(state) : readOfRules8(state)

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
  const schema = edit.features.fairQueue ? Seating : SeatingOfRules8
  if (seating !== null) writeCustomRecord(edit, RECORD_NUMBER, encode(schema, seating))
  else if (readCustomRecord(edit, RECORD_NUMBER)?.length) writeCustomRecord(edit, RECORD_NUMBER, new Uint8Array(0))
}
