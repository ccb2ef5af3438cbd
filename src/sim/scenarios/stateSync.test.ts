/** @module-tag slow */
/**
 * Tests state sync for late joiners whose peers prune blocks, serve corrupt snapshots or never
 * reply. After each commit, the simulator checks that a fetched state belongs to the final chain
 * (S1) and matches a replay from genesis byte for byte (S8).
 */
import { describe, expect, it } from 'vitest'
import { MEMBERSHIP_OPEN } from '#core/consensus/validatorSet'
import { VerificationCache } from '#core/crypto/verificationCache'
import type { CoreEvent } from '#node/base/messages'
import { STATE_SYNC_FROM } from '#node/sync/stateSync'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import type { AdversaryKind, Scenario } from '../engine/scenario.ts'
import { SIM_EPOCH_MS, Simulation } from '../engine/simulation.ts'

const LATE_NODE = 3
/**
 * The index of the node that joins late in tests where it must keep all blocks (an archive node).
 * Nodes with even indices are archive nodes.
 */
const LATE_ARCHIVE_NODE = 4
/** A chain this long makes a late joiner fetch a snapshot instead of replaying blocks. */
const FAR_HEIGHT = STATE_SYNC_FROM + 20
const fast = createNodeFastVerifier()

/**
 * Starts five nodes with a block interval of 500 ms. Nodes with odd indices prune. The late joiner
 * starts offline.
 */
function setUp(
  seed: number,
  behaviours: Readonly<Record<number, AdversaryKind>> = {},
  scenario: Partial<Scenario> = {},
  lateNode = LATE_NODE
) {
  const events: Extract<CoreEvent, { kind: 'state-sync' }>[] = []
  const plan = Object.entries(behaviours).map(([node, behaviour]) => ({
    kind: 'liar' as const,
    node: Number(node),
    lie: behaviour,
    at: 0
  }))
  const simulation = new Simulation(
    createScenario('fault-free', {
      seed,
      nodes: 5,
      blockIntervalMs: 500,
      slotMs: 400,
      epochLength: 8,
      transfersPerMinute: 20,
      ...scenario
    }),
    { fastVerify: fast, fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true, cache: new VerificationCache() },
    {
      event: (node, event) => {
        if (node === lateNode && event.kind === 'state-sync') events.push(event)
      }
    },
    plan
  )
  simulation.crash(lateNode, null, 'lost')
  const late = () => simulation.nodes[lateNode]!.core
  const tip = () => simulation.nodes[0]!.core.tree.final.height
  /** @returns whether the condition was met within `ms` */
  const until = (condition: () => boolean, ms: number, step = 100) => {
    for (const end = simulation.now + ms; !condition() && simulation.now < end;)
      simulation.runUntil(simulation.now + step)
    return condition()
  }
  const steps = () => events.map(({ step }) => step)
  return { simulation, late, tip, until, steps, events }
}

describe('a late joiner', () => {
  it('fetches a snapshot and the later blocks, then takes part in consensus (S8)', () => {
    const { simulation, late, tip, until, steps } = setUp(1)
    expect(until(() => tip() > FAR_HEIGHT, 600_000, 5000)).toBe(true)
    simulation.restart(LATE_NODE)
    expect(until(() => late().tree.final.height >= tip() - 2, 20_000)).toBe(true)
    expect(steps()).toEqual(['begun', 'complete'])
    const { final } = late().tree
    expect(final.state?.encode()).toEqual(simulation.nodes[0]!.core.tree.get(final.hash)?.state?.encode())
    // The node's own blocks are finalised, which shows that it takes part.
    const made = () => late().agent(late().publicKey)?.blocksMade ?? 0
    const before = made()
    expect(until(() => made() > before, 60_000)).toBe(true)
    for (const node of simulation.nodes) simulation.checkers.checkStored(node.index, node.store.peek())
  })

  it('serves light nodes the same state headers after a restart, including those that it fetched', () => {
    const { simulation, late, tip, until, steps } = setUp(1, {}, { heartbeatTtl: 16 })
    expect(until(() => tip() > FAR_HEIGHT, 600_000, 5000)).toBe(true)
    simulation.restart(LATE_NODE)
    expect(until(() => late().tree.final.height >= tip() - 2, 20_000)).toBe(true)
    expect(steps()).toEqual(['begun', 'complete'])
    const retained = late().light.headers.size
    expect(retained).toBeGreaterThan(0)
    simulation.crash(LATE_NODE, null, 'kept')
    simulation.restart(LATE_NODE)
    expect(late().light.headers.size).toBe(retained)
  })

  it('completes the sync although one peer serves corrupt snapshots and another never replies', () => {
    const { simulation, late, tip, until, events, steps } = setUp(2, { 1: 'lyingSnapshot', 2: 'stalledServer' })
    expect(until(() => tip() > FAR_HEIGHT, 600_000, 5000)).toBe(true)
    simulation.restart(LATE_NODE)
    expect(until(() => late().tree.final.height >= tip() - 2, 60_000)).toBe(true)
    expect(steps()).toContain('complete')
    for (const { step, detail } of events) if (step === 'refused') expect(detail).toMatch(/^1: (chunk|manifest): /)
  })

  it('rejects the snapshots of all peers and replays the blocks instead when every snapshot is corrupt', () => {
    const behaviours = { 0: 'lyingSnapshot', 1: 'lyingSnapshot', 2: 'lyingSnapshot', 4: 'lyingSnapshot' } as const
    const { simulation, late, tip, until, events, steps } = setUp(5, behaviours)
    expect(until(() => tip() > FAR_HEIGHT, 600_000, 5000)).toBe(true)
    simulation.restart(LATE_NODE)
    expect(until(() => late().tree.final.height >= tip() - 2, 90_000)).toBe(true)
    const rejectedPeers = events.filter(({ step }) => step === 'refused').map(({ detail }) => detail[0])
    expect([...new Set(rejectedPeers)].sort()).toEqual(['0', '1', '2', '4'])
    expect(steps()).toContain('given-up')
    expect(steps()).not.toContain('complete')
  })

  it('completes the sync after a crash in any phase of it, regardless of which disk writes survive the crash', () => {
    const { simulation, late, tip, until, steps } = setUp(9, { 1: 'stalledServer' })
    expect(until(() => tip() > FAR_HEIGHT, 600_000, 5000)).toBe(true)
    simulation.restart(LATE_NODE)
    for (const [phase, writes] of [
      ['manifest', 'lost'],
      ['stored', 'torn'],
      ['chunks', 'kept'],
      ['chunks', 'torn']
    ] as const) {
      until(() => late().stateSync?.phase === phase, 5000, 1)
      simulation.crash(LATE_NODE, 700, writes)
      until(() => simulation.nodes[LATE_NODE]!.online, 2000)
    }
    expect(until(() => late().tree.final.height >= tip() - 2, 60_000)).toBe(true)
    expect(steps()).toContain('complete')
    simulation.checkers.checkStored(LATE_NODE, simulation.nodes[LATE_NODE]!.store.peek())
  })

  it('catches up despite message loss', () => {
    const { simulation, late, tip, until } = setUp(10, { 2: 'lyingSnapshot' }, { lossMilli: 100, duplicateMilli: 50 })
    simulation.setLoss(100)
    expect(until(() => tip() > FAR_HEIGHT, 900_000, 5000)).toBe(true)
    simulation.restart(LATE_NODE)
    expect(until(() => late().tree.final.height >= tip() - 4, 90_000)).toBe(true)
  })

  it('fetches every block if it keeps the full history (an archive node), although two of its peers have pruned their old blocks', () => {
    const { simulation, late, tip, until, steps } = setUp(13, {}, {}, LATE_ARCHIVE_NODE)
    // Wait until the pruning nodes have deleted the first blocks.
    expect(until(() => tip() > 2 * FAR_HEIGHT, 900_000, 5000)).toBe(true)
    simulation.restart(LATE_ARCHIVE_NODE)
    expect(until(() => late().tree.final.height >= tip() - 2, 60_000)).toBe(true)
    expect(steps()).toEqual([])
    const { store } = simulation.nodes[LATE_ARCHIVE_NODE]!
    expect(store.range(1, FAR_HEIGHT).map(({ height }) => height)).toEqual(
      Array.from({ length: FAR_HEIGHT }, (_, i) => i + 1)
    )
  })

  it('finds the few up-to-date peers after being offline, although most of its peers are also behind', () => {
    const simulation = new Simulation(
      createScenario('fault-free', { seed: 3, nodes: 7, heartbeatTtl: 12, blockIntervalMs: 1000 }),
      { fastVerify: fast, fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }
    )
    const runTo = (seconds: number): void => simulation.runUntil(SIM_EPOCH_MS + seconds * 1000)
    const leaves: [number, number][] = [
      [0, 5],
      [2, 5],
      [4, 40],
      [6, 75]
    ]
    for (const [node, seconds] of leaves) {
      runTo(seconds)
      simulation.crash(node, null)
    }
    runTo(280)
    expect(
      simulation.nodes[1]!.store.range(1, 1e9)[0]!.height,
      'the blocks that the absent nodes lack are pruned'
    ).toBeGreaterThan(simulation.nodes[6]!.core.tree.final.height)
    for (const [node] of leaves) simulation.restart(node)
    runTo(300)
    const finals = simulation.nodes.map(({ core }) => core.tree.final.height)
    expect(Math.max(...finals) - Math.min(...finals), finals.join(' ')).toBeLessThanOrEqual(1)
  })

  it.each([
    ['that all respond', []],
    ['of which one is unreachable before its handshake', [5]]
  ])(
    'syncs a long chain and then registers itself when it joins at the same time as other tabs %s',
    (_, unresponsive) => {
      const together = [1, 2, 3, 4]
      const events: string[] = []
      const simulation = new Simulation(
        createScenario('fault-free', {
          seed: 14,
          nodes: 5 + unresponsive.length,
          blockIntervalMs: 500,
          slotMs: 400,
          minCommittee: 4,
          heartbeatTtl: 16,
          membership: MEMBERSHIP_OPEN,
          genesis: ([founder]) => ({ founders: [{ publicKey: founder!.publicKey, name: 'Founder' }] })
        }),
        { fastVerify: fast, fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true },
        {
          event: (node, event) => {
            if (event.kind === 'state-sync') events.push(`${node} ${event.step}`)
          }
        }
      )
      for (const node of [...together, ...unresponsive]) simulation.crash(node, null, 'lost')
      const tip = () => simulation.nodes[0]!.core.tree.final.height
      while (tip() < FAR_HEIGHT) simulation.runUntil(simulation.now + 5000)
      // Tabs in one browser connect to each other immediately, and to the server a moment later.
      const partition = simulation.partition([0])
      for (const node of [...together, ...unresponsive]) simulation.restart(node)
      if (unresponsive.length > 0) simulation.partition(unresponsive)
      simulation.runUntil(simulation.now + 1500)
      simulation.heal(partition)
      const joinedAt = simulation.now
      simulation.runUntil(joinedAt + 10_000)
      const finals = [0, ...together].map(node => simulation.nodes[node]!.core.tree.final.height)
      expect(tip() - Math.min(...finals), finals.join(' ')).toBeLessThanOrEqual(2)
      // Nodes with even indices are archives, which replay all blocks.
      expect(events.sort()).toEqual(['1 begun', '1 complete', '3 begun', '3 complete'])
      const registered = together.map(
        node => simulation.nodes[0]!.core.agent(simulation.nodes[node]!.signer.publicKey)?.registeredAt ?? 0
      )
      expect(Math.min(...registered), registered.join(' ')).toBeGreaterThan(FAR_HEIGHT)
      // The newcomers soon become validators, and finality continues.
      const before = tip()
      simulation.runUntil(joinedAt + 40_000)
      expect(tip() - before).toBeGreaterThan(50)
    }
  )

  it('replays blocks instead of fetching a snapshot when it is only slightly behind', () => {
    const { simulation, late, tip, until, steps } = setUp(11)
    expect(until(() => tip() > STATE_SYNC_FROM / 2, 600_000, 1000)).toBe(true)
    simulation.restart(LATE_NODE)
    expect(until(() => late().tree.final.height >= tip() - 2, 60_000)).toBe(true)
    expect(steps()).toEqual([])
  })
})

describe('snapshots of a growing chain', () => {
  it('every node keeps the same three newest snapshots, and a pruning node deletes all blocks that precede the oldest of the three', () => {
    const { simulation, tip, until } = setUp(12)
    expect(until(() => tip() > 260, 900_000, 5000)).toBe(true)
    for (const { index, store } of simulation.nodes.filter(({ online }) => online)) {
      const heights = store.snapshots().map(({ height }) => height)
      expect(heights).toEqual([257, 193, 129])
      expect(store.range(1, 1000)[0]?.height).toBe(index % 2 === 0 ? 1 : 129)
    }
  })
})
