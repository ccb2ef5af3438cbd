/** The encoding of a crowded room's queue for seats (see seating.ts). */
import { ByteListType, ByteVectorType, ContainerType, ListCompositeType, UintNumberType } from '../encoding/ssz.ts'
import type { ValueOf } from '../encoding/ssz.ts'
import { MAX_HELD_CALLS, MAX_STANDBY } from '../limits.ts'

/** The number of the state record (see customRecords.ts). Custom transactions cannot write to it. */
export const SEATING_RECORD = 3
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
 * - `held` lists the calls of members that are away, in the same order.
 */
export const Seating = new ContainerType({
  members: U32,
  vacancies: U8,
  guests: U8,
  lap: Lap,
  standby: new ListCompositeType(Call, MAX_STANDBY),
  held: new ListCompositeType(Call, MAX_HELD_CALLS)
})
export type Seating = ValueOf<typeof Seating>
