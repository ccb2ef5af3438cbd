/** How a block updates the attendance list (attendance.ts). */
import { equalBytes, toHex } from '../encoding/bytes.ts'
import type { AgentRecord } from '../schema.ts'
import { AGENTS_PER_PART, expectedPositions, FIRST_ATTENDANCE_RECORD, partCount } from './attendance.ts'
import { encodeGaps, gapsCapacity } from './attendanceGaps.ts'
import { readCustomRecord, writeCustomRecord } from './customRecords.ts'
import { maxAttendanceParts } from './registryCapacity.ts'
import type { StateEdit } from './worldState.ts'

function encodeBitmap(positions: readonly number[], parts: number): Uint8Array[] {
  return Array.from({ length: parts }, (_, part) => {
    const first = part * AGENTS_PER_PART
    const own = positions
      .filter(position => position >= first && position < first + AGENTS_PER_PART)
      .map(position => position - first)
    const bits = new Uint8Array(own.length === 0 ? 0 : (own.at(-1)! >> 3) + 1)
    for (const position of own) bits[position >> 3]! |= 1 << (position & 7)
    return bits
  })
}

/**
 * Returns at most `limit` of the positions, without those whose heartbeats are oldest. The next heartbeat
 * lists such an agent again. Validators always stay, or a flood of keys could take their seats (R17).
 */
function mostRecent(edit: StateEdit, positions: readonly number[], limit: number): readonly number[] {
  if (positions.length <= limit) return positions
  const validators = new Set(edit.decidedSets().sets.flatMap(set => set.map(({ publicKey }) => toHex(publicKey))))
  const entries = positions.map(position => {
    const { publicKey, lastHeartbeat } = edit.agentAt(position)
    return { position, lastHeartbeat, isValidator: validators.has(toHex(publicKey)) }
  })
  entries.sort((a, b) => Number(b.isValidator) - Number(a.isValidator) || b.lastHeartbeat - a.lastHeartbeat)
  const kept = entries.slice(0, limit).map(({ position }) => position)
  return kept.sort((a, b) => a - b)
}

function write(edit: StateEdit, positions: readonly number[]): void {
  const bitmapParts = partCount(edit.agentCount)
  const maxParts = maxAttendanceParts(edit.features)
  const parts =
    edit.features.backing && bitmapParts > maxParts
      ? encodeGaps(mostRecent(edit, positions, gapsCapacity(maxParts)), maxParts)
      : encodeBitmap(positions, bitmapParts)
  for (const [part, data] of parts.entries()) {
    const stored = readCustomRecord(edit, FIRST_ATTENDANCE_RECORD + part)
    if (stored === null || !equalBytes(stored, data)) writeCustomRecord(edit, FIRST_ATTENDANCE_RECORD + part, data)
  }
}

/**
 * Updates the list of agents that may be present, after the transactions of a block.
 * @param isPresent whether any rule still counts an agent as present
 * @param endsEpoch whether this is the last block of an epoch. That block removes absent agents
 *   from the list, unless all agents are absent.
 */
export function settleAttendance(
  edit: StateEdit,
  isPresent: (agent: AgentRecord) => boolean,
  endsEpoch: boolean
): void {
  if (!edit.features.attendanceList) return
  const positions = expectedPositions(edit)
  if (positions !== null && !endsEpoch) {
    if (edit.presenceChanged.size > 0) write(edit, positions)
    return
  }
  const all = positions ?? Array.from({ length: edit.agentCount }, (_, position) => position)
  const present = all.filter(position => isPresent(edit.agentAt(position)))
  write(edit, present.length > 0 ? present : all)
}
