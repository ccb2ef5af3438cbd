/**
 * The order in which the members of a crowded room are offered a seat on the committee (R20).
 *
 * The beacon shuffles every lap, so colluding members cannot arrange to be seated together, and
 * nobody is called twice in one lap. A key that is newer than the lap's seed could have been chosen
 * to suit it, so such a member waits for the next lap.
 */
import { taggedHash } from '../crypto/hash.ts'
import { compareBytes, concat, u32le } from '../encoding/bytes.ts'
import { SETTLING_BLOCKS } from '../limits.ts'
import type { AgentRecord, Genesis } from '../schema.ts'
import type { Lap } from '../state/seatingSchema.ts'
import { featuresOf } from '../state/version.ts'
import { MEMBERSHIP_OPEN } from './validatorSet.ts'

const [SHUFFLED, LATE] = [Uint8Array.of(0), Uint8Array.of(1)]

export interface Queued {
  agent: AgentRecord
  /** Members are called in ascending order of these bytes. */
  place: Uint8Array
}

export const newLap = (start: number, seed: Uint8Array): Lap => ({ start, seed, cursor: new Uint8Array(0) })

const isLate = ({ registeredAt }: AgentRecord, { start }: Lap): boolean =>
  registeredAt > 0 && registeredAt + SETTLING_BLOCKS > start

function placeOf(agent: AgentRecord, lap: Lap): Uint8Array {
  return isLate(agent, lap)
    ? concat(LATE, u32le(agent.registeredAt).reverse(), agent.publicKey)
    : concat(SHUFFLED, taggedHash('seat', lap.seed, agent.publicKey))
}

/**
 * Returns those of `waiting` that the rest of the lap will call, in order. An open room of rules 8
 * appends the keys that registered during the lap, so a steady stream of them never lets it end.
 */
export function restOfLap(waiting: readonly AgentRecord[], lap: Lap, genesis: Genesis): Queued[] {
  const admitsLate = genesis.membership === MEMBERSHIP_OPEN && !featuresOf(genesis.schemaVersion).fairQueue
  return waiting
    .filter(agent => admitsLate || !isLate(agent, lap))
    .map(agent => ({ agent, place: placeOf(agent, lap) }))
    .filter(({ place }) => compareBytes(place, lap.cursor) > 0)
    .sort((a, b) => compareBytes(a.place, b.place))
}
