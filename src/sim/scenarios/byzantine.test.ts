/** @module-tag slow */
/**
 * Tests that every invariant holds under each standard Byzantine behaviour while fewer than a third
 * of the nodes are Byzantine.
 */
import { describe, expect, it } from 'vitest'
import { MEMBERSHIP_OPEN } from '#core/consensus/validatorSet'
import { AGENT_ACTIVE, AGENT_PENALISED } from '#core/schema'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { STANDARD } from '../engine/scenario.ts'
import type { Mutant } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import { violatedInvariant, faultFreeScenario, finalHeights } from '../testing/runs.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

describe('Byzantine nodes', () => {
  it.each([5, 6])(
    'break neither safety (S1–S10) nor liveness (L1–L3) when one node of four is Byzantine and every kind of fault is injected (seed %i)',
    seed => {
      expect(violatedInvariant(platform, { seed })).toBeNull()
    }
  )

  it('cause only a short stall when a quorum needs all three honest nodes and those nodes delay their votes (R8)', () => {
    expect(
      violatedInvariant(platform, { family: 'spacetime', seed: 21013, virtualMs: 600_000, healAtMs: 420_000 })
    ).toBeNull()
  })

  it.each(STANDARD.liars)('violate no invariant when they use the "%s" attack and f < n/3', kind => {
    expect(violatedInvariant(platform, { seed: 21, liars: [kind], virtualMs: 150_000, healAtMs: 60_000 })).toBeNull()
  })

  it('behave honestly until their attack is scheduled to start, and are penalised once they equivocate', () => {
    const simulation = new Simulation(faultFreeScenario({ seed: 21 }), platform, {}, [
      { kind: 'liar', node: 3, lie: 'equivocate', at: 60_000 }
    ])
    const adversaryStatus = () => simulation.nodes[0]!.core.agent(simulation.nodes[3]!.signer.publicKey)?.status
    simulation.runUntil(SIM_EPOCH_MS + 60_000)
    expect(finalHeights(simulation)[0]).toBeGreaterThan(20)
    expect(adversaryStatus()).toBe(AGENT_ACTIVE)
    simulation.runUntil(SIM_EPOCH_MS + 120_000)
    expect(adversaryStatus()).toBe(AGENT_PENALISED)
  })

  it('cannot stall a room by flooding it, even with tiny mempool and orphan limits (S10)', () => {
    const limits = { mempool: { transactions: 6, perSender: 3 }, orphans: { blocks: 2, parentsPerProposer: 2 } }
    const mutant: Mutant = { name: 'little-room', breaks: 'nothing', finds: [], limits }
    const simulation = new Simulation(
      faultFreeScenario({
        seed: 3,
        byzantine: 1,
        liars: ['flood'],
        mutant,
        transfersPerMinute: 60,
        virtualMs: 100_000
      }),
      platform
    )
    simulation.runUntil(SIM_EPOCH_MS + 60_000)
    for (const { core } of simulation.nodes) {
      expect(core.orphanCount).toBeLessThanOrEqual(2)
      expect(core.mempool.size).toBeLessThanOrEqual(6)
      expect(core.mempool.maxSenderCount).toBeLessThanOrEqual(3)
    }
    expect(Math.min(...finalHeights(simulation))).toBeGreaterThan(20)
  })

  it('cannot register sybils in an invitation-only room, and cannot stall an open, anchored room with them', () => {
    const agents = (simulation: Simulation) => simulation.nodes[0]!.core.tree.final.state!.agents().length
    const invited = new Simulation(faultFreeScenario({ seed: 3, byzantine: 1, liars: ['sybil'] }), platform)
    const open = new Simulation(
      faultFreeScenario({
        seed: 3,
        byzantine: 1,
        liars: ['sybil'],
        membership: MEMBERSHIP_OPEN,
        recovery: 'anchored',
        virtualMs: 200_000
      }),
      platform
    )
    invited.runUntil(SIM_EPOCH_MS + 100_000)
    expect(agents(invited)).toBe(4)
    expect(finalHeights(invited)[0]).toBeGreaterThan(30)
    expect(open.run().minFinalHeight).toBeGreaterThan(50)
    expect(agents(open)).toBeGreaterThan(6)
  })
})
