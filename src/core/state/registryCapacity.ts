/**
 * How many agents a room can register. The attendance list needs a further state record for every
 * `AGENTS_PER_PART` of them, and shares the state's few records with everything else (see customRecords.ts).
 */
import { MAX_AGENTS, MAX_CUSTOM_KINDS } from '../limits'
import { AGENTS_PER_PART } from './attendance'
import { CHANNEL_RECORD_NUMBERS } from './channels'
import { CUSTOM_KINDS } from './customRegistry'
import { ENDORSEMENT_RECORD_NUMBERS } from './endorsements'
import type { Features } from './version'

export function registryCapacity({ attendanceList, backing, channels, committee }: Features): number {
  if (!attendanceList) return MAX_AGENTS
  const otherRecords =
    CUSTOM_KINDS.length +
    (committee ? 1 : 0) +
    (channels ? CHANNEL_RECORD_NUMBERS.length : 0) +
    (backing ? ENDORSEMENT_RECORD_NUMBERS.length : 0)
  return (MAX_CUSTOM_KINDS - otherRecords) * AGENTS_PER_PART
}
