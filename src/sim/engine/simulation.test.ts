/**
 * Tests that a simulated run depends only on its seed, and not on logging or on sharing work
 * between nodes.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import type { LogLine } from './eventLog.ts'
import { FAULT_KINDS, planFaults } from '../faults/faultPlan.ts'
import type { FaultKind } from '../faults/faultPlan.ts'
import { MODEL_VRF } from './modelVrf.ts'
import { SIM_EPOCH_MS, Simulation } from './simulation.ts'
import { faultFreeScenario, finalHeights, faultyScenario } from '../testing/runs.ts'

const fast = createNodeFastVerifier()
const platform = { fastVerify: fast, fastSign: nodeFastSign, vrf: MODEL_VRF }

describe('Simulation', () => {
  it('refuses a parameter that a room with visitors would ignore', () => {
    expect(() => faultFreeScenario({ seed: 1, visitors: true, lookahead: 1 })).toThrow('"lookahead"')
    expect(faultFreeScenario({ seed: 1, visitors: false, lookahead: 1 }).lookahead).toBe(1)
  })

  it('plans a fault of every standard kind, and ends all faults by the time the network heals', () => {
    for (let seed = 1; seed <= 20; seed++) {
      // Filter out the operator's forced restarts, because they are not faults. They are planned
      // whenever the authority is restored from a backup.
      const plan = planFaults(faultyScenario({ seed })).filter(({ ifPaused }) => !ifPaused)
      expect(new Set(plan.map(({ kind }) => kind))).toEqual(
        new Set<FaultKind>(FAULT_KINDS.filter(kind => kind !== 'break' && kind !== 'anchor'))
      )
      for (const fault of plan) if ('until' in fault) expect(fault.until).toBeLessThanOrEqual(150_000)
    }
  })

  it('produces the same history for the same seed and a different one for another seed', () => {
    const run = (seed: number) =>
      new Simulation(faultyScenario({ seed, virtualMs: 60_000, healAtMs: 40_000 }), platform)
    const first = run(42)
    const second = run(42)
    for (const simulation of [first, second]) simulation.runUntil(SIM_EPOCH_MS + 60_000)
    expect(second.result()).toEqual(first.result())
    const other = run(43)
    other.runUntil(SIM_EPOCH_MS + 60_000)
    expect(other.result().logHash).not.toBe(first.result().logHash)
  })

  it('logs inputs, events and faults in time order without changing the run', () => {
    const lines: LogLine[] = []
    const unlogged = new Simulation(faultyScenario({ seed: 4 }), platform)
    const logged = new Simulation(faultyScenario({ seed: 4 }), platform, {
      log: line => lines.push(line)
    })
    for (const simulation of [unlogged, logged]) simulation.runUntil(SIM_EPOCH_MS + 30_000)
    expect(logged.result()).toEqual(unlogged.result())
    expect(lines.map(({ t }) => t)).toEqual(lines.map(({ t }) => t).sort((a, b) => a - b))
    for (const kind of [
      'gossip',
      'request',
      'reply',
      'stored',
      'links',
      'submit',
      'tick',
      'begin',
      'end',
      'proposed',
      'notarised',
      'final'
    ])
      expect(
        lines.some(line => line.k === kind),
        kind
      ).toBe(true)
    const final = lines.find(line => line.k === 'final')!
    expect(logged.checkers.hashAt(final.h as number)?.startsWith(final.hash as string)).toBe(true)
  })

  it('verifies each distinct signature only once, and sharing decoded messages between nodes does not change the run', () => {
    const verified: string[] = []
    const counting = {
      verify: (check: Parameters<typeof fast.verify>[0]) => {
        verified.push(toHex(check.publicKey) + toHex(check.signature) + toHex(check.message))
        return fast.verify(check)
      }
    }
    const shared = new Simulation(faultyScenario({ seed: 8, nodes: 7, byzantine: 2 }), {
      ...platform,
      fastVerify: counting
    })
    shared.runUntil(SIM_EPOCH_MS + 40_000)
    expect(new Set(verified).size).toBe(verified.length)
    expect(shared.work.signaturesVerified).toBe(verified.length)
    expect(shared.work.deliveries).toBeGreaterThan(3 * shared.work.distinctMessages)
    const unshared = new Simulation(faultyScenario({ seed: 8, nodes: 7, byzantine: 2 }), {
      ...platform,
      shareMessages: false
    })
    unshared.runUntil(SIM_EPOCH_MS + 40_000)
    // The result is the same whether nodes share decoded messages or decode their own copies.
    expect(unshared.result()).toEqual(shared.result())
  })

  it('shares one verification cache among fifty nodes', () => {
    const simulation = new Simulation(
      faultFreeScenario({ seed: 1, nodes: 50, byzantine: 0, transfersPerMinute: 0, socialPerMinute: 0 }),
      platform
    )
    simulation.runUntil(SIM_EPOCH_MS + 12_000)
    expect(Math.min(...finalHeights(simulation))).toBeGreaterThanOrEqual(4)
    const { deliveries, distinctMessages, signaturesVerified } = simulation.work
    expect(deliveries).toBeGreaterThan(25 * distinctMessages)
    expect(signaturesVerified).toBeLessThan(3 * distinctMessages)
    simulation.checkEndOfRun()
  })

  it('delivers nothing to a frozen tab until the tab resumes', () => {
    const lines: LogLine[] = []
    const simulation = new Simulation(faultFreeScenario({ seed: 2 }), platform, { log: line => lines.push(line) }, [
      { kind: 'freeze', node: 1, at: 20_000, until: 30_000 },
      { kind: 'crash', node: 2, writes: 'kept', at: 22_000, until: 24_000 }
    ])
    simulation.runUntil(SIM_EPOCH_MS + 31_000)
    const during = lines.filter(({ t, n }) => n === 1 && t > 20_000 && t < 30_000)
    expect(during).toEqual([])
    expect(lines.some(({ t, n, k }) => n === 1 && t >= 30_000 && k === 'links')).toBe(true)
  })
})
