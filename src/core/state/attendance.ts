/**
 * The attendance list is a bitmap of the agents that may be present, with one bit per registry
 * position.
 *
 * Any update of an agent's status or heartbeat sets its bit, and the last block of an epoch clears
 * the bits of absent agents. A block therefore reads only the listed agents instead of the whole
 * registry, which also keeps its witness small.
 */
import { equalBytes } from '../bytes'
import { MAX_CUSTOM_BYTES } from '../limits'
import type { AgentRecord } from '../schema'
import { keepUnder, keptUnder } from './kept'
import type { StateEdit, StateReader } from './worldState'

/**
 * The bitmap is split into parts, stored as custom records with consecutive numbers starting here.
 * Custom transactions cannot address these numbers.
 */
const FIRST_NUMBER = 256
const PLACES_PER_PART = 8 * MAX_CUSTOM_BYTES

const partsFor = (agents: number): number => Math.ceil(agents / PLACES_PER_PART)

/** Returns the listed registry positions in ascending order, or null if no list is stored yet. */
function listed(state: StateReader): number[] | null {
  const places: number[] = []
  for (let part = 0; part < partsFor(state.agentCount); part++) {
    const bits = keptUnder(state, FIRST_NUMBER + part)
    if (bits === null && part === 0) return null
    bits?.forEach((byte, at) => {
      for (let bit = 0; byte >> bit > 0; bit++) if (((byte >> bit) & 1) === 1) places.push(part * PLACES_PER_PART + 8 * at + bit)
    })
  }
  return places
}

/**
 * Returns the listed positions plus those whose presence changed in this block, or null if there is
 * no list and any agent may be present.
 */
function expectedPlaces(state: StateReader): readonly number[] | null {
  const places = state.knowsAttendance ? listed(state) : null
  if (places === null || state.stirred.size === 0) return places
  return [...new Set([...places, ...state.stirred])].sort((a, b) => a - b)
}

/**
 * Returns the agents that may be present, in registry order. Before the first block, and under
 * rules without an attendance list, this is every registered agent.
 */
export function expectedAgents(state: StateReader): readonly AgentRecord[] {
  const places = expectedPlaces(state)
  return places === null || places.length === state.agentCount ? state.agents() : places.map(place => state.agentAt(place))
}

function write(edit: StateEdit, places: readonly number[]): void {
  for (let part = 0; part < partsFor(edit.agentCount); part++) {
    const first = part * PLACES_PER_PART
    const own = places.filter(place => place >= first && place < first + PLACES_PER_PART).map(place => place - first)
    const bits = new Uint8Array(own.length === 0 ? 0 : (own.at(-1)! >> 3) + 1)
    for (const place of own) bits[place >> 3]! |= 1 << (place & 7)
    const kept = keptUnder(edit, FIRST_NUMBER + part)
    if (kept === null || !equalBytes(kept, bits)) keepUnder(edit, FIRST_NUMBER + part, bits)
  }
}

/**
 * Updates the attendance list after the transactions of a block.
 * @param ttl the longest heartbeat lifetime that any rule uses, in blocks
 * @param endsEpoch whether this is the last block of an epoch, which removes absent agents. If no
 *   agent is present, none is removed.
 */
export function settleAttendance(edit: StateEdit, height: number, ttl: number, closes: boolean): void {
  if (!edit.knowsAttendance) return
  const places = expectedPlaces(edit)
  if (places !== null && !closes) {
    if (edit.stirred.size > 0) write(edit, places)
    return
  }
  const all = places ?? Array.from({ length: edit.agentCount }, (_, place) => place)
  const isHere = edit.hereAt(height, ttl)
  const here = all.filter(place => isHere(edit.agentAt(place)))
  write(edit, here.length > 0 ? here : all)
}
