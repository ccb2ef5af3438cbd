/** @module-tag slow */
/** A few hundred followers reach one server from one address, over real WebSockets and the public port. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import type { NetworkHandlers } from '#node/ports'
import { MAX_FOLLOWER_REQUESTS } from '#platform/libp2p/limits'
import { createTabNetwork } from '#platform/libp2p/tabNode'
import { createRelayNetwork } from '#platform/server/relayNode'
import { FrontServer } from '../listener/frontServer.ts'
import { RelayGate } from '../http/relayGate.ts'
import { relayMultiaddr } from '../http/requestAddress.ts'

const FOLLOWERS = 200
const networkId = 'crowd'
const eventually = () => ({ timeout: scaledTimeout(90_000), interval: 100 })
const newKey = () => crypto.getRandomValues(new Uint8Array(32))
const idle: NetworkHandlers = {
  onGossip: async () => 'accept',
  onRequest: async (_, bytes) => bytes,
  onLinks: () => undefined
}

it(
  'feeds a crowd that arrives at once, queues its requests apart from a member’s, and takes it back after a restart',
  { timeout: scaledTimeout(300_000) },
  async () => {
    const init = { secretKey: newKey(), networkId, listenPort: 0, announce: [] }
    let relay = await createRelayNetwork(init)
    const gate = new RelayGate(() => relay.accept)
    const front = new FrontServer({ files: new Map(), gate, handler: async () => false })
    const port = await front.listen('127.0.0.1', 0)
    const relays = [relayMultiaddr({ host: '127.0.0.1', port, secure: false }, relay.network.peerId)]
    const createTab = () =>
      createTabNetwork({
        secretKey: newKey(),
        networkId,
        relays,
        webrtc: null,
        rtc: () => ({ dataPath: 'none', peerConnectionsMade: 0 })
      })
    const member = await createTab()
    const followers = await Promise.all(Array.from({ length: FOLLOWERS }, createTab))
    onTestFinished(async () => {
      await Promise.all([relay.network, member, ...followers].map(network => network.stop()))
      await front.close()
    })

    const disk = Promise.withResolvers<undefined>()
    let waitingForDisk = 0
    const onLinks = vi.fn()
    await relay.network.start({
      ...idle,
      onLinks,
      onRequest: async (from, bytes) => {
        if (from === member.peerId) return bytes
        waitingForDisk++
        await disk.promise
        return bytes
      }
    })
    await member.start(idle)
    const newest = new Map<string, number>()
    const everyoneHas = (height: number) =>
      vi.waitFor(
        () => expect([...newest.values()].filter(seen => seen === height)).toHaveLength(FOLLOWERS),
        eventually()
      )
    await Promise.all(
      followers.map(follower => {
        follower.follow('headers')
        return follower.start({
          ...idle,
          onFeed: async (_, bytes) => (newest.set(follower.peerId, bytes[0]!), 'accept')
        })
      })
    )
    relay.network.broadcast!('headers', () => Uint8Array.of(1))
    await everyoneHas(1)
    await vi.waitFor(() => expect(onLinks.mock.lastCall?.[0]).toHaveLength(FOLLOWERS + 1), eventually())
    expect(onLinks.mock.calls.length).toBeLessThan(FOLLOWERS / 2)
    expect(member.links().map(({ peerId }) => peerId)).toEqual([relay.network.peerId])

    const sentBefore = gate.traffic().sent
    relay.network.broadcast!('headers', () => new Uint8Array(4000).fill(2))
    await everyoneHas(2)
    const bytesPerFollower = (gate.traffic().sent - sentBefore) / FOLLOWERS
    expect(bytesPerFollower).toBeGreaterThan(4000)
    expect(bytesPerFollower).toBeLessThan(4400)

    const ask = (network: typeof member) =>
      network.request(relay.network.peerId, Uint8Array.of(7), scaledTimeout(20_000))
    const answers = Promise.all(followers.map(ask))
    await vi.waitFor(() => expect(waitingForDisk).toBeGreaterThanOrEqual(MAX_FOLLOWER_REQUESTS), eventually())
    expect([await ask(member), waitingForDisk]).toEqual([Uint8Array.of(7), MAX_FOLLOWER_REQUESTS])
    disk.resolve(undefined)
    expect(await answers).toEqual(followers.map(() => Uint8Array.of(7)))

    await relay.network.stop()
    relay = await createRelayNetwork(init)
    await relay.network.start(idle)
    relay.network.broadcast!('headers', () => Uint8Array.of(3))
    await everyoneHas(3)
  }
)
