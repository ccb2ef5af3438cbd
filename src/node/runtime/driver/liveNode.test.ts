/**
 * Tests the runtime behaviour that full nodes and light nodes share, on a virtual clock.
 * @module-tag slow
 */
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { createSigner } from '#core/crypto/ed25519'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { createGenesis } from '#core/chain/genesis'
import { assert } from '#core/result'
import { Genesis } from '#core/schema'
import { TEST_TIME } from '#core/testing/network'
import { encodeMessage, MESSAGES } from '#core/encoding/wire'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MemoryStore } from '#platform/memoryStore'
import { TabLightRuntime } from '../light/tabLightRuntime.ts'
import { RequestError, StoreError } from '../../ports.ts'
import type { Network, NetworkHandlers, PeerLink } from '../../ports.ts'
import { NodeRuntime } from '../nodeRuntime.ts'
import type { RuntimeOptions } from '../nodeRuntime.ts'
import { Hub, TestClock } from '../../testing/inMemoryPorts.ts'
import { parseJournal } from '../../transactions/journalText.ts'
import { journalWith } from './signedTransactions.ts'

const fast = createNodeFastVerifier()
const verifier = createAsyncVerifier({
  cache: new VerificationCache(),
  fast: { verify: async check => fast.verify(check) }
})
const secretOf = (index: number): Uint8Array => new Uint8Array(32).fill(index + 1)
const publicKeyAt = (index: number): Uint8Array => createSigner(secretOf(index), nodeFastSign).publicKey

/** A room of real nodes with an in-memory network, stores and clock. */
class LiveRoom {
  readonly founders: number
  readonly clock = new TestClock(() => new Promise(resolve => setImmediate(resolve)))
  readonly hub = new Hub(this.clock)
  readonly genesis: Uint8Array

  constructor(founders: number) {
    this.founders = founders
    const members = Array.from({ length: founders }, (_, i) => ({ publicKey: publicKeyAt(i), name: `Agent ${i}` }))
    this.genesis = encode(
      Genesis,
      createGenesis({ name: 'a day', time: TEST_TIME, salt: new Uint8Array(32), founders: members })
    )
  }

  #optionsOf(index: number): RuntimeOptions {
    return {
      store: new MemoryStore(),
      network: this.hub.member(`peer ${index}`),
      identity: { secretKey: secretOf(index), name: `Agent ${index}` },
      genesis: this.genesis,
      role: 'full',
      clock: this.clock,
      verifier,
      fastSign: nodeFastSign,
      version: 'test'
    }
  }

  full(index: number, changes: Partial<RuntimeOptions> = {}): Promise<NodeRuntime> {
    return NodeRuntime.open({ ...this.#optionsOf(index), ...changes })
  }

  light(index: number, changes: Partial<RuntimeOptions> = {}): Promise<TabLightRuntime> {
    return TabLightRuntime.open({ ...this.#optionsOf(index), ...changes })
  }

  async open(): Promise<NodeRuntime[]> {
    const nodes: NodeRuntime[] = []
    for (let i = 0; i < this.founders; i++) nodes.push(await this.full(i))
    return nodes
  }
}

const FOUNDERS = 2
const GUEST = FOUNDERS
/** The proof subject of a transaction that no node has, so proving it queries every peer. */
const UNKNOWN_TRANSACTION = `transaction/${'11'.repeat(32)}/0`
const TRANSFER = { kind: 'transfer', to: toHex(publicKeyAt(0)), amount: '5' } as const
/** Longer than the delivery time of any message, and shorter than any node timer. */
const DELIVERY_MS = 50

/**
 * The guest's network adapter, with optional overrides. It exposes the handlers that the node
 * registers.
 */
class GuestNetwork {
  readonly network: Network
  handlers: NetworkHandlers | null = null

  constructor(room: LiveRoom, changes: (inner: Network) => Partial<Network> = () => ({})) {
    const inner = room.hub.member(`peer ${GUEST}`)
    this.network = { ...inner, start: async handlers => inner.start((this.handlers = handlers)), ...changes(inner) }
  }
}

it('halts a node that fails an assertion on a peer’s message, and raises an uncaught error', async () => {
  const room = new LiveRoom(FOUNDERS)
  const failing = await room.full(0, {
    onInput: input => assert(input.type !== 'gossip' || input.message.kind !== 'vote', 'a test invariant')
  })
  const other = await room.full(1)
  await expect(room.clock.runFor(6000)).rejects.toThrow(/stopped because of a bug \(assertion failed: a test invariant/)
  const { published } = failing.counters
  await room.clock.runFor(6000)
  expect(failing.counters.published).toBe(published)
  expect(await failing.submit(TRANSFER)).toMatchObject({ code: 'stopped' })
  for (const node of [failing, other]) await node.stop()
})

it('sends no heartbeat while its next nonce is reserved, and the overdue one afterwards', async () => {
  const room = new LiveRoom(1)
  const node = await room.full(0)
  onTestFinished(() => node.stop())
  const nextNonce = async () =>
    (await node.sign([{ intent: { kind: 'post', channel: 'list', text: '1' } }], 0)).value[0].value.nonce
  await room.clock.runFor(6000)
  const reserved = await nextNonce()
  node.reserveNonce(true)
  await room.clock.runFor(24_000)
  expect(await nextNonce()).toBe(reserved)
  node.reserveNonce(false)
  expect(await nextNonce()).toBe(reserved + 1)
})

describe.each(['full', 'light'] as const)('a node of kind %s', kind => {
  let room: LiveRoom
  let founders: Awaited<ReturnType<LiveRoom['open']>>

  beforeEach(async () => {
    room = new LiveRoom(FOUNDERS)
    founders = await room.open()
    await room.clock.runFor(6000)
  })
  afterEach(async () => {
    for (const node of founders) await node.stop()
  })

  const open = (changes: Partial<RuntimeOptions> = {}) => room[kind](GUEST, changes)

  /** Opens a guest node and runs the room until the guest is registered. */
  async function member(changes: Partial<RuntimeOptions> = {}) {
    const guest = await open(changes)
    await room.clock.runFor(16_000)
    expect(guest.slices().agents.some(({ mine }) => mine)).toBe(true)
    return guest
  }

  describe('with transactions that an outbox holds', () => {
    async function signTwo() {
      const store = new MemoryStore()
      const keepJournal = vi.spyOn(store, 'keepJournal')
      const guest = await member({ store })
      onTestFinished(() => guest.stop())
      const results = await guest.sign([{ intent: TRANSFER }, { intent: TRANSFER }], 0)
      const adoptions = results.value.map(({ value }) => ({ signed: value, submittedAt: 1, outcome: null }))
      const restore = () => journalWith(adoptions, publicKeyAt(GUEST), keepJournal.mock.lastCall?.[0])
      return { guest, adoptions, nonce: adoptions[0].signed.nonce, restore }
    }

    it('restores those that its stored journal lacks', async () => {
      const { adoptions, nonce, restore } = await signTwo()
      const entries = adoptions.map(({ signed }) => ({ id: signed.id, outcome: null }))
      expect(parseJournal(restore()!)).toMatchObject({ nextNonce: nonce + 2, entries })
    })

    it('never refuses those that it has, because the outbox would sign them again', async () => {
      const { guest, adoptions, nonce } = await signTwo()
      await guest.adopt(adoptions, null)
      expect(await guest.adopt(adoptions, nonce)).toEqual({ ok: true, value: true })
    })

    it('neither adopts nor restores any once another transaction has the first nonce', async () => {
      const { guest, adoptions, nonce, restore } = await signTwo()
      // A light node asks a peer about the recipient first.
      const submitted = guest.submit({ ...TRANSFER, amount: '6' })
      await room.clock.runFor(2 * DELIVERY_MS)
      expect(await submitted).toMatchObject({ ok: true })
      expect(await guest.adopt(adoptions, nonce)).toEqual({ ok: true, value: false })
      expect(restore()).toBeNull()
    })
  })

  describe('when stopped', () => {
    const stopped = { ok: false, code: 'stopped', message: expect.stringContaining('has stopped') }

    it('fails pending and later user calls immediately with the code "stopped"', async () => {
      const unanswered = vi.fn(() => new Promise<never>(() => undefined))
      let isSilent = false
      const { network } = new GuestNetwork(room, inner => ({
        request: (...asked) => (isSilent ? unanswered() : inner.request(...asked))
      }))
      const guest = await member({ network })
      isSilent = true
      const waiting = [guest.prove(UNKNOWN_TRANSACTION), guest.prove(UNKNOWN_TRANSACTION)]
      await vi.waitFor(() => expect(unanswered).toHaveBeenCalledTimes(2), { timeout: 20_000 })
      await guest.halt()
      expect(await Promise.all(waiting)).toEqual([stopped, stopped])
      expect(await guest.prove(UNKNOWN_TRANSACTION)).toEqual(stopped)
      expect(await guest.checkBlock(3)).toEqual(stopped)
      expect(await guest.submit(TRANSFER)).toEqual(stopped)
      // The last known status is still readable.
      expect(guest.status().finalHeight).toBeGreaterThan(5)
      await guest.stop()
    })

    it('rejects requests from peers', async () => {
      const link = new GuestNetwork(room)
      const guest = await open({ network: link.network })
      await guest.halt()
      const request = encodeMessage('genesisRequest', { networkId: new Uint8Array(32) })
      await expect(link.handlers!.onRequest('peer 0', request)).rejects.toMatchObject({ code: 'refused' })
      await guest.stop()
    })

    it('cancels all timers and ignores late messages', async () => {
      const store = new MemoryStore()
      const guest = await member({ store })
      // Make a write fail, so that a retry timer is pending.
      const commit = vi.spyOn(store, 'commit').mockRejectedValue(new StoreError('unavailable', 'no.'))
      await room.clock.runFor(12_000)
      expect(commit).toHaveBeenCalled()
      void guest.submit({ kind: 'leave' })
      await room.clock.runFor(1)
      for (const node of [...founders, guest]) await node.stop()
      const { finalHeight } = guest.status()
      await room.clock.runFor(DELIVERY_MS)
      expect(room.clock.waiting).toBe(0)
      expect(guest.status().finalHeight).toBe(finalHeight)
    })

    it('closes the store only after pending writes finish, even if stop is called twice', async () => {
      const store = new MemoryStore()
      const guest = await member({ store })
      const steps: string[] = []
      let write = (): void => undefined
      vi.spyOn(store, 'commit').mockImplementation(async () => {
        await new Promise<void>(resolve => (write = resolve))
        steps.push('written')
      })
      vi.spyOn(store, 'close').mockImplementation(async () => void steps.push('closed'))
      await vi.waitFor(
        async () => {
          await room.clock.runFor(500)
          expect(store.commit).toHaveBeenCalled()
        },
        { timeout: 20_000, interval: 1 }
      )
      const ends = [guest.stop(), guest.stop()]
      await room.clock.settle()
      expect(steps).toEqual([])
      for (let ended = false; !ended; await room.clock.settle()) {
        write()
        ended = steps.filter(step => step === 'closed').length === ends.length
      }
      await Promise.all(ends)
      expect(steps[0]).toBe('written')
      expect(steps.lastIndexOf('written')).toBeLessThan(steps.indexOf('closed'))
    })

    it('logs a warning and still closes the store if the network fails to stop', async () => {
      const { network } = new GuestNetwork(room, () => ({ stop: () => Promise.reject(new Error('a socket hangs')) }))
      const store = new MemoryStore()
      const close = vi.spyOn(store, 'close')
      const guest = await open({ network, store })
      await guest.stop()
      expect(close).toHaveBeenCalled()
      expect(guest.log.lines().at(-1)).toMatchObject({ level: 'warn', text: expect.stringContaining('a socket hangs') })
    })
  })

  it('leaves no timers running if the network fails to start', async () => {
    const { network } = new GuestNetwork(room, () => ({
      start: async ({ onLinks }) => {
        onLinks([{ peerId: 'peer 0', transport: 'tab', since: 0 }])
        throw new Error('no port is free')
      }
    }))
    for (const node of founders) await node.stop()
    await expect(open({ network })).rejects.toThrow('no port is free')
    await room.clock.runFor(DELIVERY_MS)
    expect(room.clock.waiting).toBe(0)
  })

  it.each<[string, Network['publish']]>([
    [
      'synchronously',
      () => {
        throw new RangeError('too large for gossip')
      }
    ],
    ['asynchronously', () => Promise.reject(new RangeError('too large for gossip'))]
  ])("keeps running and reports the error when the network's publish call fails %s", async (_when, publish) => {
    const { network } = new GuestNetwork(room, () => ({ publish }))
    const guest = await member({ network })
    const { status, info } = guest.slices()
    expect(status.finalHeight).toBeGreaterThanOrEqual(founders[0]!.status().finalHeight - 2)
    expect(info.deliveries.tx!.unheard).toBeGreaterThan(0)
    expect(info.deliveries.tx!.unheard).toBe(info.deliveries.tx!.messages)
    expect(guest.log.lines().some(({ level, text }) => level === 'warn' && text.includes('too large for gossip'))).toBe(
      true
    )
    await guest.stop()
  })

  it('lists each peer once, using its best transport, and flags the peers that are cut off by a partition', async () => {
    const link = new GuestNetwork(room)
    const guest = await open({ network: link.network })
    const to = (peerId: string, transport: PeerLink['transport']): PeerLink => ({
      peerId,
      transport,
      since: room.clock.now()
    })
    link.handlers!.onLinks([to('a', 'relayed'), to('b', 'tab'), to('a', 'webrtc'), to('a', 'websocket')])
    expect(guest.status().peers).toEqual([
      { peerId: 'a', transport: 'webrtc' },
      { peerId: 'b', transport: 'tab' }
    ])
    guest.cut(['b'])
    expect(guest.slices().peers.map(({ cut }) => cut)).toEqual([false, true])
    expect(guest.log.lines().at(-1)?.text).toContain('partitioned from 1')
    await guest.stop()
  })

  it('reports the number of rejected peer messages and the worst event loop delay', async () => {
    const link = new GuestNetwork(room)
    const guest = await open({ network: link.network })
    await expect(link.handlers!.onRequest('peer 0', Uint8Array.of(255, 1))).rejects.toBeInstanceOf(RequestError)
    expect(guest.slices().info.verdicts.reject).toBe(1)
    const { after } = room.clock
    // Delay every timer by three seconds, as if other code were blocking the thread.
    room.clock.after = (ms, callback) => after.call(room.clock, ms + 3000, callback)
    await room.clock.runFor(8000)
    room.clock.after = after
    expect(guest.slices().info.worstGapMs).toBeGreaterThanOrEqual(2900)
    await guest.stop()
  })

  it('catches up after all peers disconnect and reconnect', async () => {
    let isAway = false
    const link = new GuestNetwork(room, inner => ({
      request: (...asked) =>
        isAway ? Promise.reject(new RequestError('unreachable', 'no peer is connected')) : inner.request(...asked)
    }))
    const guest = await member({ network: link.network })
    isAway = true
    link.handlers!.onLinks([])
    await room.clock.runFor(30_000)
    expect(guest.status().peers).toEqual([])
    isAway = false
    link.handlers!.onLinks(link.network.links())
    await room.clock.runFor(8000)
    expect(guest.status().finalHeight).toBeGreaterThanOrEqual(founders[0]!.status().finalHeight - 2)
    await guest.stop()
  })
})

describe('a full node', () => {
  it('rejects requests while its store fails, instead of sending an invalid reply, and serves them again afterwards', async () => {
    const room = new LiveRoom(1)
    const store = new MemoryStore()
    const link = new GuestNetwork(room)
    const node = await room.full(0, { store, network: link.network })
    await room.clock.runFor(6000)
    const range = vi.spyOn(store, 'range').mockRejectedValue(new StoreError('unavailable', 'the disk is busy.'))
    const request = encodeMessage('rangeRequest', { from: 1, count: 1 })
    for (let i = 0; i < 100; i++)
      await expect(link.handlers!.onRequest('peer 9', request)).rejects.toMatchObject({ code: 'refused' })
    range.mockRestore()
    const answer = await link.handlers!.onRequest('peer 9', request)
    expect(answer[0]).toBe(MESSAGES.rangeReply.id)
    await node.stop()
  })

  it('reports that the node has left the room only after a peer has acknowledged its leave transaction', async () => {
    const room = new LiveRoom(2)
    const founders = await room.open()
    const steps: string[] = []
    const { network } = new GuestNetwork(room, inner => ({
      request: async (peer, bytes, timeoutMs) => {
        const answer = await inner.request(peer, bytes, timeoutMs)
        if (bytes[0] === MESSAGES.submitRequest.id) steps.push('heard')
        return answer
      }
    }))
    const guest = await room.full(GUEST, { network })
    await room.clock.runFor(16_000)
    steps.length = 0
    void guest.submit({ kind: 'leave' }).then(({ ok }) => steps.push(ok ? 'told' : 'refused'))
    await room.clock.runFor(DELIVERY_MS)
    expect(steps).toEqual(['heard', 'told'])
    for (const node of [...founders, guest]) await node.stop()
  })
})

it("reports a light node's checkpoint from another chain as `problem`", async () => {
  const room = new LiveRoom(FOUNDERS)
  const founders = await room.open()
  await room.clock.runFor(6000)
  const light = await room.light(GUEST, { checkpoint: { height: 1, hash: new Uint8Array(32).fill(7) } })
  await room.clock.runFor(6000)
  const { problem } = light.slices().info.light.checkpoint
  for (const node of [light, ...founders]) await node.stop()
  expect(problem.code).toMatch(/^checkpoint-/)
})
