import { describe, expect, it } from 'vitest'
import { Random } from '#sim/engine/random'
import { PeerBook } from './peerBook.ts'

const hello = (key: number, finalHeight: number) => ({
  protocolMajor: 1,
  role: 1,
  networkId: new Uint8Array(32),
  publicKey: new Uint8Array(32).fill(key),
  height: finalHeight,
  finalHeight,
  finalHash: new Uint8Array(32)
})

describe('PeerBook', () => {
  it("applies an agent's presence message to every peer that currently uses the agent's key", () => {
    for (let seed = 1; seed <= 50; seed++) {
      const random = new Random(seed)
      const [peerBook, keys] = [new PeerBook(), new Map()]
      for (let step = 1; step < 60; step++) {
        const links = ['a', 'b', 'c', 'd', 'e'].filter(peer => peer === 'c' || random.chance(850))
        peerBook.replaceLinks(links)
        for (const peer of keys.keys()) if (!links.includes(peer)) keys.delete(peer)
        const [peer, key] = [random.pick(links), random.between(1, 2)]
        peerBook.noteHello(peer, hello(key, 0), 0)
        keys.set(peer, key)
        peerBook.notePresence({ sender: hello(1, 0).publicKey, height: step, finalHeight: step }, 0)
        const reached = peerBook.all().filter(({ height }) => height === step)
        expect(reached.map(note => note.peer).sort(), `seed ${seed}`).toEqual(
          links.filter(link => keys.get(link) === 1)
        )
      }
    }
  })

  it('stops choosing a peer that claims to be ahead but supplies no blocks, until it supplies some', () => {
    const peerBook = new PeerBook()
    peerBook.replaceLinks(['byzantine', 'honest'])
    peerBook.noteHello('byzantine', hello(1, 1_000_000), 10)
    peerBook.noteHello('honest', hello(2, 20), 10)
    // Peers are chosen in turn, because the highest claim may be false.
    expect(new Set([peerBook.nextAhead(10)?.peer, peerBook.nextAhead(10)?.peer])).toEqual(
      new Set(['byzantine', 'honest'])
    )
    for (let i = 0; i < 3; i++) {
      peerBook.noteClaim('byzantine', false)
      // Answering other requests does not restore the credibility of its claim.
      peerBook.noteSuccess('byzantine')
    }
    expect([peerBook.nextAhead(10)?.peer, peerBook.nextAhead(10)?.peer]).toEqual(['honest', 'honest'])
    expect(peerBook.behind(10, () => true)).toBe(10)
    expect(peerBook.nextAhead(19), 'a single missing block will arrive by gossip').toBeNull()
    peerBook.noteClaim('byzantine', true)
    expect(peerBook.nextAhead(19)?.peer).toBe('byzantine')
  })

  it("estimates how far the node is behind from the median of the peers' heights, so that one false height cannot skew the estimate", () => {
    const peerBook = new PeerBook()
    peerBook.replaceLinks(['a', 'b', 'c'])
    peerBook.noteHello('a', hello(1, 1_000_000), 10)
    peerBook.noteHello('b', hello(2, 12), 10)
    peerBook.noteHello('c', hello(3, 11), 10)
    expect(peerBook.behind(10, () => true)).toBe(2)
    expect(new PeerBook().behind(10, () => true)).toBe(0)
  })

  it("estimates how far the node is behind from the validators' heights when most peers are newcomers that are also behind", () => {
    const peerBook = new PeerBook()
    peerBook.replaceLinks(['server', 'x', 'y', 'z'])
    for (const [i, peer] of ['x', 'y', 'z'].entries()) peerBook.noteHello(peer, hello(2 + i, 0), 0)
    expect(peerBook.behind(0, () => false)).toBe(0)
    peerBook.noteHello('server', hello(1, 4000), 0)
    const votes = (publicKey: string) => publicKey.startsWith('01')
    expect(peerBook.behind(0, votes)).toBe(4000)
    peerBook.replaceLinks(['server', 'x', 'y', 'z', 'frozen'])
    expect(peerBook.behind(0, votes), 'a peer that never sends a hello is ignored').toBe(4000)
  })

  it("ignores peers at the node's own height when estimating lag, if the node's final block is old and no validators are known", () => {
    const peerBook = new PeerBook()
    peerBook.replaceLinks(['boaster', 'member', 'x', 'y', 'z'])
    for (const [i, peer] of ['x', 'y', 'z'].entries()) peerBook.noteHello(peer, hello(3 + i, 7), 7)
    peerBook.noteHello('member', hello(2, 500), 7)
    peerBook.noteHello('boaster', hello(1, 1_000_000), 7)
    expect(peerBook.behind(7, () => false, 3600)).toBe(493)
    expect(peerBook.behind(7, () => false, 1)).toBe(0)
  })

  it('skips a failing peer for most requests but still retries it occasionally', () => {
    const peerBook = new PeerBook()
    peerBook.replaceLinks(['dead', 'alive'])
    for (let i = 0; i < 6; i++) peerBook.noteFailure('dead')
    const asked = Array.from({ length: 80 }, () => {
      const peer = peerBook.next()
      if (peer === 'dead') peerBook.noteFailure(peer)
      return peer
    })
    expect(asked.filter(peer => peer === 'alive').length).toBeGreaterThan(70)
    expect(asked).toContain('dead')
  })

  it('forgets a disconnected peer and does not report a remaining peer as new', () => {
    const peerBook = new PeerBook()
    expect(peerBook.replaceLinks(['a', 'b'])).toEqual(['a', 'b'])
    peerBook.noteHello('a', hello(1, 5), 0)
    expect(peerBook.replaceLinks(['b', 'c'])).toEqual(['c'])
    expect(peerBook.nextAhead(0)).toBeNull()
    expect(peerBook.unidentifiedPeers()).toEqual(['b', 'c'])
  })

  describe('how far each responsive peer is ahead', () => {
    const all = () => true
    const none = () => false

    it('ignores the heights that non-validators claim when a validator is responsive', () => {
      const peerBook = new PeerBook()
      const free = ['x', 'y', 'z']
      peerBook.replaceLinks(['voter', ...free])
      peerBook.noteHello('voter', hello(1, 10), 10)
      for (const [i, peer] of free.entries()) peerBook.noteHello(peer, hello(2 + i, 1_000_000), 10)
      const votes = (publicKey: string) => publicKey.startsWith('01')
      expect(peerBook.leads(10, all, votes)).toEqual([0, 0, 0, 0])
      expect(peerBook.leads(10, all, none), 'without a known voter, every claim counts').toEqual([
        0, 999_990, 999_990, 999_990
      ])
    })

    it('counts only connected peers that have sent a hello and answer requests', () => {
      const peerBook = new PeerBook()
      peerBook.replaceLinks(['a', 'b', 'stranger'])
      peerBook.noteHello('a', hello(1, 12), 10)
      peerBook.noteHello('b', hello(2, 9), 10)
      expect(peerBook.leads(10, all, all)).toEqual([2, -1])
      for (let i = 0; i < 3; i++) peerBook.noteFailure('a')
      expect(peerBook.leads(10, all, all)).toEqual([-1])
      peerBook.noteSuccess('a')
      expect(peerBook.leads(10, all, all)).toEqual([2, -1])
    })

    it('counts an agent with several connections once', () => {
      const peerBook = new PeerBook()
      peerBook.replaceLinks(['a', 'a2', 'a3', 'b'])
      for (const peer of ['a', 'a2', 'a3']) peerBook.noteHello(peer, hello(1, 0), 10)
      peerBook.noteHello('b', hello(2, 10), 10)
      expect(peerBook.leads(10, all, all)).toEqual([-10, 0])
    })

    it('counts a peer as less far ahead as this node advances, but never as behind', () => {
      const peerBook = new PeerBook()
      peerBook.replaceLinks(['ahead', 'level', 'behind'])
      peerBook.noteHello('ahead', hello(1, 15), 10)
      peerBook.noteHello('level', hello(2, 10), 10)
      peerBook.noteHello('behind', hello(3, 4), 10)
      expect(peerBook.leads(10, all, all)).toEqual([5, 0, -6])
      expect(peerBook.leads(13, all, all)).toEqual([2, 0, -6])
      expect(peerBook.leads(30, all, all)).toEqual([0, 0, -6])
      peerBook.notePresence(
        {
          sender: new Uint8Array(32).fill(3),
          time: 0,
          height: 30,
          finalHeight: 29,
          finalHash: new Uint8Array(32),
          signature: new Uint8Array(64)
        },
        30
      )
      expect(peerBook.leads(30, all, all)).toEqual([0, 0, -1])
    })

    it('does not count a peer as behind if it sends no presence messages', () => {
      const peerBook = new PeerBook()
      peerBook.replaceLinks(['ahead', 'behind'])
      peerBook.noteHello('ahead', hello(1, 15), 10)
      peerBook.noteHello('behind', hello(2, 4), 10)
      expect(peerBook.leads(10, none, all)).toEqual([5, 0])
    })

    it('does not count a peer as ahead after it has repeatedly failed to supply the blocks that it claims', () => {
      const peerBook = new PeerBook()
      peerBook.replaceLinks(['byzantine'])
      peerBook.noteHello('byzantine', hello(1, 1000), 10)
      expect(peerBook.leads(10, all, all)).toEqual([990])
      for (let i = 0; i < 3; i++) peerBook.noteClaim('byzantine', false)
      expect(peerBook.leads(10, all, all)).toEqual([0])
    })
  })
})
