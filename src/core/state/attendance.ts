/**
 * The attendance list is a bitmap of the agents that may be present, with one bit per registry
 * position.
 *
 * Any update of an agent's status or heartbeat sets its bit, and the last block of an epoch clears
 * the bits of absent agents. A block therefore reads only the listed agents instead of the whole
 * registry, which also keeps its witness small.
 */
import { equalBytes } from '../encoding/bytes'
import { MAX_CUSTOM_BYTES } from '../limits'
import type { AgentRecord } from '../schema'
import { writeCustomRecord, readCustomRecord } from './customRecords'
import type { StateEdit, StateReader } from './worldState'

/**
 * The number of the state record that holds the first part of the attendance bitmap (see
 * customRecords.ts). Later parts use the following numbers. Custom transactions cannot write to
 * these records.
 */
const FIRST_RECORD_NUMBER = 256
export const AGENTS_PER_PART = 8 * MAX_CUSTOM_BYTES

const partCount = (agents: number): number => Math.ceil(agents / AGENTS_PER_PART)

/**
 * Returns the registry positions of the agents whose bit is set in the attendance bitmap, in
 * ascending order. Returns null if the state has no such bitmap yet.
 */
function listedPositions(state: StateReader): number[] | null {
  const positions: number[] = []
  for (let part = 0; part < partCount(state.agentCount); part++) {
    const bits = readCustomRecord(state, FIRST_RECORD_NUMBER + part)
    if (bits === null && part === 0) return null
    bits?.forEach((byte, at) => {
      for (let bit = 0; byte >> bit > 0; bit++)
        if (((byte >> bit) & 1) === 1) positions.push(part * AGENTS_PER_PART + 8 * at + bit)
    })
  }
  return positions
}

/**
 * Returns the registry positions of the agents that may be present. These are the agents in the
 * attendance bitmap, plus those whose status or heartbeat changed in this block. Returns null if
 * the state has no bitmap, in which case any agent may be present.
 */
function expectedPositions(state: StateReader): readonly number[] | null {
  const positions = state.features.attendanceList ? listedPositions(state) : null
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
  const bits = readCustomRecord(state, FIRST_RECORD_NUMBER + Math.floor(position / AGENTS_PER_PART))
  return (((bits?.[(position % AGENTS_PER_PART) >> 3] ?? 0) >> (position & 7)) & 1) === 1
}

function write(edit: StateEdit, positions: readonly number[]): void {
  for (let part = 0; part < partCount(edit.agentCount); part++) {
    const first = part * AGENTS_PER_PART
    const own = positions
      .filter(position => position >= first && position < first + AGENTS_PER_PART)
      .map(position => position - first)
    const bits = new Uint8Array(own.length === 0 ? 0 : (own.at(-1)! >> 3) + 1)
    for (const position of own) bits[position >> 3]! |= 1 << (position & 7)
    const stored = readCustomRecord(edit, FIRST_RECORD_NUMBER + part)
    if (stored === null || !equalBytes(stored, bits)) writeCustomRecord(edit, FIRST_RECORD_NUMBER + part, bits)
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
