/**
 * Tests the lifecycle of a producer: start-up, turns, social activity, failure and shutdown. It
 * uses real runtimes on an in-memory network.
 * @module-tag slow
 */
import { describe, expect, it, vi } from 'vitest'
import { encode } from '#core/encoding/codec'
import { createSigner } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { createGenesis } from '#core/chain/genesis'
import { Genesis } from '#core/schema'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MemoryDatabase, MemoryStore } from '#platform/memoryStore'
import type { CoreEvent, Effect, Input } from '../../base/messages.ts'
import { loadChain } from '../../storage/storedChain.ts'
import { StoreError } from '../../ports.ts'
import type { NodeStore } from '../../ports.ts'
import type { Opening } from '../../full/opening.ts'
import { NodeRuntime } from '../nodeRuntime.ts'
import { Hub, TestClock } from '../../testing/inMemoryPorts.ts'
import { TEST_TIME } from '#core/testing/network'

const settle = (): Promise<void> => new Promise(resolve => setImmediate(resolve))
const fast = createNodeFastVerifier()
const verifier = createAsyncVerifier({
  cache: new VerificationCache(),
  fast: { verify: async check => fast.verify(check) }
})
const secretOf = (index: number): Uint8Array => new Uint8Array(32).fill(index + 1)
const publicKeyOf = (index: number): Uint8Array => createSigner(secretOf(index), nodeFastSign).publicKey
const FOUNDERS = 4
/** The block interval of the test room. */
const INTERVAL_MS = 2000

interface HandledInput {
  input: Input['type'] | 'open'
  effects: readonly Effect[]
  now: number
}

interface RunningNode {
  runtime: NodeRuntime
  handled: HandledInput[]
}

class LiveRoom {
  readonly clock = new TestClock(settle)
  readonly hub = new Hub(this.clock)
  readonly genesis = encode(
    Genesis,
    createGenesis({
      name: 'a day',
      time: TEST_TIME,
      salt: new Uint8Array(32),
      founders: Array.from({ length: FOUNDERS }, (_, i) => ({ publicKey: publicKeyOf(i), name: `Agent ${i}` }))
    })
  )

  async open(index: number, store: NodeStore = new MemoryStore(new MemoryDatabase())): Promise<RunningNode> {
    const handled: HandledInput[] = []
    const runtime = await NodeRuntime.open({
      store,
      network: this.hub.member(`peer ${index}`),
      identity: { secretKey: secretOf(index), name: `Agent ${index}` },
      genesis: this.genesis,
      role: 'full',
      clock: this.clock,
      verifier,
      fastSign: nodeFastSign,
      version: 'test',
      onInput: (input: Input | Opening, now, effects) => void handled.push({ input: input.type, effects, now })
    })
    return { runtime, handled }
  }

  async founders(): Promise<RunningNode[]> {
    const nodes: RunningNode[] = []
    for (let i = 0; i < FOUNDERS; i++) nodes.push(await this.open(i))
    return nodes
  }
}

const eventsOf = ({ handled }: RunningNode): { event: CoreEvent; now: number }[] =>
  handled.flatMap(({ effects, now }) =>
    effects.flatMap(effect => (effect.type === 'event' ? [{ event: effect.event, now }] : []))
  )
const finalHeight = ({ runtime }: RunningNode): number => runtime.slices().chain.finalHeight

describe('producer start-up', () => {
  it('connects, syncs and registers before it proposes its first block', async () => {
    const room = new LiveRoom()
    const nodes = await room.founders()
    await room.clock.runFor(12_000)
    const guest = await room.open(FOUNDERS)
    await room.clock.runFor(60_000)
    const first = (is: (handled: HandledInput) => boolean): number => guest.handled.findIndex(is)
    const firstEvent = (kind: CoreEvent['kind']) =>
      first(({ effects }) => effects.some(effect => effect.type === 'event' && effect.event.kind === kind))
    const connected = first(({ input }) => input === 'links')
    const synced = firstEvent('final')
    const asked = first(({ effects }) => effects.some(effect => effect.type === 'publish' && effect.topic === 'tx'))
    expect(asked).toBeGreaterThanOrEqual(0)
    const registered = firstEvent('registered')
    const made = firstEvent('proposed')
    // The node may send its registration before it has peers, and resend it later. The test
    // therefore checks only when the registration is included.
    for (const [earlier, later] of [
      [connected, synced],
      [asked, registered],
      [synced, registered],
      [registered, made]
    ] as const) {
      expect(earlier).toBeGreaterThanOrEqual(0)
      expect(earlier).toBeLessThan(later)
    }
    for (const { runtime } of [...nodes, guest]) await runtime.stop()
  })
})

describe("a node's turn to propose a block", () => {
  it('builds and announces a block, records the result, then waits for the next interval', async () => {
    const room = new LiveRoom()
    const nodes = await room.founders()
    await room.clock.runFor(20_000)
    const attempts = nodes
      .flatMap(({ runtime }) => runtime.agent.view().attempts)
      .filter(({ outcome }) => outcome === 'accepted')
    expect(attempts.length).toBeGreaterThanOrEqual(8)
    for (const { steps } of attempts) {
      expect(steps.map(({ name }) => name)).toEqual(['select', 'build', 'store', 'announce', 'notarised', 'result'])
      for (const [i, { at }] of steps.entries()) if (i > 0) expect(at).toBeGreaterThanOrEqual(steps[i - 1]!.at)
    }
    const starts = nodes[0]!.runtime.agent
      .view()
      .attempts.map(({ startedAt }) => startedAt)
      .sort((a, b) => a - b)
    for (const [i, start] of starts.entries())
      if (i > 0) expect(start - starts[i - 1]!).toBeGreaterThanOrEqual(INTERVAL_MS)
    // All nodes report the same head, and that head is in the chain view.
    const heads = nodes.map(({ runtime }) => runtime.status())
    for (const { height, headHash } of heads) {
      expect(nodes[0]!.runtime.slices().chain.blocks.find(({ hash }) => hash === headHash)?.height).toBe(height)
      expect(headHash).toBe(heads[0]!.headHash)
    }
    for (const { runtime } of nodes) await runtime.stop()
  })
})

describe('social activity', () => {
  const SOCIAL = {
    toml: '[meme_config]\nenabled = true\nquality_threshold = 0\n[social_config]\nalliance_formation = true\ninfluence_threshold = 0\n',
    script: null
  }

  async function runMinute(social: boolean): Promise<{ heights: number; activity: string[]; made: number }> {
    const room = new LiveRoom()
    const nodes = await room.founders()
    if (social) for (const { runtime } of nodes) expect((await runtime.agent.run(SOCIAL)).ok).toBe(true)
    await room.clock.runFor(60_000)
    const heights = Math.min(...nodes.map(finalHeight))
    const activity = nodes.flatMap(({ runtime }) => (runtime.agent.view().social?.told ?? []).map(({ text }) => text))
    const made = eventsOf(nodes[0]!).filter(({ event }) => event.kind === 'social').length
    for (const { runtime } of nodes) await runtime.stop()
    return { heights, activity, made }
  }

  it('does not slow the chain when agents make memes, alliances and interactions', async () => {
    const [plain, social] = [await runMinute(false), await runMinute(true)]
    expect(plain.activity).toEqual([])
    expect(social.activity.join('\n')).toMatch(/Proposed an alliance/)
    expect(social.activity.join('\n')).toMatch(/Made a meme/)
    expect(social.made).toBeGreaterThan(3)
    expect(social.heights).toBeGreaterThanOrEqual(plain.heights)
  })
})

describe('a producer whose store fails', () => {
  it('logs the error and publishes no blocks, while the other nodes continue', async () => {
    const room = new LiveRoom()
    const nodes = [await room.open(0), await room.open(1), await room.open(2)]
    const store = new MemoryStore(new MemoryDatabase())
    const broken = await room.open(3, store)
    await room.clock.runFor(6000)
    const before = finalHeight(nodes[0]!)
    // The store becomes unavailable, so the node can no longer persist signing records.
    store.castVote = () => Promise.reject(new Error('the store is unavailable'))
    await room.clock.runFor(20_000)
    expect(finalHeight(nodes[0]!)).toBeGreaterThan(before + 5)
    const storeWarnings = ({ runtime }: RunningNode): string[] =>
      runtime.log.lines().flatMap(({ level, scope, text }) => (level !== 'info' && scope === 'store' ? [text] : []))
    expect(storeWarnings(broken).join()).toContain('the store is unavailable')
    expect(nodes.flatMap(storeWarnings)).toEqual([])
    // The node announces no block without a signing record, so none of its attempts is accepted.
    const late = broken.runtime.agent.view().attempts.filter(({ height }) => height > before + 1)
    expect(late.length).toBeGreaterThan(3)
    for (const { outcome, steps } of late) {
      expect(outcome).not.toBe('accepted')
      expect(steps.some(({ name }) => name === 'announce')).toBe(false)
    }
    expect(broken.runtime.status().name).toBe('Agent 3')
    for (const { runtime } of [...nodes, broken]) await runtime.stop()
  })
})

describe('producer shutdown', () => {
  it('leaves no timers or connections behind, and handles no further input', async () => {
    const room = new LiveRoom()
    const stores = Array.from({ length: FOUNDERS }, () => new MemoryStore(new MemoryDatabase()))
    const nodes: RunningNode[] = []
    for (const [i, store] of stores.entries()) nodes.push(await room.open(i, store))
    for (const { runtime } of nodes)
      await runtime.agent.run({ toml: '[social_config]\nalliance_formation = true\n', script: null })
    await room.clock.runFor(9000)
    expect(room.clock.waiting).toBeGreaterThan(0)
    await Promise.all(nodes.map(({ runtime }) => runtime.stop()))
    const heights = nodes.map(finalHeight)
    const counted = nodes.map(({ handled }) => handled.length)
    expect(room.hub.members.size).toBe(0)
    // Messages in flight are not delivered, and no node has left a timer running.
    await room.clock.runFor(60_000)
    expect(room.clock.waiting).toBe(0)
    expect(nodes.map(({ handled }) => handled.length)).toEqual(counted)
    expect(nodes.map(finalHeight)).toEqual(heights)
    for (const { runtime } of nodes) await expect(runtime.stop()).resolves.toBeUndefined()
  })
})

describe('a store that has lost a record', () => {
  it('R6: makes the node fetch the chain again while keeping its encrypted key and its signing records', async () => {
    const room = new LiveRoom()
    const nodes = await room.founders()
    const backend = new MemoryDatabase()
    const store = new MemoryStore(backend)
    const sealed = { name: 'Guest', publicKey: 'ab'.repeat(32), sealed: new Uint8Array(76) }
    await store.identity(
      () => ({ secretKey: secretOf(FOUNDERS), name: 'Guest' }),
      () => sealed
    )
    const guest = await room.open(FOUNDERS, store)
    await room.clock.runFor(60_000)
    const before = (await new MemoryStore(backend).signingWatermark()).promises
    expect(before).toBeGreaterThan(0)
    await guest.runtime.stop()
    // Loading fails until the node discards the stored chain.
    const reopened = new MemoryStore(backend)
    reopened.unlock(sealed, { secretKey: secretOf(FOUNDERS), name: 'Guest' })
    let damaged = true
    const damagedStore = new Proxy<NodeStore>(reopened, {
      get(target, name) {
        if (name === 'loadChain' && damaged)
          return async () => Promise.reject(new StoreError('damaged', 'The browser has lost a part of the database.'))
        if (name === 'forgetChain') damaged = false
        return (Reflect.get(target, name) as () => unknown).bind(target)
      }
    })
    const restarted = await room.open(FOUNDERS, damagedStore)
    expect(restarted.runtime.log.lines()[0]).toMatchObject({
      level: 'error',
      text: expect.stringContaining('lost a part')
    })
    expect(await reopened.sealedKey()).toEqual(sealed)
    expect((await reopened.signingWatermark()).promises).toBe(before)
    await room.clock.runFor(30_000)
    expect(finalHeight(restarted)).toBeGreaterThan(20)
    for (const { runtime } of [...nodes, restarted]) await runtime.stop()
  })

  it('does not discard the chain if the signing records are unreadable too', async () => {
    const store = new MemoryStore()
    const forgetChain = vi.spyOn(store, 'forgetChain')
    const damaged = async (): Promise<never> =>
      Promise.reject(new StoreError('damaged', 'A signing record is corrupt.'))
    vi.spyOn(store, 'loadChain').mockImplementation(damaged)
    vi.spyOn(store, 'signingWatermark').mockImplementation(damaged)
    await expect(loadChain(store, () => undefined)).rejects.toMatchObject({ code: 'damaged' })
    expect(forgetChain).not.toHaveBeenCalled()
  })

  it('rejects a submission after the node has stopped', async () => {
    const room = new LiveRoom()
    const { runtime } = await room.open(0)
    const inFlight = runtime.submit({ kind: 'heartbeat' })
    await runtime.halt()
    expect(await runtime.submit({ kind: 'heartbeat' })).toMatchObject({ ok: false, code: 'stopped' })
    await inFlight
    await runtime.stop()
  })
})
