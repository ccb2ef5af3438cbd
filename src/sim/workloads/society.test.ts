/** @module-tag slow */
/**
 * A short run of a room with mixed personalities. For the long run, use `npm run sim -- --society`.
 */
import { beforeAll, describe, expect, it } from 'vitest'
import { cachedHex } from '#core/encoding/bytes'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'
import { runSociety, findSocietyProblems, societyScenario } from './societyRun.ts'
import type { SocietyReport } from './societyRun.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, trustOwn: true, vrf: MODEL_VRF }
const AGENTS = 30
const HEIGHTS = 16

describe('thirty agents with mixed personalities', () => {
  let report: SocietyReport
  beforeAll(() => {
    report = runSociety({ seed: 7, agents: AGENTS, heights: HEIGHTS }, platform)
  })

  it('keep the chain making progress although they delay votes for disliked blocks by up to seven slots (R8)', () => {
    expect(findSocietyProblems(report, HEIGHTS)).toEqual([])
    expect(report.opinions.reject, 'some blocks are disapproved of').toBeGreaterThan(0)
    expect(report.slots.slice(1).some(count => count > 0)).toBe(true)
  })

  it('create memes, reactions and alliances, and cause notable incidents that the chain records', () => {
    expect(report.memes).toBeGreaterThan(0)
    expect(report.reactions).toBeGreaterThan(0)
    expect(report.alliances['active'] ?? 0).toBeGreaterThan(0)
    expect(report.drama['alliance-formed'] ?? 0).toBeGreaterThan(0)
    const [min, max] = report.influence
    expect(max, 'agents differ in influence').toBeGreaterThan(min)
  })

  it('keep the same vote weights as in a room without social activity, regardless of their social influence', () => {
    const weightsIn = (society: boolean) => {
      const simulation = new Simulation(societyScenario({ seed: 7, agents: 9, heights: 8, society }), platform)
      simulation.runUntil(SIM_EPOCH_MS + 30_000)
      const { core } = simulation.nodes[0]!
      const { height, state } = core.tree.final
      expect(height).toBeGreaterThanOrEqual(8)
      return {
        weights: [...core.rounds.setAt(8)!.weights].sort(),
        keys: state!.agents().map(({ publicKey }) => cachedHex(publicKey))
      }
    }
    const [social, plain] = [weightsIn(true), weightsIn(false)]
    expect(social.keys).toEqual(plain.keys)
    expect(social.weights).toEqual(plain.weights)
    expect(report.sets).toBeGreaterThanOrEqual(HEIGHTS)
  })

  it('reach the same state for the same seed and a different state for another seed', () => {
    const outcome = (seed: number) => {
      const { stateRoot, logHash, drama } = runSociety({ seed, agents: 9, heights: 10 }, platform)
      return { stateRoot, logHash, drama }
    }
    const first = outcome(3)
    expect(outcome(3)).toEqual(first)
    expect(outcome(4).stateRoot).not.toBe(first.stateRoot)
  })
})

describe('findSocietyProblems', () => {
  it.each([
    ['too few heights', { heights: 9 }],
    ['a notarisation that takes too long', { worstStepMs: 20_001 }],
    ['an invalid block', { refused: 1 }],
    ['unequal vote weights', { unequalSets: 1 }]
  ])('reports a problem for a run with %s', (_, change) => {
    const healthy = {
      heights: 10,
      worstStepMs: 20_000,
      allowedStepMs: 20_000,
      refused: 0,
      unequalSets: 0
    } as SocietyReport
    expect(findSocietyProblems(healthy, 10)).toEqual([])
    expect(findSocietyProblems({ ...healthy, ...change }, 10)).toHaveLength(1)
  })
})
