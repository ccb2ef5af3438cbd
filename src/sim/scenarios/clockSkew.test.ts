/** @module-tag slow */
/**
 * Tests that nodes whose clocks are minutes apart still vote on time and propose their share of
 * blocks.
 */
import { expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { SimClock } from '../engine/simClock.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

const MINUTE_MS = 60_000

const PLATFORM = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

it.each([
  ['midnight', -10 * MINUTE_MS],
  ['vision', 10 * MINUTE_MS],
  ['spacetime', -3000],
  ['chaos', 1000]
])('in the %s consensus family, a node whose clock is off by %i ms keeps proposing blocks', (family, error) => {
  const simulation = new Simulation(
    createScenario('fault-free', {
      seed: 5,
      nodes: 5,
      family,
      plots: true,
      clockOffsetMs: 1,
      transfersPerMinute: 0,
      socialPerMinute: 0
    }),
    { ...PLATFORM, cache: new VerificationCache() }
  )
  simulation.nodes[3]!.clock = new SimClock(SIM_EPOCH_MS, error, 0)
  simulation.runUntil(SIM_EPOCH_MS + 20_000)
  const { core } = simulation.nodes[0]!
  const made = () => simulation.nodes.map(({ signer }) => core.agent(signer.publicKey)!.blocksMade)
  const [before, from] = [made(), core.tree.final.height]
  simulation.runUntil(SIM_EPOCH_MS + 200_000)
  const since = made().map((count, node) => count - before[node]!)
  expect(core.tree.final.height - from, 'a block every 2 s').toBeGreaterThan(85)
  // On average, each of the five nodes proposes 18 of the 90 blocks.
  expect(since[3], since.join(' ')).toBeGreaterThan(6)
})

it.each([
  ['midnight', 10 * MINUTE_MS],
  ['chaos', -10 * MINUTE_MS],
  ['spacetime', -10 * MINUTE_MS],
  ['vision', 10 * MINUTE_MS]
])(
  'in the %s consensus family, the chain keeps finalising while most nodes correct a clock error of %i ms',
  (family, error) => {
    const ahead: string[] = []
    const simulation = new Simulation(
      createScenario('fault-free', {
        seed: 5,
        nodes: 5,
        family,
        plots: true,
        clockOffsetMs: 1,
        transfersPerMinute: 0,
        socialPerMinute: 0
      }),
      { ...PLATFORM, cache: new VerificationCache() },
      // Until the clocks are corrected, most of them are wrong. Blocks with future timestamps (R10
      // violations) are therefore expected.
      { violation: ({ message }) => ahead.push(message) }
    )
    const set = (offset: number) => {
      for (const node of simulation.nodes.slice(0, 3)) node.clock = new SimClock(SIM_EPOCH_MS, offset, 0)
    }
    set(error)
    const { core } = simulation.nodes[4]!
    const heights: number[] = []
    for (let second = 20; second <= 200; second += 20) {
      if (second === 80) set(0)
      simulation.runUntil(SIM_EPOCH_MS + second * 1000)
      heights.push(core.tree.final.height)
    }
    const made = heights.map((height, i) => height - (heights[i - 1] ?? 0))
    expect(Math.min(...made), `blocks in 20 s: ${made.join(' ')}`).toBeGreaterThanOrEqual(6)
    expect(ahead.filter(message => !message.startsWith('R10'))).toEqual([])
  }
)

it('a restarted node’s estimate of the network time is not set back by replayed old messages from an offline peer', () => {
  const replayer = { byzantine: 1, liars: ['replay' as const], lateLiarMilli: 0 }
  const simulation = new Simulation(
    createScenario('fault-free', {
      ...replayer,
      seed: 3,
      nodes: 4,
      family: 'midnight',
      socialPerMinute: 0
    }),
    PLATFORM
  )
  const honest = simulation.nodes.filter(node => simulation.isHonest(node))
  const [gone, back] = honest.map(({ index }) => index)
  simulation.runUntil(SIM_EPOCH_MS + 60_000)
  simulation.crash(gone!, null)
  const errors: number[] = []
  for (let second = 70; second < 200; second++) {
    if (second % 30 === 10) simulation.crash(back!, 1000)
    simulation.runUntil(SIM_EPOCH_MS + second * 1000)
    for (const { core, clock, index } of honest)
      if (index !== gone) errors.push(Math.abs(core.roomTime(clock.at(simulation.now)) - simulation.now))
  }
  expect(Math.max(...errors), errors.join(' ')).toBeLessThan(1000)
})
