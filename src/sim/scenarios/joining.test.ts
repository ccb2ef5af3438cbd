/** @module-tag slow */
/**
 * Tests recovery (R13, R14) when visitors join together on very slow machines. The server then
 * needs their votes before it has received the periodic messages in which they announce their
 * presence.
 */
import { expect, it } from 'vitest'
import { MEMBERSHIP_OPEN } from '#core/consensus/validatorSet'
import { VerificationCache } from '#core/crypto/verificationCache'
import { statusView } from '#node/views/nodeViews'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

const fast = createNodeFastVerifier()
const POLL_INTERVAL_MS = 500

/** Creates a room with a server and four visitors who register themselves. */
function createRoom(seed: number, family: string, overrides: Partial<Scenario>): Simulation {
  return new Simulation(
    createScenario('fault-free', {
      seed,
      family,
      nodes: 5,
      minCommittee: 4,
      heartbeatTtl: 16,
      membership: MEMBERSHIP_OPEN,
      blockIntervalMs: 500,
      transfersPerMinute: 0,
      socialPerMinute: 0,
      genesis: ([founder]) => ({ founders: [{ publicKey: founder!.publicKey, name: 'Founder' }] }),
      ...overrides
    }),
    { fastVerify: fast, fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true, cache: new VerificationCache() }
  )
}

/** Returns the longest interval between two final blocks at the server, in virtual milliseconds. */
function longestPause(seed: number, family: string): number {
  // Storage is so slow that a height may already be final when its vote record is written.
  const simulation = createRoom(seed, family, { openMarkMs: 3000, latencyMs: [2, 2500], clockOffsetMs: 20 })
  const start = simulation.now
  const finalisedAt = [start]
  let height = 0
  while (simulation.now < start + 60_000) {
    simulation.runUntil(simulation.now + POLL_INTERVAL_MS)
    const now = simulation.nodes[0]!.core.tree.final.height
    if (now > height) finalisedAt.push(simulation.now)
    height = now
  }
  expect(height).toBeGreaterThan(10)
  return Math.max(...[...finalisedAt, simulation.now].map((time, i, all) => time - (all[i - 1] ?? time)))
}

// Slow validators can look absent, so the authority may start a recovery and ask the others to stop
// voting (abstain, R13). A validator whose store rejects its abstention is not bound by it and must
// vote again. Otherwise the room could stall.
it.each([1, 3, 8, 9, 31, 37])(
  'finality pauses only briefly when visitors on slow machines join together (seed %i)',
  seed => {
    for (const family of ['chaos', 'vision']) expect(longestPause(seed, family), family).toBeLessThan(25_000)
  }
)

// New validators can enter the set before the authority has received their first periodic status
// (presence) messages. The authority must not start a recovery because of that. Validators that
// agree to abstain wait for the authority's response, so all four would stall if the authority then
// went offline.
it.each([4, 13, 26])(
  'the authority does not mistake newly added validators for absent ones and start a recovery (seed %i)',
  seed => {
    for (const family of ['midnight', 'chaos']) {
      const simulation = createRoom(seed, family, { openMarkMs: 300, latencyMs: [2, 400] })
      const visitors = [1, 2, 3, 4]
      for (const visitor of visitors) simulation.crash(visitor, null)
      simulation.runUntil(simulation.now + 8000)
      for (const visitor of visitors) {
        simulation.restart(visitor)
        simulation.runUntil(simulation.now + 40 * (seed % 7))
      }
      const validatorCount = (): number =>
        simulation.nodes[1]!.core.rounds.setAt(simulation.nodes[1]!.core.tree.final.height + 1)?.weights.size ?? 0
      const end = simulation.now + 12_000
      let maxValidators = 0
      while (simulation.now < end) {
        simulation.runUntil(simulation.now + 20)
        maxValidators = Math.max(maxValidators, validatorCount())
        for (const visitor of visitors)
          expect(simulation.nodes[visitor]!.core.rounds.abstention, `${family}, node ${visitor}`).toBeNull()
      }
      expect(maxValidators).toBe(5)
    }
  }
)

it('if the authority goes offline during a recovery, validators report that they are waiting for it and resume when it returns', () => {
  const simulation = createRoom(1, 'midnight', {})
  const [server, ...visitors] = [0, 1, 2, 3, 4]
  const core = (node: number) => simulation.nodes[node]!.core
  const until = (condition: () => boolean): void => {
    const end = simulation.now + 60_000
    while (!condition() && simulation.now < end) simulation.runUntil(simulation.now + 20)
    expect(condition()).toBe(true)
  }
  until(
    () =>
      core(1).rounds.setAt(core(1).tree.final.height + 1)?.weights.size === 5 && simulation.now > SIM_EPOCH_MS + 20_000
  )
  // These two validators leave without announcing it.
  for (const sleeper of [3, 4]) simulation.crash(sleeper, null)
  until(() => [1, 2].every(node => core(node).rounds.abstention !== null))
  simulation.crash(server!, null)
  for (const sleeper of [3, 4]) simulation.restart(sleeper)
  simulation.runUntil(simulation.now + 20_000)
  const { height } = core(1).tree.final
  simulation.runUntil(simulation.now + 10_000)
  expect(core(1).tree.final.height).toBe(height)
  const around = { peerId: '', name: '', role: 'full' as const, peers: [], version: '', storeSound: true }
  const { quorum, reasonCode, reason } = statusView(core(1), around, simulation.now)
  expect(quorum.present).toBeGreaterThanOrEqual(quorum.needed)
  expect([reasonCode, reason]).toEqual(['called', expect.stringContaining('until Founder is back')])
  simulation.restart(server!)
  until(() => visitors.every(node => core(node).tree.final.height > height + 3))
})
