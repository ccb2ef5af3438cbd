/** @module-tag slow */
/** Tests light nodes whose connections fail in an otherwise healthy room. The checkers verify T1 to T3. */
import { expect, it } from 'vitest'
import { SIM_EPOCH_MS } from '../engine/simulation.ts'
import { defaultRoom } from '../testing/defaultRoom.ts'
import { LightArrivals } from '../workloads/lightArrivals.ts'

const HEAL_AT_MS = 500_000

it.each([1, 6])('T3: no payment is given up unsent, through outages and restarts (seed %i)', seed => {
  const restarts = [120_000, 300_000].map(at => ({ kind: 'crash', node: 0, writes: 'torn', at, until: at + 15_000 }))
  const { sim } = defaultRoom(1, { seed, requestsPerMinute: 1, healAtMs: HEAL_AT_MS }, restarts)
  const visits = [1000, 2000].map(at => ({ at, until: Infinity, home: 0 }))
  new LightArrivals(sim, visits).runUntil(SIM_EPOCH_MS + HEAL_AT_MS + 120_000)
  const payers = sim.checkers.newestState.agents().slice(1)
  expect(payers.map(({ nonce }) => nonce > 2)).toEqual([true, true])
})
