/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { FIRST_VERSION, RULES_VERSION } from '#core/state/version'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { checkPlan } from '../faults/faultPlan.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { decodeRun, encodeRun } from '../engine/runFile.ts'
import { ADVERSARY_KINDS, createScenario } from '../engine/scenario.ts'
import type { AdversaryKind } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import { attackRun } from './attacks.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
const attack = (behaviour: AdversaryKind, virtualMs: number, change = {}) =>
  attackRun({ behaviour, seed: 1, mode: 0, nodes: 7, byzantine: 2, virtualMs, leaks: false, ...change })

describe('attacks', () => {
  it('the simulated run of each attack can be saved to a file and read back unchanged', () => {
    for (const behaviour of ADVERSARY_KINDS) {
      const run = attack(behaviour, 60_000)
      expect(checkPlan(run.plan, run.scenario.nodes)).toEqual(run.plan)
      expect(decodeRun(encodeRun(run)), behaviour).toEqual(run)
    }
  })

  it.each<AdversaryKind>(['lateShow', 'phantom', 'gate', 'clone'])(
    'the %s attack violates no safety invariant while f < n/3',
    behaviour => {
      const run = attack(behaviour, 60_000)
      const scenario = { ...run.scenario, rowLimit: 0, singleProposal: false, pauseLimitMs: 0, keepsSeats: false }
      const simulation = new Simulation(scenario, platform, {}, run.plan)
      simulation.runUntil(SIM_EPOCH_MS + 60_000)
      expect(simulation.checkers.height).toBeGreaterThan(3)
    }
  )

  it.each([
    [RULES_VERSION, 1, 2],
    [FIRST_VERSION.recovery, 32, 3]
  ])(
    'under rules %i, one Byzantine node of four cannot get honest validators removed by disrupting several consecutive rounds (R14)',
    (rules, firstSeed, rounds) => {
      const checkpoints: string[] = []
      let largestJump = 0
      // The attacker must be ranked first several times in a row, so try seeds until that happens.
      for (let seed = firstSeed; seed < firstSeed + 20 && largestJump <= rounds; seed++) {
        const { scenario, plan } = attack('heldVote', 60_000, { seed, rules, nodes: 4, byzantine: 1 })
        const simulation = new Simulation(
          scenario,
          platform,
          { event: (_, { kind }) => kind === 'anchored' && checkpoints.push(kind) },
          plan
        )
        for (let height = 0; simulation.now < SIM_EPOCH_MS + 60_000;) {
          simulation.runUntil(simulation.now + 100)
          largestJump = Math.max(largestJump, simulation.checkers.height - height)
          height = simulation.checkers.height
        }
      }
      expect(largestJump).toBeGreaterThan(rounds)
      expect(checkpoints).toEqual([])
    }
  )

  it('a censor proposes most blocks, and yet every honest validator stays in the set (R17)', () => {
    const { scenario, plan } = attack('censor', 70_000, { nodes: 4, byzantine: 1 })
    const simulation = new Simulation(scenario, platform, {}, plan)
    simulation.runUntil(SIM_EPOCH_MS + 70_000)
    const { height, state } = simulation.nodes[0]!.core.tree.final
    expect(height).toBeGreaterThan(scenario.heartbeatTtl + 8)
    expect(state!.agent(simulation.nodes[3]!.signer.publicKey)!.blocksMade).toBeGreaterThan(height / 2)
    expect(simulation.checkers.setAt(height + 1)!.weights.size).toBe(4)
  })

  it('votes in order of arrival violate L5 without any Byzantine node, so attacks do not check it there', () => {
    const { scenario, plan } = attack('silent', 60_000, { family: 'midnight', mode: 2, nodes: 8, byzantine: 0 })
    const run = (rowLimit: number) => () =>
      new Simulation({ ...scenario, rowLimit }, platform, {}, plan).runUntil(SIM_EPOCH_MS + 60_000)
    expect(run(1)).toThrow(/^L5/)
    expect(run(scenario.rowLimit)).not.toThrow()
  })

  it('the clone attack runs two nodes with the same key, one on each side of every partition', () => {
    const { scenario, plan } = attack('clone', 300_000, { nodes: 4, byzantine: 1 })
    const { nodes, genesis } = new Simulation(scenario, platform, {}, plan)
    expect(nodes.map(({ signer }) => nodes.findIndex(other => other.signer === signer))).toEqual([0, 1, 2, 3, 3])
    expect(genesis.agents).toHaveLength(4)
    const sides = plan.flatMap(fault => (fault.kind === 'partition' ? [fault.left] : []))
    expect(sides.length).toBeGreaterThan(2)
    for (const left of sides) expect([left.includes(3), left.includes(4)]).toEqual([true, false])
  })

  it('nodes forward a gossip message to a node that the message’s author cannot reach, and send few duplicates', () => {
    const [forwarded, polled] = [true, false].map(forwardsGossip => {
      const simulation = new Simulation(
        createScenario('fault-free', {
          seed: 1,
          nodes: 4,
          virtualMs: 40_000,
          handsOn: forwardsGossip,
          recovery: 'none'
        }),
        platform,
        {},
        []
      )
      // Node 3 is connected only to node 2.
      simulation.network.partition([3], false, [2])
      const { tree } = simulation.nodes[3]!.core
      let behindMs = 0
      while (simulation.now < SIM_EPOCH_MS + 40_000) {
        simulation.runUntil(simulation.now + 100)
        if (tree.final.height < simulation.checkers.height) behindMs += 100
      }
      return { height: tree.final.height, behindMs, duplicates: simulation.rejections.get('duplicate') ?? 0 }
    })
    expect(forwarded.height).toBeGreaterThan(15)
    expect(forwarded.duplicates).toBeLessThan(forwarded.height * 10)
    expect(forwarded.behindMs, 'asking for missed blocks is slower').toBeLessThan(polled.behindMs / 2)
  })
})
