/** @module-tag slow */
/**
 * Regression seeds for `npm run sim -- --breaks` and `--leaks`. Groups of nodes go offline and
 * return together, and meanwhile the room recovers through a forced checkpoint or an inactivity
 * leak. Each case is named after the bug that its seed once exposed.
 */
import { describe, expect, it } from 'vitest'
import { familyModule } from '#core/families/registry'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { BREAKS, LEAKS, createScenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
const at = (seconds: number): number => SIM_EPOCH_MS + seconds * 1000

function createRoom(
  seed: number,
  nodes: number,
  kind: typeof BREAKS | typeof LEAKS,
  family = 'midnight',
  mode = ''
): Simulation {
  const modeIndex = mode === '' ? 0 : familyModule(family)!.modes.indexOf(mode)
  const scenario = createScenario('standard', {
    ...kind,
    seed,
    nodes,
    family,
    mode: modeIndex,
    virtualMs: 600_000,
    healAtMs: 420_000
  })
  return new Simulation(scenario, platform)
}

describe('groups of nodes that go offline and return', () => {
  const checkpointCases = [
    [
      'S1: a validator that is a quorum by itself restarts and finalises before it contacts any peer',
      100,
      3,
      'midnight',
      ''
    ],
    ['S1: a validator finalises alone after a restart, in a room of four with one expired member', 107, 4, 'chaos', ''],
    [
      'S3: a node that stops between a checkpoint and the block that carries it counts votes against the old set',
      108,
      4,
      'midnight',
      'firstToQuorum'
    ]
  ] as const
  it.each(checkpointCases)(
    'a room that recovers from stalls through the authority’s checkpoints does not reproduce the past bug "%s"',
    (_, seed, nodes, family, mode) => {
      expect(createRoom(seed, nodes, BREAKS, family, mode).run().minFinalHeight).toBeGreaterThan(100)
    }
  )

  const leakCases = [
    [
      'L1: a certificate from before the leak arrives late, and two of five nodes wait for a set that no state names',
      100
    ],
    [
      'S1: two certificates are further apart than one reply can span, so a returning node cannot sync and leaks alone',
      101
    ],
    ['L2: heartbeats for an abandoned branch block all later transactions of their sender', 104]
  ] as const
  it.each(leakCases)(
    'a room that recovers from stalls through an inactivity leak does not reproduce the past bug "%s"',
    (_, seed) => {
      expect(createRoom(seed, 5, LEAKS).run().minFinalHeight).toBeGreaterThan(50)
    }
  )

  it('a restarted node already uses the validator set named by a recovery checkpoint when it casts its first vote (R9)', () => {
    const simulation = new Simulation(
      createScenario('standard', {
        ...BREAKS,
        recovery: 'none',
        minCommittee: 1,
        breakMilli: 0,
        seed: 4,
        nodes: 5,
        virtualMs: 600_000
      }),
      platform
    )
    simulation.runUntil(at(30))
    for (const gone of [2, 3, 4]) simulation.crash(gone, null)
    simulation.runUntil(at(60))
    const { core } = simulation.nodes[0]!
    expect(
      core.presence(core.now).present,
      'an offline validator counts as missing even while peers relay its old votes'
    ).toBe(2)
    simulation.submit(0, { kind: 'reanchor' })
    simulation.runUntil(at(60) + 400)
    const survivor = simulation.nodes[1]!.core
    const carried = survivor.tree.final.state!.currentSet.weights.size
    const next = survivor.rounds.round
    expect(
      [survivor.rounds.setAt(next)!.weights.size, carried],
      'precondition: the state does not contain the new set yet'
    ).toEqual([2, 5])
    simulation.crash(1, null, 'kept')
    simulation.restart(1)
    expect(simulation.nodes[1]!.core.rounds.setAt(next)!.weights.size).toBe(2)
  })
})
