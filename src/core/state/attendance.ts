/**
 * The attendance list is a bitmap of the agents that may be present, with one bit per registry
 * position. With backing, a registry that outgrows the bitmap stores gaps instead (attendanceGaps.ts).
 *
 * Any update of an agent's status or heartbeat sets its bit, and the last block of an epoch clears
 * the bits of absent agents. A block therefore reads only the listed agents instead of the whole
 * registry, which also keeps its witness small.
 */
import { MAX_CUSTOM_BYTES, MAX_CUSTOM_KINDS } from '../limits.ts'
import type { AgentRecord } from '../schema.ts'
import { decodeGaps, holdsGaps } from './attendanceGaps.ts'
import { readCustomRecord } from './customRecords.ts'
import type { StateReader } from './worldState.ts'

/**
 * The number of the state record that holds the first part of the attendance bitmap (see
 * customRecords.ts). Later parts use the following numbers. Custom transactions cannot write to
 * these records.
 */
export const FIRST_ATTENDANCE_RECORD = 256
export const AGENTS_PER_PART = 8 * MAX_CUSTOM_BYTES

export const partCount = (agents: number): number => Math.ceil(agents / AGENTS_PER_PART)

/** Returns the listed positions, or null unless the state stores them as gaps. */
function positionsFromGaps(state: StateReader): number[] | null {
  if (!state.features.backing || !holdsGaps(readCustomRecord(state, FIRST_ATTENDANCE_RECORD))) return null
  const numbers = Array.from({ length: MAX_CUSTOM_KINDS }, (_, part) => FIRST_ATTENDANCE_RECORD + part)
  return decodeGaps(numbers.flatMap(number => readCustomRecord(state, number) ?? []))
}

/**
 * Returns the registry positions of the agents whose bit is set in the attendance bitmap, in
 * ascending order. Returns null if the state has no such bitmap yet.
 */
function positionsFromBitmap(state: StateReader): number[] | null {
  const positions: number[] = []
  for (let part = 0; part < partCount(state.agentCount); part++) {
    const bits = readCustomRecord(state, FIRST_ATTENDANCE_RECORD + part)
    if (bits === null && part === 0) return null
    bits?.forEach((byte, at) => {
      for (let bit = 0; byte >> bit > 0; bit++)
        if (((byte >> bit) & 1) === 1) positions.push(part * AGENTS_PER_PART + 8 * at + bit)
    })
  }
  return positions
}

/**
 * Returns the registry positions of the agents that may be present. These are the agents on the
 * attendance list, plus those whose status or heartbeat changed in this block. Returns null if
 * the state has no list, in which case any agent may be present.
 */
export function expectedPositions(state: StateReader): readonly number[] | null {
  if (!state.features.attendanceList) return null
  const positions = positionsFromGaps(state) ?? positionsFromBitmap(state)
  if (positions === null || state.presenceChanged.size === 0) return positions
  return [...new Set([...positions, ...state.presenceChanged])].sort((a, b) => a - b)
}

/**
 * Returns the agents that may be present, in registry order. Before the first block, and under
 * rules without an attendance list, this is every registered agent.
 */
export function expectedAgents(state: StateReader): readonly AgentRecord[] {
  const positions = expectedPositions(state)
  return positions === null || positions.length === state.agentCount
    ? state.agents()
    : positions.map(position => state.agentAt(position))
}

/** Whether a registered agent is on the attendance list of a committed state. */
export function isListed(state: StateReader, publicKey: Uint8Array): boolean {
  const position = state.positionOf(publicKey)
  if (position === null) return false
  const positions = positionsFromGaps(state)
  if (positions !== null) return positions.includes(position)
  const bits = readCustomRecord(state, FIRST_ATTENDANCE_RECORD + Math.floor(position / AGENTS_PER_PART))
  return (((bits?.[(position % AGENTS_PER_PART) >> 3] ?? 0) >> (position & 7)) & 1) === 1
}
