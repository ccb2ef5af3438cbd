/** @module-tag slow */
/** Fewer than a third may lie, in every way that the simulator knows, and nothing is lost. */
import { describe, expect, it } from 'vitest'
import { MEMBERSHIP_OPEN } from '../core/consensus/validatorSet'
import { AGENT_ACTIVE, AGENT_PENALISED } from '../core/schema'
import { createNodeFast, nodeFastSign } from '../platform/crypto/nodeFast'
import { MODEL_VRF } from './modelVrf'
import { STANDARD } from './scenario'
import type { Mutant } from './scenario'
import { SIM_EPOCH_MS, Simulation } from './simulation'
import { broken, calm, finals } from './testing/runs'

const platform = { fastVerify: createNodeFast(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

describe('liars', () => {
  it.each([1, 2, 3, 4, 5, 6])('S1–S10, L1–L3 hold with one liar of four under every fault, seed %i', seed => {
    expect(broken(platform, { seed })).toBeNull()
  })

  it('R8: where the votes of all three are needed, their tastes cost heights, not minutes (one of 5,750 seeds, when they faded by a slot a round)', () => {
    expect(broken(platform, { family: 'spacetime', seed: 21013, virtualMs: 600_000, healAtMs: 420_000 })).toBeNull()
  })

  it.each(STANDARD.liars)('f < n/3: a liar of the kind %s does no harm', kind => {
    expect(broken(platform, { seed: 21, liars: [kind], virtualMs: 150_000, healAtMs: 60_000 })).toBeNull()
  })

  it('a liar is honest until its time comes: who equivocates at height 20 still has a vote there, and loses it then', () => {
    const simulation = new Simulation(calm({ seed: 21 }), platform, {}, [{ kind: 'liar', node: 3, lie: 'equivocate', at: 60_000 }])
    const liar = () => simulation.nodes[0]!.core.agent(simulation.nodes[3]!.signer.publicKey)?.status
    simulation.runUntil(SIM_EPOCH_MS + 60_000)
    expect(finals(simulation)[0]).toBeGreaterThan(20)
    expect(liar()).toBe(AGENT_ACTIVE)
    simulation.runUntil(SIM_EPOCH_MS + 120_000)
    expect(liar()).toBe(AGENT_PENALISED)
  })

  it('S10: with room for a handful, what is new makes room for itself, and nothing stops', () => {
    const limits = { mempool: { transactions: 6, perSender: 3 }, orphans: { blocks: 2, parentsPerProposer: 2 } }
    const mutant: Mutant = { name: 'little-room', breaks: 'nothing', finds: [], limits }
    const simulation = new Simulation(calm({ seed: 3, byzantine: 1, liars: ['flood'], mutant, transfersPerMinute: 60, virtualMs: 100_000 }), platform)
    simulation.runUntil(SIM_EPOCH_MS + 60_000)
    for (const { core } of simulation.nodes) {
      expect(core.orphanCount).toBeLessThanOrEqual(2)
      expect(core.mempool.size).toBeLessThanOrEqual(6)
      expect(core.mempool.largestShare).toBeLessThanOrEqual(3)
    }
    expect(Math.min(...finals(simulation))).toBeGreaterThan(20)
  })

  it('V143, F-03: a sybil gets nowhere where members are invited, and where anybody may register the authority goes on without its keys', () => {
    const agents = (simulation: Simulation) => simulation.nodes[0]!.core.tree.final.state!.agents().length
    const invited = new Simulation(calm({ seed: 3, byzantine: 1, liars: ['sybil'] }), platform)
    const open = new Simulation(calm({ seed: 3, byzantine: 1, liars: ['sybil'], membership: MEMBERSHIP_OPEN, virtualMs: 200_000 }), platform)
    invited.runUntil(SIM_EPOCH_MS + 100_000)
    expect(agents(invited)).toBe(4)
    expect(finals(invited)[0]).toBeGreaterThan(30)
    expect(open.run().minFinalHeight).toBeGreaterThan(50)
    expect(agents(open)).toBeGreaterThan(6)
  })
})
