/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { RECENT_HASHES } from '#core/limits'
import type { LightCore } from '#node/light/lightCore'
import { lightStatus } from '#node/views/lightViews'
import { LightCrowd } from '../workloads/lightCrowd.ts'
import { Random } from '../engine/random.ts'
import type { Simulation } from '../engine/simulation.ts'
import { defaultRoom, range } from '../testing/defaultRoom.ts'

const NODES = 5
const MAJORITY = range(1, NODES - 1)

/** Collects the peers that a node penalises from now on. */
function watchPenalties(
  core: { handle(input: never, now: number): { type: string; peer?: string }[] },
  penalised: string[]
): void {
  const handle = core.handle.bind(core)
  core.handle = (input, now) => {
    const effects = handle(input, now)
    penalised.push(...effects.flatMap(({ type, peer }) => (type === 'penalise' ? [peer!] : [])))
    return effects
  }
}

const statusOf = (core: LightCore) =>
  lightStatus(core, { peerId: 'phone', name: 'Phone', role: 'light', peers: [], version: '' }, 0)

/**
 * Creates a forked room, which has no anchor. The server is partitioned from the majority and forces a restart of the
 * chain, so both sides of the partition finalise blocks.
 */
function forkedRoom(withPhones: boolean) {
  const room = defaultRoom(NODES, { recovery: 'proven' })
  const { sim, observer } = room
  const finals = sim.nodes.map(() => new Map<number, string>())
  observer.violation = () => undefined
  observer.event = (node, event) => {
    if (event.kind === 'final') finals[node]!.set(event.height, event.hash)
  }
  const penalised: string[] = []
  let isSplit = false

  /** Creates a light node that reaches only the nodes in `side` during the partition. */
  function phoneBeside(side: readonly number[]): LightCrowd {
    const view = {
      genesis: sim.genesis,
      isHonest: () => true,
      runUntil: (time: number) => sim.runUntil(time),
      now: sim.now,
      get nodes() {
        return sim.nodes.map(node => (!isSplit || side.includes(node.index) ? node : { ...node, online: false }))
      }
    }
    const crowd = new LightCrowd(view as unknown as Simulation, 1, new Set(), () => true, new Random(1, 9))
    view.runUntil = time => void (view.now = time)
    watchPenalties(crowd.lights[0]!.core, penalised)
    return crowd
  }

  room.join(MAJORITY)
  const crowds = withPhones ? [phoneBeside([0]), phoneBeside(MAJORITY)] : []
  function pass(seconds: number): void {
    for (let step = 0; step < 4 * seconds; step++) {
      room.pass(0.25)
      for (const crowd of crowds) crowd.runUntil(sim.now)
    }
  }
  pass(60)
  const cut = sim.partition([0])
  isSplit = true
  pass(30)
  sim.submit(0, { kind: 'reanchor' })
  pass(30)
  return {
    ...room,
    pass,
    finals,
    penalised,
    phones: crowds.map(({ lights }) => lights[0]!.core),
    heal(): void {
      sim.heal(cut)
      isSplit = false
    },
    /**
     * Makes these nodes rejoin, as the button in the app's fork warning does. Each node deletes its
     * chain but keeps its key and its vote records.
     */
    rejoin(nodes: readonly number[]): void {
      for (const node of nodes) sim.crash(node, null, 'kept')
      for (const node of nodes) sim.nodes[node]!.store.wipe(false)
      room.join(nodes)
    }
  }
}

describe('two conflicting final chains after the authority forces a restart during a partition', () => {
  it('a light node on the discarded chain stays on that chain and reports the conflict with the authority, but penalises no peer', () => {
    const room = forkedRoom(true)
    const [withServer, withMajority] = room.phones as [LightCore, LightCore]
    const discarded = new Map(room.finals[1])
    expect(discarded.get(withMajority.head.height)).toBe(toHex(withMajority.head.hash))
    room.heal()
    room.pass(40)
    expect(statusOf(withMajority)).toMatchObject({ divergence: 'chain' })
    expect(statusOf(withServer)).toMatchObject({ divergence: null, conflictingPeers: MAJORITY.length })

    for (const [height, hash] of room.finals[1]!) discarded.set(height, hash)
    room.rejoin(MAJORITY)
    room.pass(150)
    expect(room.height(0)).toBeGreaterThan(withMajority.head.height + 20)
    expect(discarded.get(withMajority.head.height)).toBe(toHex(withMajority.head.hash))
    expect(statusOf(withMajority)).toMatchObject({ divergence: 'chain' })
    expect(room.finals[0]!.get(withServer.head.height)).toBe(toHex(withServer.head.hash))
    expect(withServer.head.height).toBeGreaterThan(room.height(0) - 4)
    expect(room.phones.map(({ trust }) => trust.fork)).toEqual([null, null])
    expect(room.penalised).toEqual([])
  })

  it('full nodes do not penalise peers that follow the conflicting chain', () => {
    const room = forkedRoom(false)
    for (const node of range(0, NODES - 1)) watchPenalties(room.core(node), room.penalised)
    room.heal()
    room.pass(40)
    expect(room.finals[0]!.get(room.height(0))).not.toBe(room.finals[1]!.get(room.height(0)))
    for (const node of MAJORITY) room.sim.crash(node, null, 'kept')
    room.pass(90)
    room.join(MAJORITY)
    for (const node of MAJORITY) watchPenalties(room.core(node), room.penalised)
    room.pass(30)
    expect(room.penalised).toEqual([])
  })

  it('a full node does not adopt a snapshot of the conflicting chain, even if the peers on that chain have pruned their old blocks', () => {
    const room = forkedRoom(false)
    const absent = NODES - 1
    room.sim.crash(absent, null, 'kept')
    const { height, hash } = room.core(absent).tree.final
    room.heal()
    room.rejoin(MAJORITY.slice(0, -1))
    room.pass(600)
    expect(room.height(0)).toBeGreaterThan(height + RECENT_HASHES)
    room.join([absent])
    watchPenalties(room.core(absent), room.penalised)
    room.pass(40)
    expect(room.finals[0]!.get(height)).not.toBe(hash)
    expect(room.height(absent)).toBeLessThanOrEqual(height)
    expect(room.core(absent).peers.conflictsWith('0')).toBe(true)
    expect(room.penalised).toEqual([])
  })
})
