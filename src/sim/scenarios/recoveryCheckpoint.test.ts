/** @module-tag slow */
/**
 * Tests how the authority recovers a room that has permanently lost more than a third of its
 * validators (see "Recovery" in docs/internals/protocol.md).
 */
import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
const NODES = 5

function createRoom(seed: number): Simulation {
  const scenario = createScenario('fault-free', {
    // The tests sign each checkpoint themselves.
    recovery: 'none',
    epochLength: 4,
    lookahead: 3,
    seed,
    nodes: NODES,
    virtualMs: 600_000,
    heartbeatTtl: 12
  })
  return new Simulation(scenario, platform)
}
const at = (seconds: number): number => SIM_EPOCH_MS + seconds * 1000
const finalHeights = (simulation: Simulation): number[] => simulation.nodes.map(({ core }) => core.tree.final.height)

/** Runs until the authority is storing the checkpoint that it was asked for. */
function untilSigned(simulation: Simulation): void {
  const { rounds } = simulation.nodes[0]!.core
  for (const end = simulation.now + 20_000; !rounds.isSuspended && simulation.now < end;)
    simulation.runUntil(simulation.now + 1)
  expect(rounds.isSuspended).toBe(true)
}

describe('recovery checkpoint', () => {
  it('lets the two remaining validators of five resume, and finalises the blocks that they built without a quorum', () => {
    const simulation = createRoom(3)
    simulation.runUntil(at(40))
    for (const gone of [2, 3, 4]) simulation.crash(gone, null)
    simulation.runUntil(at(45))
    const [stalledHeight] = finalHeights(simulation)
    simulation.runUntil(at(120))
    expect(finalHeights(simulation)[0], 'nothing is finalised without a quorum').toBe(stalledHeight)
    const tentative = simulation.nodes[0]!.core.head()
    expect(tentative.height).toBeGreaterThan(stalledHeight! + 5)
    expect(simulation.nodes[0]!.core.stalled).toBe(true)

    simulation.submit(0, { kind: 'reanchor' })
    simulation.runUntil(at(122))
    expect(finalHeights(simulation)[0], 'the tentative chain is finalised').toBeGreaterThanOrEqual(tentative.height)
    expect(simulation.checkers.hashAt(tentative.height)).toBe(tentative.hash)
    simulation.runUntil(at(160))
    const after = finalHeights(simulation)
    expect(after[0]).toBeGreaterThan(tentative.height + 10)
    expect(after[0]! - after[1]!).toBeLessThanOrEqual(1)
    expect(simulation.nodes[1]!.core.stalled).toBe(false)
  })

  it('resumes if the restart is forced just as a round starts', () => {
    const simulation = createRoom(1)
    simulation.runUntil(at(30))
    for (const gone of [2, 3, 4]) simulation.crash(gone, null)
    simulation.runUntil(at(48))
    simulation.submit(0, { kind: 'reanchor' })
    simulation.runUntil(at(50))
    const [checkpointHeight] = finalHeights(simulation)
    simulation.runUntil(at(70))
    expect(finalHeights(simulation)[0]).toBeGreaterThan(checkpointHeight!)
  })

  it('lets returning validators follow the recovered chain and vote again, without changing a final block (S1, S2)', () => {
    const simulation = createRoom(4)
    simulation.runUntil(at(40))
    for (const gone of [2, 3, 4]) simulation.crash(gone, null)
    simulation.runUntil(at(100))
    simulation.submit(0, { kind: 'reanchor' })
    simulation.runUntil(at(130))
    const checkpointHeight = finalHeights(simulation)[0]!
    for (const back of [2, 3, 4]) simulation.restart(back)
    simulation.runUntil(at(230))
    const now = finalHeights(simulation)
    expect(Math.min(...now)).toBeGreaterThan(checkpointHeight + 20)
    expect(Math.max(...now) - Math.min(...now)).toBeLessThanOrEqual(1)
    const { rounds } = simulation.nodes[0]!.core
    expect(rounds.setAt(rounds.round)!.weights.size, 'the returning nodes are validators again').toBe(NODES)
  })

  it.each([1, 2, 3])(
    'leaves no gap in a returning node’s stored chain when the node receives the checkpoint and later blocks at the same time (S2, seed %i)',
    seed => {
      const simulation = createRoom(seed)
      simulation.runUntil(at(30))
      for (const gone of [2, 3, 4]) simulation.crash(gone, null)
      simulation.runUntil(at(60))
      simulation.submit(0, { kind: 'reanchor' })
      simulation.runUntil(at(80))
      for (const back of [2, 3, 4]) simulation.restart(back)
      simulation.runUntil(at(100))
      const now = finalHeights(simulation)
      expect(Math.max(...now) - Math.min(...now), `seed ${seed}`).toBeLessThanOrEqual(1)
    }
  )

  const stalls = [
    [1, 18],
    [2, 180],
    [3, 600]
  ] as const
  it.each(stalls)(
    'restarts the room after a stall of any length, and lets returning nodes catch up (seed %i, stall of %i s)',
    (seed, stall) => {
      const simulation = createRoom(seed)
      simulation.runUntil(at(30))
      for (const gone of [2, 3, 4]) simulation.crash(gone, null)
      simulation.runUntil(at(30 + stall))
      simulation.submit(0, { kind: 'reanchor' })
      simulation.runUntil(at(32 + stall))
      const [checkpointHeight] = finalHeights(simulation)
      simulation.runUntil(at(90 + stall))
      expect(finalHeights(simulation)[0], `stalled for ${stall} s`).toBeGreaterThan(checkpointHeight! + 20)
      const penalties: string[] = []
      for (const back of [2, 3, 4]) {
        simulation.restart(back)
        const { core } = simulation.nodes[back]!
        const handle = core.handle.bind(core)
        core.handle = (input, now) => {
          const effects = handle(input, now)
          for (const effect of effects) if (effect.type === 'penalise') penalties.push(effect.reason)
          return effects
        }
      }
      simulation.runUntil(at(120 + stall))
      expect(penalties, 'no honest peer is penalised').toEqual([])
      const now = finalHeights(simulation)
      expect(Math.max(...now) - Math.min(...now), `back after ${stall} s`).toBeLessThanOrEqual(1)
    }
  )

  it('recovers the room even if the authority is missing its peers’ unfinalised blocks and a crash then erases the checkpoint', () => {
    const simulation = createRoom(6)
    simulation.runUntil(at(30))
    for (const gone of [0, 3, 4]) simulation.crash(gone, null)
    simulation.runUntil(at(100))
    simulation.restart(0)
    simulation.runUntil(at(103))
    const [stalledHeight] = finalHeights(simulation)
    expect(simulation.nodes[1]!.core.head().height, 'precondition: the authority is behind its peer').toBeGreaterThan(
      simulation.nodes[0]!.core.head().height
    )
    simulation.submit(0, { kind: 'reanchor' })
    untilSigned(simulation)
    simulation.runUntil(simulation.now + 60)
    simulation.crash(0, 1000, 'lost')
    simulation.runUntil(at(150))
    expect(Math.min(...finalHeights(simulation).slice(0, 3))).toBeGreaterThan(stalledHeight! + 15)
  })

  it('survives a crash of both remaining nodes when the block that it names is already final', () => {
    const simulation = createRoom(6)
    simulation.runUntil(at(30))
    for (const gone of [2, 3, 4]) simulation.crash(gone, null)
    simulation.runUntil(at(37))
    const stalledHeight = simulation.nodes[0]!.core.tree.final.height
    expect(simulation.nodes[0]!.core.head().height, 'precondition: there are no tentative blocks').toBe(stalledHeight)
    simulation.submit(0, { kind: 'reanchor' })
    untilSigned(simulation)
    simulation.runUntil(simulation.now + 300)
    for (const node of [0, 1]) simulation.crash(node, 1000, 'kept')
    simulation.runUntil(at(80))
    expect(Math.min(...finalHeights(simulation).slice(0, 2))).toBeGreaterThan(stalledHeight + 10)
  })

  it('can be issued when the only validator is online but is barred from voting because its key was just imported (R6)', () => {
    const scenario = createScenario('fault-free', { seed: 3, nodes: 3, virtualMs: 600_000, minCommittee: 4 })
    const simulation = new Simulation(scenario, platform)
    simulation.runUntil(at(30))
    const [senior] = simulation.nodes[0]!.core.rounds.setAt(5)!.weights.keys()
    const lone = simulation.nodes.findIndex(({ signer }) => toHex(signer.publicKey) === senior)
    simulation.crash(lone, null)
    simulation.runUntil(at(60))
    const silentUpTo = Math.max(...simulation.nodes.map(({ core }) => core.head().height))
    const { store } = simulation.nodes[lone]!
    const castVote = store.castVote.bind(store)
    store.castVote = (row, blocks, now, takesMs) =>
      row.height > silentUpTo
        ? castVote(row, blocks, now, takesMs)
        : {
            outcome: { ok: false, code: 'below-watermark', existing: null, closedUpTo: row.height },
            number: 0,
            doneAt: now + takesMs
          }
    simulation.restart(lone)
    simulation.runUntil(at(90))
    for (const { core } of simulation.nodes) {
      expect(core.stalled).toBe(true)
      expect(core.presence(core.now)).toMatchObject({ weight: 1, present: 0 })
    }
    simulation.submit(0, { kind: 'reanchor' })
    simulation.runUntil(at(150))
    expect(Math.min(...finalHeights(simulation))).toBeGreaterThan(silentUpTo + 20)
  })

  it.each([2, 3, 6])(
    'prevents a returning quorum of the old validator set from finalising a different chain (S1), seed %i',
    seed => {
      const simulation = createRoom(seed)
      simulation.runUntil(at(30))
      for (const gone of [1, 2, 3, 4]) simulation.crash(gone, null)
      simulation.runUntil(at(150 + 3 * seed))
      simulation.submit(0, { kind: 'reanchor' })
      simulation.runUntil(at(200 + 20 * seed))
      for (const back of [1, 2, 3, 4]) simulation.restart(back)
      simulation.runUntil(at(240 + 20 * seed))
      const now = finalHeights(simulation)
      expect(Math.max(...now) - Math.min(...now), `seed ${seed}: ${now.join(' ')}`).toBeLessThanOrEqual(1)
    }
  )

  it('forks the chain if an operator forces it during a network partition', () => {
    const scenario = createScenario('fault-free', { seed: 5, nodes: NODES, virtualMs: 600_000 })
    const simulation = new Simulation(scenario, platform)
    simulation.runUntil(at(30))
    simulation.partition([0])
    simulation.runUntil(at(90))
    const others = finalHeights(simulation)
    expect(others[1]).toBeGreaterThan(others[0]! + 10)
    expect(() => {
      simulation.submit(0, { kind: 'reanchor' })
      untilSigned(simulation)
    }).toThrow('S1')
  })
})
