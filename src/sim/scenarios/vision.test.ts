/** @module-tag slow */
/** Runs the vision family's scenarios from the original design on real nodes under virtual time. */
import { describe, expect, it } from 'vitest'
import { equalBytes, toHex } from '#core/encoding/bytes'
import { decode } from '#core/encoding/codec'
import { vision, VisionMemory } from '#core/families/vision/rules'
import type { CoreEvent } from '#node/base/messages'
import { miningView } from '#node/views/miningView'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

interface TimedEvent {
  at: number
  node: number
  event: CoreEvent
}

function start(change: Partial<Scenario> = {}): {
  simulation: Simulation
  events: TimedEvent[]
  until: (seconds: number) => void
} {
  const events: TimedEvent[] = []
  const scenario = createScenario('fault-free', {
    family: 'vision',
    nodes: 4,
    byzantine: 0,
    seed: 5,
    virtualMs: 600_000,
    ...change
  })
  const simulation = new Simulation(scenario, platform, {
    event: (node, event, now) => void events.push({ at: (now - SIM_EPOCH_MS) / 1000, node, event })
  })
  return { simulation, events, until: seconds => simulation.runUntil(SIM_EPOCH_MS + 1000 * seconds) }
}

const ofKind = <K extends CoreEvent['kind']>(events: readonly TimedEvent[], kind: K) =>
  events.flatMap(({ event, ...rest }) =>
    event.kind === kind ? [{ ...rest, ...(event as Extract<CoreEvent, { kind: K }>) }] : []
  )
const finals = (events: readonly TimedEvent[], node: number) =>
  ofKind(events, 'final').filter(final => final.node === node)
const heights = (simulation: Simulation): number[] => simulation.nodes.map(({ core }) => core.tree.final.height)

describe('the vision family in the simulator', () => {
  it('without faults, all nodes agree on the randomly drawn leader of each height and produce a block about every two seconds', () => {
    const { simulation, events, until } = start()
    until(120)
    const [first, ...others] = simulation.nodes.map(({ core }) => miningView(core, 0))
    for (const other of others)
      expect([other.next_height, other.current_winner, other.backups]).toEqual([
        first!.next_height,
        first!.current_winner,
        first!.backups
      ])
    expect(Math.max(...heights(simulation)) - Math.min(...heights(simulation))).toBeLessThanOrEqual(2)
    const ranks = finals(events, 0).map(({ rank }) => rank)
    // Skip the first blocks, because a node must be in sync for a while before it is eligible.
    // After that, the winner of the draw proposes every block.
    expect(ranks.slice(2).every(rank => rank === 0)).toBe(true)
    expect(ranks.length).toBeGreaterThanOrEqual(50)
    expect(ranks.length).toBeLessThanOrEqual(60)
    const claims = simulation.nodes.map(({ core }) => core.claims.totals.produced)
    expect(claims.every(produced => produced >= 5)).toBe(true)
  })

  it('produces only one proposal per height when the backup proposers receive the leader’s block in time', () => {
    const { events, until } = start({ seed: 6, latencyMs: [10, 300] })
    until(120)
    const proposed = ofKind(events, 'proposed').filter(({ height }) => height > 3)
    expect(new Set(proposed.map(({ height }) => height)).size).toBeGreaterThan(40)
    expect(proposed.length).toBe(new Set(proposed.map(({ height }) => height)).size)
  })

  it('keeps finalising, and keeps every node eligible to propose, when blocks are frequent and link latency varies', () => {
    const { simulation, events, until } = start({ seed: 7, blockIntervalMs: 100, slotMs: 600, latencyMs: [5, 120] })
    until(90)
    expect(ofKind(events, 'sync-state').filter(({ at, snapshot }) => at > 10 && !snapshot.eligible)).toEqual([])
    expect(Math.min(...heights(simulation))).toBeGreaterThan(150)
    expect(Math.max(...heights(simulation)) - Math.min(...heights(simulation))).toBeLessThanOrEqual(2)
  })

  it('lets the first backup propose after 1.2 s when the leader is offline, and stops choosing the offline node as leader after eight blocks', () => {
    const { simulation, events, until } = start({ seed: 8 })
    until(40)
    // Crash the next leader, because any other node may not be drawn within eight blocks.
    const first = simulation.nodes[0]!.core
    const { state, height: from } = first.tree.final
    const dead = toHex(first.rules.familyOf(state!).ranking(state!)[0]!.publicKey)
    const crashed = simulation.nodes.findIndex(({ signer }) => toHex(signer.publicKey) === dead)
    const observer = (crashed + 1) % simulation.nodes.length
    simulation.crash(crashed, null)
    until(120)
    const { tree, rules } = simulation.nodes[observer]!.core
    const after = finals(events, observer).filter(({ height }) => height > from)
    let deadNodeTurns = 0
    for (const { height, hash, rank } of after) {
      const entry = tree.get(hash)
      const parent = entry === undefined ? undefined : tree.get(entry.parent)
      if (parent?.state == null) continue
      const winner = toHex(rules.familyOf(parent.state).ranking(parent.state)[0]!.publicKey)
      if (winner === dead) deadNodeTurns++
      expect(rank, `height ${height}`).toBe(winner === dead ? 1 : 0)
      expect(entry!.header.timestamp - parent.header.timestamp).toBe(2000 + 1200 * rank)
      if (height > from + 10) expect(winner).not.toBe(dead)
    }
    expect(deadNodeTurns).toBeGreaterThan(0)
    expect(after.length).toBeGreaterThan(25)
  })

  it('keeps finalising through backup proposers when an attacker isolates the leader of each height', () => {
    const { simulation, events } = start({ seed: 6, nodes: 7 })
    simulation.runUntil(SIM_EPOCH_MS + 15_000)
    const before = Math.max(...heights(simulation))
    let partition: number | null = null
    let attacked = 0
    for (let now = 15_000; now < 75_000; now += 200) {
      simulation.runUntil(SIM_EPOCH_MS + now)
      const { rounds } = simulation.nodes.find(({ index }) => index !== attacked)!.core
      const state = rounds.notarisedAt(rounds.round - 1)[0]?.state
      const winner = state == null ? undefined : rounds.family.ranking(state)[0]
      const victim = simulation.nodes.findIndex(
        ({ signer }) => winner !== undefined && equalBytes(signer.publicKey, winner.publicKey)
      )
      if (victim === -1 || victim === attacked) continue
      if (partition !== null) simulation.heal(partition)
      partition = simulation.partition([victim])
      attacked = victim
    }
    expect(Math.max(...heights(simulation))).toBeGreaterThan(before + 8)
    const late = ofKind(events, 'final').filter(({ node, height, rank }) => node === 0 && height > before && rank > 0)
    expect(late.length, 'backups produced blocks').toBeGreaterThan(2)
  })

  it('stops an isolated node from proposing, and lets it propose again once it has caught up with the others', () => {
    const { simulation, events, until } = start({ seed: 9 })
    until(30)
    const partition = simulation.partition([3])
    until(90)
    const states = (after: number) => ofKind(events, 'sync-state').filter(({ node, at }) => node === 3 && at > after)
    expect(simulation.nodes[3]!.core.sync.latest).toMatchObject({
      state: 'Isolated',
      eligible: false,
      networkHeight: null
    })
    const closedAt = states(30).find(({ snapshot }) => !snapshot.eligible)!.at
    expect(
      ofKind(events, 'proposed').filter(({ node, at, tentative }) => node === 3 && at > closedAt && !tentative)
    ).toEqual([])
    expect(Math.min(...heights(simulation).slice(0, 3))).toBeGreaterThan(heights(simulation)[3]! + 15)
    simulation.heal(partition)
    until(150)
    expect(states(90).map(({ snapshot }) => snapshot.eligible)).toContain(true)
    expect(simulation.nodes[3]!.core.sync.latest).toMatchObject({ eligible: true })
    expect(Math.max(...heights(simulation)) - Math.min(...heights(simulation))).toBeLessThanOrEqual(2)
    expect(ofKind(events, 'proposed').some(({ node, at }) => node === 3 && at > 100)).toBe(true)
  })

  it('resumes after an outage of all nodes has left no node eligible to propose', () => {
    const { simulation, until } = start({ seed: 10 })
    until(30)
    for (const node of [0, 1, 2, 3]) simulation.crash(node, 20_000 + 3000 * node)
    until(50)
    const before = Math.max(...heights(simulation))
    until(100)
    expect(Math.min(...heights(simulation))).toBeGreaterThan(before + 10)
  })

  it('when a room switches to the vision family, the chain records the height of the switch and nodes start checking whether they are in sync', () => {
    const { simulation, events, until } = start({ family: 'midnight', seed: 11 })
    until(20)
    expect(simulation.nodes.map(({ core }) => core.sync.latest)).toEqual([null, null, null, null])
    simulation.submit(0, { kind: 'configure', config: vision.defaultConfig(0) })
    until(110)
    const { core } = simulation.nodes[1]!
    expect(core.rounds.family.name).toBe('vision')
    const memory = decode(VisionMemory, core.tree.final.state!.memory)
    expect(memory.ok && memory.value.began).toBeGreaterThan(4)
    expect(memory.ok && memory.value.began % simulation.genesis.epochLength).toBe(0)
    expect(core.sync.latest?.eligible).toBe(true)
    expect(finals(events, 1).filter(({ at, rank }) => at > 80 && rank === 0).length).toBeGreaterThan(8)
  })
})
