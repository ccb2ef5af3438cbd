/**
 * How many agents a room can register. The attendance list needs a further state record for every
 * `AGENTS_PER_PART` of them, and shares the state's few records with everything else (see customRecords.ts).
 * With backing, the list then changes to a form that fits for any registry (attendanceGaps.ts).
 */
import { MAX_AGENTS, MAX_CUSTOM_KINDS } from '../limits.ts'
import { AGENTS_PER_PART } from './attendance.ts'
import { CHANNEL_RECORD_NUMBERS } from './channels.ts'
import { CUSTOM_KINDS } from './customRegistry.ts'
import { ENDORSEMENT_RECORD_NUMBERS } from './endorsements.ts'
import type { Features } from './version.ts'

/** The ledger of proved space (provedSpace.ts) has one record. Any room may need it, because anyone can register a plot. */
const SPACE_LEDGER_RECORDS = 1

/** Returns the number of state records that are left for the attendance list. */
export function maxAttendanceParts(features: Features): number {
  const seatingRecords = features.committee ? 1 : 0
  const channelRecords = features.channels ? CHANNEL_RECORD_NUMBERS.length : 0
  const endorsementRecords = features.backing ? ENDORSEMENT_RECORD_NUMBERS.length : 0
  const otherRecords = CUSTOM_KINDS.length + SPACE_LEDGER_RECORDS + seatingRecords + channelRecords + endorsementRecords
  return MAX_CUSTOM_KINDS - otherRecords
}

export function registryCapacity(features: Features): number {
  // Rooms of rules 7 to 9 can store the list only as a bitmap.
  if (features.attendanceList && !features.backing) return maxAttendanceParts(features) * AGENTS_PER_PART
  return MAX_AGENTS
}
