/** @module-tag slow */
/**
 * Tests that a room with a server and voting visitors stays live for the next visitor after the
 * others leave (R13, R14).
 */
import { describe, expect, it } from 'vitest'
import { MEMBERSHIP_OPEN } from '#core/consensus/validatorSet'
import { VerificationCache } from '#core/crypto/verificationCache'
import { HIGHEST_UPGRADE, STATE_VERSION } from '#core/state/version'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import { Simulation } from '../engine/simulation.ts'

const fast = createNodeFastVerifier()

/**
 * Creates a room with one founder and visitors who register themselves. One extra visitor stays
 * offline, to join after the others have left.
 */
function openRoom(seed: number, visitors: number) {
  const simulation = new Simulation(
    createScenario('fault-free', {
      seed,
      nodes: visitors + 2,
      minCommittee: 4,
      heartbeatTtl: 16,
      membership: MEMBERSHIP_OPEN,
      transfersPerMinute: 0,
      socialPerMinute: 0,
      genesis: ([founder]) => ({ founders: [{ publicKey: founder!.publicKey, name: 'Founder' }] })
    }),
    { fastVerify: fast, fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true, cache: new VerificationCache() }
  )
  simulation.crash(visitors + 1, null, 'lost')
  const { nodes } = simulation
  const final = () => nodes[0]!.core.tree.final.height
  const voters = () => nodes[0]!.core.rounds.setAt(final() + 1)?.weights.size
  const pass = (ms: number) => simulation.runUntil(simulation.now + ms)
  /**
   * Runs until the server has finalised `blocks` more blocks.
   * @returns the elapsed virtual milliseconds
   */
  const untilFinal = (blocks: number, timeoutMs = 200_000) => {
    const [from, since] = [final(), simulation.now]
    while (final() < from + blocks && simulation.now < since + timeoutMs) pass(100)
    return simulation.now - since
  }
  return { simulation, final, voters, pass, untilFinal }
}

const DEPARTURES = {
  'say goodbye': (simulation: Simulation, node: number) => {
    simulation.submit(node, { kind: 'leave' })
    simulation.runUntil(simulation.now + 50)
    simulation.crash(node, null)
  },
  vanish: (simulation: Simulation, node: number) => simulation.crash(node, null)
}

describe.each(Object.entries(DEPARTURES))('visitors who %s', (way, leave) => {
  it.each([1, 2, 3])('do not stall the room when they leave one by one (seed %i)', seed => {
    const { simulation, voters, pass, untilFinal } = openRoom(seed, 4)
    pass(60_000)
    expect(voters()).toBe(5)
    const pauses: number[] = []
    for (const node of [1, 2, 3, 4]) {
      leave(simulation, node)
      pauses.push(untilFinal(2))
      pass(4000)
    }
    expect(Math.max(...pauses), pauses.join(' ')).toBeLessThan(way === 'vanish' ? 20_000 : 8000)
    simulation.restart(5)
    expect(untilFinal(2)).toBeLessThan(8000)
  })

  it(
    way === 'vanish'
      ? 'pause the room until the operator forces a restart when they all leave together'
      : 'do not stall the room when they all leave together',
    () => {
      const { simulation, final, pass, untilFinal } = openRoom(4, 4)
      pass(60_000)
      for (const node of [1, 2, 3, 4]) leave(simulation, node)
      pass(5000)
      simulation.restart(5)
      if (way === 'vanish') {
        const pausedAt = final()
        pass(150_000)
        expect(final()).toBe(pausedAt)
        simulation.submit(0, { kind: 'reanchor' })
      }
      expect(untilFinal(3)).toBeLessThan(10_000)
    }
  )
})

it.each([1, 2, 3, 4, 5, 6])(
  'finality resumes promptly when the server restarts in the middle of asking validators to abstain for a recovery (seed %i)',
  seed => {
    const { simulation, pass, untilFinal } = openRoom(seed, 4)
    pass(60_000)
    for (const node of [3, 4]) simulation.crash(node, null)
    // Restart the server (the authority) three times. At least one restart comes after the
    // remaining validators have committed to stop voting for the recovery (their abstentions).
    for (let again = 0; again < 3; again++) {
      pass(2500 + 700 * seed)
      simulation.crash(0, null)
      pass(500)
      simulation.restart(0)
    }
    expect(untilFinal(2)).toBeLessThan(30_000)
  }
)

it('a permanently offline server is removed from the validator set, after which three of the four visitors are a quorum', () => {
  const { simulation, pass } = openRoom(5, 4)
  const { tree, rounds } = simulation.nodes[1]!.core
  const voters = () => rounds.setAt(tree.final.height + 1)?.weights.size
  pass(60_000)
  expect(voters()).toBe(5)
  simulation.crash(0, null)
  pass(60_000)
  expect(voters()).toBe(4)
  simulation.crash(4, null)
  const { height } = tree.final
  pass(20_000)
  expect(tree.final.height).toBeGreaterThan(height + 3)
})

it('a server started with --anchor-after restarts an abandoned chain when the next visitor arrives, and upgrades the chain from rules version 3', () => {
  const simulation = new Simulation(
    createScenario('fault-free', {
      seed: 7,
      rules: STATE_VERSION,
      anchorAfterMs: 30_000,
      renewsRules: true,
      nodes: 5,
      minCommittee: 4,
      heartbeatTtl: 16,
      transfersPerMinute: 0,
      socialPerMinute: 0
    }),
    { fastVerify: fast, fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true, cache: new VerificationCache() }
  )
  const { core } = simulation.nodes[0]!
  const pass = (ms: number) => simulation.runUntil(simulation.now + ms)
  pass(20_000)
  for (const node of [1, 2, 3, 4]) simulation.crash(node, null)
  pass(60_000)
  const stalledAt = core.tree.final.height
  expect(core.tree.final.state!.rulesVersion).toBe(STATE_VERSION)
  simulation.restart(4)
  pass(50_000)
  expect(core.tree.final.height).toBeGreaterThan(stalledAt + 5)
  expect(core.tree.final.state!.rulesVersion).toBe(HIGHEST_UPGRADE)
  // Allow time for the visitor to become a validator again. Epochs under the older rules are
  // longer, and those already decided must pass first.
  pass(60_000)
  expect(simulation.nodes[4]!.core.tree.final.height).toBeGreaterThan(core.tree.final.height - 3)
})
