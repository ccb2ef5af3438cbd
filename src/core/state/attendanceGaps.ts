/**
 * The attendance list of a registry whose bitmap would not fit into the state (rules 10). It stores the
 * gaps between the listed positions, so its size depends mainly on how many agents it lists.
 *
 * A byte from 1 to 255 advances by that many positions and lists the agent there. A zero only skips 255.
 */
import { MAX_AGENTS, MAX_CUSTOM_BYTES } from '../limits.ts'

/** The longest gap that one byte holds. */
const LONGEST_STEP = 255
/** The byte that advances by `LONGEST_STEP` and lists no agent. */
const SKIP = 0
/** The last byte of every part, which is no step. A part of the bitmap never ends with a zero. */
const GAPS_MARK = 0
/** The steps that one state record holds beside the mark. */
const STEPS_PER_PART = MAX_CUSTOM_BYTES - 1

export const holdsGaps = (part: Uint8Array | null): boolean => part?.at(-1) === GAPS_MARK

/** Returns how many agents fit into this many parts, wherever they are in the registry. */
export const gapsCapacity = (parts: number): number => parts * STEPS_PER_PART - Math.ceil(MAX_AGENTS / LONGEST_STEP)

/** @param positions in ascending order, and at most `gapsCapacity(parts)` of them */
export function encodeGaps(positions: readonly number[], parts: number): Uint8Array[] {
  const steps: number[] = []
  let reached = -1
  for (const position of positions) {
    for (; position - reached > LONGEST_STEP; reached += LONGEST_STEP) steps.push(SKIP)
    steps.push(position - reached)
    reached = position
  }
  return Array.from({ length: parts }, (_, part) =>
    Uint8Array.from([...steps.slice(part * STEPS_PER_PART, (part + 1) * STEPS_PER_PART), GAPS_MARK])
  )
}

export function decodeGaps(parts: readonly Uint8Array[]): number[] {
  const positions: number[] = []
  let reached = -1
  for (const part of parts)
    for (const step of part.subarray(0, -1)) {
      reached += step === SKIP ? LONGEST_STEP : step
      if (step !== SKIP) positions.push(reached)
    }
  return positions
}
