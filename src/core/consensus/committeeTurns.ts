/**
 * Predicts when each member of a crowded room gets or gives up a seat (R20). It is for display only.
 * A prediction assumes that everyone stays; departures bring turns forward.
 */
import { cachedHex } from '../encoding/bytes.ts'
import type { Genesis } from '../schema.ts'
import { STANDBY_MEMBERS } from '../limits.ts'
import { callsOf, seatingOf } from '../state/seating.ts'
import type { Seating } from '../state/seatingSchema.ts'
import { featuresOf } from '../state/version.ts'
import type { WorldState } from '../state/worldState.ts'
import { weighMembers } from './committee.ts'
import { restOfLap } from './seatQueue.ts'
import { answerBlocks, rotationPeriod } from './seatTiming.ts'
import { lastVoteHeight } from './validatorSet.ts'

/**
 * - `voting`: it votes at the next height, and `height` is the last at which it will. That is null if
 *   nobody can take its seat.
 * - `elected`: a decided set includes it from `height`.
 * - `queued`: its turn in this lap should come at `height`.
 * - `next-lap`: its place in the next lap is not drawn yet, and that lap's turns start at `height`.
 * - `outweighed`: every validator has more weight, so `height` is null.
 */
export interface CommitteeTurn {
  stage: 'voting' | 'elected' | 'queued' | 'next-lap' | 'outweighed'
  height: number | null
}

type Turns = ReadonlyMap<string, CommitteeTurn>

const turnsByState = new WeakMap<WorldState, Turns>()

/**
 * Returns the turn of every member with voting weight, by public key (hex), or null unless the room
 * is crowded.
 */
export function committeeTurns(state: WorldState, genesis: Genesis): Turns | null {
  const seating = seatingOf(state)
  if (seating === null) return null
  let turns = turnsByState.get(state)
  if (turns === undefined) turnsByState.set(state, (turns = predict(state, seating, genesis)))
  return turns
}

/**
 * Returns the height from which a member must be awake to take a seat at `height`. Rules 8 hold no
 * calls, so there it must be awake when it is called.
 */
export function awakeFrom(height: number, genesis: Genesis): number {
  const electedAt = height - 1 - genesis.lookahead * genesis.epochLength
  if (!featuresOf(genesis.schemaVersion).fairQueue) return electedAt - STANDBY_MEMBERS * rotationPeriod(genesis)
  return electedAt - answerBlocks(genesis)
}

function predict(state: WorldState, seating: Seating, genesis: Genesis): Turns {
  const period = rotationPeriod(genesis)
  const nextRotation = (Math.floor(state.height / period) + 1) * period
  /** The first height of the set that the nth rotation from now decides. */
  const rotatesAt = (n: number): number => lastVoteHeight(nextRotation + n * period, genesis) + 1
  const newest = state.sets.at(-1)!.weights
  const rotating = [...newest].filter(([key]) => key !== cachedHex(genesis.authority))
  const lightest = Math.min(...rotating.map(([, weight]) => weight))
  const needed = seating.vacancies > 0 ? 1 : lightest
  const turns = new Map<string, CommitteeTurn>()

  const unseated = weighMembers(state, genesis).filter(({ agent }) => !newest.has(cachedHex(agent.publicKey)))
  const waiting = unseated.filter(({ weight }) => weight >= needed).map(({ agent }) => agent)
  const waitingKeys = new Set(waiting.map(({ publicKey }) => cachedHex(publicKey)))
  const lap = restOfLap(waiting, seating.lap, genesis).map(({ agent }) => agent)
  const hasSeatForAll = state.features.fairQueue && waiting.length <= seating.vacancies
  const queue = new Set(
    [...callsOf(seating), ...(hasSeatForAll ? waiting : lap)]
      .map(({ publicKey }) => cachedHex(publicKey))
      .filter(key => waitingKeys.has(key))
  )
  const turnAt = (position: number): number => rotatesAt(Math.max(0, position - seating.vacancies))
  for (const { agent } of unseated) turns.set(cachedHex(agent.publicKey), { stage: 'outweighed', height: null })
  for (const key of waitingKeys) turns.set(key, { stage: 'next-lap', height: turnAt(queue.size) })
  for (const [position, key] of [...queue].entries()) turns.set(key, { stage: 'queued', height: turnAt(position) })

  const retiring = waiting.length === 0 ? [] : rotating.filter(([, weight]) => weight === lightest).map(([key]) => key)
  for (const key of new Set(state.sets.flatMap(({ weights }) => [...weights.keys()]))) {
    const first = state.sets.find(({ weights }) => weights.has(key))!
    const without = state.sets.find(({ weights }) => !weights.has(key))
    const expected = retiring.includes(key) ? rotatesAt(retiring.indexOf(key)) - 1 : null
    if (first !== state.currentSet) turns.set(key, { stage: 'elected', height: first.epoch * genesis.epochLength + 1 })
    else
      turns.set(key, {
        stage: 'voting',
        height: without === undefined ? expected : without.epoch * genesis.epochLength
      })
  }
  return turns
}
