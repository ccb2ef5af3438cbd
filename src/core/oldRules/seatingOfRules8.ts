/** Rooms of rules 8 store their seating without the list of held calls. */
import { decodeTrusted, encode } from '../encoding/codec.ts'
import { ContainerType } from '../encoding/ssz.ts'
import { cachedRecordReader } from '../state/customRecords.ts'
import { Seating, SEATING_RECORD } from '../state/seatingSchema.ts'

const { members, vacancies, guests, lap, standby } = Seating.fields
const SeatingOfRules8 = new ContainerType({ members, vacancies, guests, lap, standby })

export const readSeatingOfRules8 = cachedRecordReader(SEATING_RECORD, bytes => ({
  seating: bytes.length === 0 ? null : { ...decodeTrusted(SeatingOfRules8, bytes), held: [] }
}))

export const encodeSeatingOfRules8 = (seating: Seating): Uint8Array => encode(SeatingOfRules8, seating)
