/** @module-tag slow */
/**
 * Tests rooms that weight votes by disk space, including nodes that claim more disk space than they
 * use.
 */
import { expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { MEMBERSHIP_SPACE } from '#core/consensus/validatorSet'
import { FIRST_VERSION } from '#core/state/version'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { attackRun } from '../adversaries/attacks.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import type { Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import { violatedInvariant, faultFreeScenario } from '../testing/runs.ts'
import { Violation } from '../checkers/violation.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

/**
 * Runs a room of four nodes, one of which claims disk space without storing anything.
 * @returns the violated invariant, or null
 */
function runClaimantAttack(rules: number | undefined, family: string): string | null {
  const { scenario, plan } = attackRun({
    behaviour: 'claimant',
    seed: 1,
    mode: 0,
    nodes: 4,
    byzantine: 1,
    virtualMs: 180_000,
    leaks: false,
    rules,
    family
  })
  try {
    new Simulation(scenario, platform, {}, plan).run()
    return null
  } catch (error) {
    if (error instanceof Violation) return error.invariant
    throw error
  }
}

it('a node that lies about its disk space stalls the room if votes are weighted by claimed disk space, but not if they are weighted by proved disk space (seed 1)', () => {
  expect([runClaimantAttack(FIRST_VERSION.pagedPlots, 'midnight'), runClaimantAttack(undefined, 'midnight')]).toEqual([
    'L5',
    null
  ])
})

it('vote weights are proportional to the disk space that each node uses (1 : 1 : 1 : 4)', () => {
  const scenario: Scenario = {
    ...faultFreeScenario({
      seed: 4,
      membership: MEMBERSHIP_SPACE,
      plots: true,
      byzantine: 1,
      liarLeaves: 1024,
      liars: ['gate']
    }),
    crashMilli: 20
  }
  const simulation = new Simulation(scenario, platform, {})
  simulation.runUntil(SIM_EPOCH_MS + 400_000)
  const { core } = simulation.nodes[0]!
  const set = core.rounds.setAt(core.rounds.round)!
  const parts = simulation.nodes.map(({ signer }) => (7 * (set.weights.get(toHex(signer.publicKey)) ?? 0)) / set.total)
  parts.forEach((part, i) => expect(part / (i === 3 ? 4 : 1), parts.join()).toBeCloseTo(1, 0))
})

it('a room that weights votes by disk space tolerates every kind of fault and one Byzantine node of four (seed 1)', () => {
  expect(
    violatedInvariant(platform, {
      seed: 1,
      membership: MEMBERSHIP_SPACE,
      plots: true,
      virtualMs: 400_000,
      healAtMs: 300_000
    })
  ).toBeNull()
})
