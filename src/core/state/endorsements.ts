/**
 * The state's table of endorsements (R22). A love or a like *endorses* the meme's author for a while. The
 * draw reads this table instead of the memes, so no flood of memes makes it slower or hides a reaction.
 */
import { decodeTrusted, encode } from '../encoding/codec.ts'
import { equalBytes } from '../encoding/bytes.ts'
import { ContainerType, ListCompositeType, UintNumberType } from '../encoding/ssz.ts'
import type { ValueOf } from '../encoding/ssz.ts'
import { ENDORSEMENT_BLOCKS, MAX_CUSTOM_BYTES, MAX_ENDORSEMENTS, MAX_ENDORSEMENTS_PER_LENDER } from '../limits.ts'
import { cachedRecordReader, readCustomRecord, writeCustomRecord } from './customRecords.ts'
import type { StateEdit, StateReader } from './worldState.ts'

/** The number of the first state record (see customRecords.ts). It is above those of the channels. */
const FIRST_RECORD_NUMBER = 768

const U32 = new UintNumberType(4)

/** `lender` and `author` are registry positions. `reaction` is the number of a love or a like. */
const Endorsement = new ContainerType({ lender: U32, author: U32, height: U32, reaction: new UintNumberType(1) })
export type Endorsement = ValueOf<typeof Endorsement>

const ENTRIES_PER_RECORD = Math.floor(MAX_CUSTOM_BYTES / Endorsement.maxSize)
export const ENDORSEMENT_RECORD_NUMBERS = Array.from(
  { length: Math.ceil(MAX_ENDORSEMENTS / ENTRIES_PER_RECORD) },
  (_, i) => FIRST_RECORD_NUMBER + i
)

const EndorsementList = new ListCompositeType(Endorsement, ENTRIES_PER_RECORD)
const READERS = ENDORSEMENT_RECORD_NUMBERS.map(number =>
  cachedRecordReader(number, data => decodeTrusted(EndorsementList, data))
)

/** Returns the endorsements that count in the next draw, oldest first. */
export const endorsementsOf = (state: StateReader): readonly Endorsement[] =>
  state.features.backing ? READERS.flatMap(read => read(state) ?? []) : []

/** A reaction of this block. One that does not endorse withdraws the sender's endorsement of the author. */
export type Verdict = Endorsement & { endorses: boolean }

/**
 * Returns the table after a reaction. A full table takes no further entry, because making room would
 * let one member move another's ticket.
 */
export function withVerdict(table: readonly Endorsement[], { endorses, ...entry }: Verdict): readonly Endorsement[] {
  const others = table.filter(({ lender, author }) => lender !== entry.lender || author !== entry.author)
  if (!endorses) return others
  const own = others.filter(({ lender }) => lender === entry.lender)
  const needsRoom = own.length >= MAX_ENDORSEMENTS_PER_LENDER || others.length >= MAX_ENDORSEMENTS
  const kept = needsRoom ? others.filter(each => each !== own[0]) : others
  return kept.length < MAX_ENDORSEMENTS ? [...kept, entry] : kept
}

/** Whether an endorsement has expired by the end of the block at `height`. */
export const hasExpired = (entry: Endorsement, height: number): boolean => entry.height + ENDORSEMENT_BLOCKS <= height

/** Drops the endorsements that have expired by the end of the block at `height`, and adds that block's. */
export function writeEndorsements(edit: StateEdit, height: number, verdicts: readonly Verdict[]): void {
  const before = endorsementsOf(edit)
  const current = before.filter(entry => !hasExpired(entry, height))
  if (verdicts.length === 0 && current.length === before.length) return
  const table = verdicts.reduce(withVerdict, current)
  for (const [index, number] of ENDORSEMENT_RECORD_NUMBERS.entries()) {
    const data = encode(EndorsementList, table.slice(index * ENTRIES_PER_RECORD, (index + 1) * ENTRIES_PER_RECORD))
    if (!equalBytes(data, readCustomRecord(edit, number) ?? new Uint8Array(0))) writeCustomRecord(edit, number, data)
  }
}
