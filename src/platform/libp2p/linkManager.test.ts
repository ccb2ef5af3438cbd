/**
 * Tests the real `LinkManager` against fake connections. As peers join and leave, a tab must reach
 * its target number of links without exceeding the maximum.
 */
import type { Connection, Libp2p } from '@libp2p/interface'
import { multiaddr } from '@multiformats/multiaddr'
import type { Multiaddr } from '@multiformats/multiaddr'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import {
  DIAL_TIMEOUT_MS,
  DIAL_PRIORITY_MS,
  MAX_LINKS,
  PING_TIMEOUT_MS,
  TARGET_LINKS,
  UPKEEP_INTERVAL_MS
} from './limits.ts'
import { LinkManager, transportOf } from './linkManager.ts'
import { peerIdOfPublicKey } from '#node/peerIds'

beforeEach(() => void vi.useFakeTimers({ now: 1_700_000_000_000 }))
afterEach(() => void vi.useRealTimers())

const peerNamed = (number: number): string => peerIdOfPublicKey(new Uint8Array(32).fill(number))
const RELAY = peerNamed(255)
const RELAY_ADDRESS = multiaddr(`/ip4/127.0.0.1/tcp/8080/ws/p2p/${RELAY}`)
const relayedTo = (peer: string) => RELAY_ADDRESS.encapsulate(`/p2p-circuit/p2p/${peer}`)
const directTo = (peer: string) => RELAY_ADDRESS.encapsulate(`/p2p-circuit/webrtc/p2p/${peer}`)
/** Two peer ids in dialling order. The lower one dials first. */
const [LOWER, HIGHER] = [peerNamed(1), peerNamed(2)].sort() as [string, string]

interface Row {
  peer: string
  connection: Connection
}

/** A room of peers behind one relay, from the point of view of one tab. */
class FakeRoom {
  readonly known = new Map<string, Multiaddr[]>()
  /** Peers that are gone, although the relay may still list them. */
  readonly dead = new Set<string>()
  /** Peers that can be reached only through the relay. */
  readonly relayOnly = new Set<string>()
  /** Peers that have lost their end of a direct link without this end noticing. */
  readonly halfOpen = new Set<string>()
  rows: Row[] = []
  dials = 0
  directDials = 0
  peakLinks = 0
  readonly manager: LinkManager

  constructor(own = peerNamed(0)) {
    this.link(RELAY, RELAY_ADDRESS)
    const libp2p = {
      peerId: { toString: () => own },
      getConnections: () => this.rows.map(({ connection }) => connection),
      dial: async (address: Multiaddr) => {
        this.dials++
        const peer = address.getComponents().at(-1)!.value!
        await new Promise(resolve => setTimeout(resolve, 100))
        if (this.dead.has(peer)) throw new Error('the peer is unreachable')
        const direct = address.toString().includes('/webrtc')
        if (direct) this.directDials++
        if (!direct || !this.relayOnly.has(peer)) return this.link(peer, address)
        if (!this.linked().has(peer)) this.link(peer, relayedTo(peer))
        throw new Error('the peer is reachable only through the relay')
      }
    }
    this.manager = new LinkManager({
      libp2p: libp2p as unknown as Libp2p,
      webrtc: true,
      isRelay: peer => peer === RELAY,
      knownPeers: () => this.known
    })
  }

  link(peer: string, address: Multiaddr): void {
    const row: Row = { peer, connection: null as unknown as Connection }
    const end = (): void => void (this.rows = this.rows.filter(other => other !== row))
    const connection = {
      remotePeer: { toString: () => peer },
      remoteAddr: address,
      status: 'open',
      timeline: { open: Date.now() },
      // Pretend that the connection has already answered a ping.
      rtt: 1,
      close: async () => end(),
      abort: end,
      newStream: async () => {
        if (!this.halfOpen.has(peer) && !this.dead.has(peer)) return { close: async () => undefined }
        await new Promise(resolve => setTimeout(resolve, PING_TIMEOUT_MS))
        throw new Error('no answer')
      }
    }
    row.connection = connection as unknown as Connection
    this.rows.push(row)
    this.peakLinks = Math.max(this.peakLinks, this.linked().size)
  }

  arrive(peer: string): void {
    this.dead.delete(peer)
    this.known.set(peer, [RELAY_ADDRESS])
  }

  /**
   * Simulates a peer closing its tab, which ends its links and removes it from the relay's list.
   */
  leave(peer: string): void {
    this.dead.add(peer)
    this.known.delete(peer)
    this.rows = this.rows.filter(row => row.peer !== peer)
  }

  transportsTo(peer: string): string[] {
    return this.rows.filter(row => row.peer === peer).map(({ connection }) => transportOf(connection))
  }

  linked(): Set<string> {
    return new Set(this.rows.map(({ peer }) => peer).filter(peer => peer !== RELAY))
  }

  async advance(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= UPKEEP_INTERVAL_MS) {
      this.manager.upkeep(Date.now())
      await vi.advanceTimersByTimeAsync(UPKEEP_INTERVAL_MS)
    }
  }
}

describe('LinkManager', () => {
  it('opens the target number of links in a large room and then stops dialling', async () => {
    const room = new FakeRoom()
    for (let i = 1; i <= 40; i++) room.arrive(peerNamed(i))
    await room.advance(30_000)
    expect(room.linked().size).toBe(TARGET_LINKS)
    const { dials } = room
    await room.advance(60_000)
    expect(room.dials).toBe(dials)
  })

  it('restores the target number of links as peers leave and join, and never exceeds the maximum', async () => {
    const room = new FakeRoom()
    for (let i = 1; i <= 20; i++) room.arrive(peerNamed(i))
    await room.advance(20_000)
    let next = 21
    for (let round = 0; round < 12; round++) {
      // Half of the linked peers leave together, and the same number of new peers join.
      for (const peer of [...room.linked()].slice(0, TARGET_LINKS / 2)) {
        room.leave(peer)
        room.arrive(peerNamed(next++))
      }
      expect(room.linked().size).toBe(TARGET_LINKS / 2)
      await room.advance(20_000)
      expect(room.linked().size, `round ${round}`).toBe(TARGET_LINKS)
      for (const peer of room.linked()) expect(room.dead.has(peer)).toBe(false)
    }
    expect(room.peakLinks).toBeLessThanOrEqual(MAX_LINKS)
  })

  it('dials unreachable peers less and less often, but still links to a new peer promptly', async () => {
    const room = new FakeRoom()
    for (let i = 1; i <= 3; i++) {
      room.arrive(peerNamed(i))
      room.dead.add(peerNamed(i))
    }
    await room.advance(60_000)
    const early = room.dials
    await room.advance(60_000)
    expect(room.dials - early).toBeLessThan(early)
    expect(room.linked().size).toBe(0)
    room.arrive(peerNamed(4))
    await room.advance(15_000)
    expect([...room.linked()]).toEqual([peerNamed(4)])
  })

  it('rejects new peers at the link limit, but still admits peers that are already linked', async () => {
    const room = new FakeRoom()
    for (let i = 1; i <= MAX_LINKS; i++) room.link(peerNamed(i), directTo(peerNamed(i)))
    expect(room.manager.admits(peerNamed(MAX_LINKS + 1), Date.now())).toBe(false)
    expect(room.manager.admits(peerNamed(1), Date.now())).toBe(true)
    room.leave(peerNamed(1))
    expect(room.manager.admits(peerNamed(MAX_LINKS + 1), Date.now())).toBe(true)
    expect(room.manager.admits(peerNamed(MAX_LINKS + 2), Date.now())).toBe(false)
    await room.advance(0)
  })

  it('does not dial a peer that has connected through the relay until that peer’s WebRTC handshake has timed out', async () => {
    const room = new FakeRoom(HIGHER)
    room.arrive(LOWER)
    await room.advance(DIAL_PRIORITY_MS - UPKEEP_INTERVAL_MS)
    room.link(LOWER, relayedTo(LOWER))
    await room.advance(DIAL_TIMEOUT_MS)
    expect(room.dials).toBe(0)
    await room.advance(2 * UPKEEP_INTERVAL_MS)
    expect(room.directDials).toBe(1)
    await room.advance(5 * UPKEEP_INTERVAL_MS)
    expect(room.transportsTo(LOWER)).toEqual(['webrtc'])
  })

  it('does not dial a peer whose inbound connection was just accepted until that peer’s handshake has timed out', async () => {
    const room = new FakeRoom(HIGHER)
    room.arrive(LOWER)
    expect(room.manager.admits(LOWER, Date.now())).toBe(true)
    await room.advance(DIAL_TIMEOUT_MS)
    expect(room.dials).toBe(0)
    await room.advance(2 * UPKEEP_INTERVAL_MS)
    expect(room.dials).toBe(1)
  })

  it('keeps the older of two direct links until the newer one has answered a ping', async () => {
    const room = new FakeRoom(LOWER)
    room.arrive(HIGHER)
    room.link(HIGHER, directTo(HIGHER))
    const older = room.rows.at(-1)!.connection
    await room.advance(UPKEEP_INTERVAL_MS)
    room.link(HIGHER, directTo(HIGHER))
    const newer = room.rows.at(-1)!.connection
    newer.rtt = undefined
    const links = () => room.rows.filter(({ peer }) => peer === HIGHER).map(({ connection }) => connection)
    await room.advance(10_000)
    expect(links()).toEqual([older, newer])
    newer.rtt = 1
    await room.advance(UPKEEP_INTERVAL_MS)
    expect(links()).toEqual([newer])
  })

  it('keeps one link when both peers have dialled and disagree on which link is newer', async () => {
    const [lower, higher] = [new FakeRoom(LOWER), new FakeRoom(HIGHER)]
    const end = (room: FakeRoom, peer: string) => {
      room.link(peer, directTo(peer))
      return room.rows.at(-1)!
    }
    /** How long the other end takes to notice that a link was closed. */
    const CLOSE_DELAY_MS = 15_000
    const join = (...ends: [FakeRoom, Row][]) => {
      const close = (room: FakeRoom, row: Row) => (room.rows = room.rows.filter(other => other !== row))
      for (const [room, row] of ends)
        row.connection.close = async () => {
          close(room, row)
          setTimeout(() => ends.forEach(each => close(...each)), CLOSE_DELAY_MS)
        }
    }
    const [a, b] = [end(lower, HIGHER), end(higher, LOWER)]
    await vi.advanceTimersByTimeAsync(100)
    const [c, d] = [end(higher, LOWER), end(lower, HIGHER)]
    join([lower, a], [higher, c])
    join([higher, b], [lower, d])
    for (let second = 0; second < 30; second++) {
      higher.manager.upkeep(Date.now())
      // The peer with the lower id is on a busy device and starts its upkeep later.
      if (second > 3) lower.manager.upkeep(Date.now())
      await vi.advanceTimersByTimeAsync(1000)
    }
    expect([lower.transportsTo(HIGHER), higher.transportsTo(LOWER)]).toEqual([['webrtc'], ['webrtc']])
  })

  it('keeps only the new link to a restarted peer, whichever side has the lower id', async () => {
    for (const [own, peer] of [
      [LOWER, HIGHER],
      [HIGHER, LOWER]
    ] as const) {
      const room = new FakeRoom(own)
      room.link(peer, directTo(peer))
      const old = room.rows.at(-1)!.connection
      old.newStream = () => new Promise(() => undefined)
      await room.advance(5000)
      room.link(peer, directTo(peer))
      const fresh = room.rows.at(-1)!.connection
      await room.advance(PING_TIMEOUT_MS + 5000)
      expect(room.rows.filter(row => row.peer === peer).map(({ connection }) => connection)).toEqual([fresh])
    }
  })

  it('replaces a half-open direct link when the peer connects through the relay', async () => {
    const room = new FakeRoom(LOWER)
    room.arrive(HIGHER)
    room.link(HIGHER, directTo(HIGHER))
    room.halfOpen.add(HIGHER)
    await room.advance(5000)
    room.link(HIGHER, relayedTo(HIGHER))
    await room.advance(PING_TIMEOUT_MS + UPKEEP_INTERVAL_MS)
    expect(room.transportsTo(HIGHER)[0]).toBe('relayed')
    room.halfOpen.delete(HIGHER)
    await room.advance(5000)
    expect(room.transportsTo(HIGHER)).toEqual(['webrtc'])
    expect(room.directDials).toBe(1)
  })

  it('keeps a responsive direct link and closes a later relayed one', async () => {
    const room = new FakeRoom(LOWER)
    room.arrive(HIGHER)
    room.link(HIGHER, directTo(HIGHER))
    await room.advance(5000)
    room.link(HIGHER, relayedTo(HIGHER))
    await room.advance(5000)
    expect(room.transportsTo(HIGHER)).toEqual(['webrtc'])
    expect(room.dials).toBe(0)
  })

  it('retries WebRTC less and less often for a peer that is reachable only through the relay, even if the relayed link keeps closing', async () => {
    const room = new FakeRoom(LOWER)
    room.arrive(HIGHER)
    room.relayOnly.add(HIGHER)
    for (let second = 0; second < 60; second++) {
      await room.advance(1000)
      room.rows = room.rows.filter(({ peer }) => peer !== HIGHER)
    }
    expect(room.dials).toBeGreaterThan(10)
    // One attempt immediately, one after 10 s and one after another 20 s, each with up to 25 %
    // jitter.
    expect(room.directDials).toBeLessThanOrEqual(3)
  })
})

it('drops a dial whose relay is lost before the dial begins, and dials once the relay is back', async () => {
  const room = new FakeRoom(LOWER)
  const dialsAfterUpkeep = async (meanwhile = () => {}) => {
    room.known.set(HIGHER, [RELAY_ADDRESS])
    room.manager.upkeep(Date.now())
    meanwhile()
    await vi.advanceTimersByTimeAsync(UPKEEP_INTERVAL_MS)
    return room.dials
  }
  expect(await dialsAfterUpkeep(() => room.known.clear())).toBe(0)
  expect(await dialsAfterUpkeep()).toBe(1)
})
