/** @module-tag slow */
/** Measures the time to finality in virtual time, so the results do not depend on the machine. */
import { describe, expect, it } from 'vitest'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { NO_AUTHORITY, createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

const LINK_MS = 50
/**
 * The shortest possible time to finality, which is three message delays: one each for the
 * announcement, the notarisation votes and the commit votes.
 */
const MIN_FINALITY_MS = 3 * LINK_MS
const SLOT_MS = 1200
const INTERVAL_MS = 2000
const NODES = 5
const DEAD_NODE = 2

interface FinalitySample {
  rank: number
  /**
   * The time until the block was final, measured from when voting could start for the top-ranked
   * proposer. `sinceTurn` is measured from when voting could start for this block, or from the
   * block's proposal if that was later.
   */
  sinceDue: number
  sinceTurn: number
  /**
   * The number of ranks that this block lost to the offline node: the block's rank minus that
   * node's rank. It is 0 if the offline node did not rank better.
   */
  lostRanks: number
}

interface Conditions {
  dead?: boolean
  virtualMs?: number
  overrides?: Partial<Scenario>
  proposed?: () => void
}

/** Returns one sample for each height and each node that finalised it. */
function measureFinality(
  family: string,
  mode: number,
  { dead = false, virtualMs = 200_000, overrides = {}, proposed }: Conditions = {}
): FinalitySample[] {
  const all: FinalitySample[] = []
  const proposedAt = new Map<string, number>()
  const simulation: Simulation = new Simulation(
    createScenario('fault-free', {
      // Run without an authority when a node is offline. An authority would soon remove that node
      // from the validator set by restarting the chain.
      ...(dead ? NO_AUTHORITY : {}),
      family,
      mode,
      seed: 5,
      nodes: NODES,
      byzantine: 0,
      latencyMs: [LINK_MS, LINK_MS],
      diskMs: [0, 0],
      blockIntervalMs: INTERVAL_MS,
      slotMs: SLOT_MS,
      virtualMs,
      plots: family === 'spacetime',
      ...overrides
    }),
    { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true },
    {
      event(node, event, now) {
        if (event.kind === 'proposed') {
          proposedAt.set(event.hash, now)
          proposed?.()
        }
        if (event.kind !== 'final') return
        const { tree } = simulation.nodes[node]!.core
        const { header, parent: before } = tree.get(event.hash)!
        const parent = tree.get(before)!.state!
        const rules = tree.rules.familyOf(parent)
        const start = parent.timestamp + INTERVAL_MS
        const clock = { start, dueAt: start, slotMs: SLOT_MS }
        // When validators vote in order of arrival, the rank does not delay the vote.
        const turn = rules.voting === 'arrival' ? start : rules.voteTime(parent, header, clock)
        const missed = dead ? rules.turnOf(parent, simulation.nodes[DEAD_NODE]!.signer.publicKey, clock) : null
        all.push({
          rank: event.rank,
          sinceDue: now - start,
          sinceTurn: now - Math.max(turn, proposedAt.get(event.hash)!),
          lostRanks: Math.max(0, event.rank - (missed?.rank ?? Infinity))
        })
      }
    }
  )
  simulation.runUntil(SIM_EPOCH_MS + 20_000)
  if (dead) simulation.crash(DEAD_NODE, null)
  all.length = 0
  simulation.runUntil(SIM_EPOCH_MS + virtualMs)
  return all
}

/**
 * The maximum random delay that each consensus family adds to its timing, in ms. Only the vision
 * family has one.
 */
const FAMILY_JITTER_MS: Readonly<Record<string, number>> = { vision: 399 }

describe('time to finality with 50 ms links', () => {
  const rules = [
    ['chaos', 0],
    ['midnight', 0],
    ['midnight', 1],
    ['midnight', 3],
    ['spacetime', 0],
    ['vision', 0],
    ['vision', 1]
  ] as const
  it.each(rules)(
    'the %s consensus family (variant %i) finalises a block within three message delays of the start of voting, plus one slot if the top-ranked proposer is offline',
    (family, mode) => {
      const limitMs = 1.2 * MIN_FINALITY_MS
      const faultFree = measureFinality(family, mode)
      expect(faultFree.length).toBeGreaterThan(50 * NODES)
      expect(Math.max(...faultFree.map(({ sinceTurn }) => sinceTurn))).toBeLessThanOrEqual(limitMs)
      // The vision family ranks the offline node only until it notices that the node is absent.
      // With some seeds, the node therefore never ranks first.
      let second: FinalitySample[] = []
      for (let seed = 5; second.length === 0 && seed < 9; seed++)
        second = measureFinality(family, mode, { dead: true, overrides: { seed } }).filter(({ rank }) => rank === 1)
      expect(second.length).toBeGreaterThan(0)
      expect(Math.max(...second.map(({ sinceDue }) => sinceDue))).toBeLessThanOrEqual(
        SLOT_MS + (FAMILY_JITTER_MS[family] ?? 0) + limitMs
      )
    }
  )

  it('in the proof-of-space (spacetime) family, an offline proposer rarely delays a block by more than one slot', () => {
    // Run about 400 heights. In a smaller sample, random variation sometimes exceeds the 1 % bound.
    const all = measureFinality('spacetime', 0, { dead: true, virtualMs: 900_000 })
    const share = (lost: number) => all.filter(({ lostRanks }) => lostRanks === lost).length / all.length
    expect(share(0)).toBeGreaterThan(0.9)
    expect(share(0) + share(1)).toBeGreaterThan(0.99)
  })

  it('in the proof-of-space (spacetime) family, nodes agree on a block despite uneven latency and clocks, and do not propose after seeing a better proof', () => {
    let blocks = 0
    const overrides = { latencyMs: [10, 150], clockOffsetMs: 100 } as const
    const all = measureFinality('spacetime', 0, { virtualMs: 500_000, overrides, proposed: () => blocks++ })
    // Allow for two messages over the slowest link, plus the largest difference between clocks.
    const late = all.filter(({ sinceTurn }) => sinceTurn > 2 * 150 + 2 * 100)
    expect(late.length / all.length).toBeLessThan(0.01)
    expect(blocks / (all.length / NODES)).toBeLessThan(1.5)
  })
})
