import { describe, expect, it } from 'vitest'
import { Random } from '../../sim/random'
import { PeerBook } from './peerBook'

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
  it('applies a presence message to every peer with that key, as peers connect, disconnect and change keys', () => {
    for (let seed = 1; seed <= 50; seed++) {
      const random = new Random(seed)
      const [book, keys] = [new PeerBook(), new Map()]
      for (let step = 1; step < 60; step++) {
        const links = ['a', 'b', 'c', 'd', 'e'].filter(peer => peer === 'c' || random.chance(850))
        book.replaceLinks(links)
        for (const peer of keys.keys()) if (!links.includes(peer)) keys.delete(peer)
        const [peer, key] = [random.pick(links), random.between(1, 2)]
        book.noteHello(peer, hello(key, 0), 0)
        keys.set(peer, key)
        book.notePresence({ sender: hello(1, 0).publicKey, height: step, finalHeight: step }, 0)
        const reached = book.all().filter(({ height }) => height === step)
        expect(reached.map(note => note.peer).sort(), `seed ${seed}`).toEqual(links.filter(link => keys.get(link) === 1))
      }
    }
  })

  it('stops choosing a peer whose claims to be ahead prove empty, until it supplies blocks again', () => {
    const book = new PeerBook()
    book.replaceLinks(['liar', 'honest'])
    book.noteHello('liar', hello(1, 1_000_000), 10)
    book.noteHello('honest', hello(2, 20), 10)
    // Peers are chosen in turn, because the highest claim may be false.
    expect(new Set([book.nextAhead(10)?.peer, book.nextAhead(10)?.peer])).toEqual(new Set(['liar', 'honest']))
    for (let i = 0; i < 3; i++) {
      book.noteClaim('liar', false)
      // Answering other requests does not restore the credibility of its claim.
      book.noteSuccess('liar')
    }
    expect([book.nextAhead(10)?.peer, book.nextAhead(10)?.peer]).toEqual(['honest', 'honest'])
    expect(book.behind(10, () => true)).toBe(10)
    expect(book.nextAhead(19), 'a single missing block will arrive by gossip').toBeNull()
    book.noteClaim('liar', true)
    expect(book.nextAhead(19)?.peer).toBe('liar')
  })

  it('estimates the lag from the median claim, so that one false claim cannot skew it', () => {
    const book = new PeerBook()
    book.replaceLinks(['a', 'b', 'c'])
    book.noteHello('a', hello(1, 1_000_000), 10)
    book.noteHello('b', hello(2, 12), 10)
    book.noteHello('c', hello(3, 11), 10)
    expect(book.behind(10, () => true)).toBe(2)
    expect(new PeerBook().behind(10, () => true)).toBe(0)
  })

  it('does not let other newcomers hide how far ahead the voters are', () => {
    const book = new PeerBook()
    book.replaceLinks(['server', 'x', 'y', 'z'])
    for (const [i, peer] of ['x', 'y', 'z'].entries()) book.noteHello(peer, hello(2 + i, 0), 0)
    expect(book.behind(0, () => false)).toBe(0)
    book.noteHello('server', hello(1, 4000), 0)
    const votes = (publicKey: string) => publicKey.startsWith('01')
    expect(book.behind(0, votes)).toBe(4000)
    book.replaceLinks(['server', 'x', 'y', 'z', 'frozen'])
    expect(book.behind(0, votes), 'a peer that never sends a hello is ignored').toBe(4000)
  })

  it('without known voters, ignores peers that are not ahead only if its own final block is old', () => {
    const book = new PeerBook()
    book.replaceLinks(['boaster', 'member', 'x', 'y', 'z'])
    for (const [i, peer] of ['x', 'y', 'z'].entries()) book.noteHello(peer, hello(3 + i, 7), 7)
    book.noteHello('member', hello(2, 500), 7)
    book.noteHello('boaster', hello(1, 1_000_000), 7)
    expect(book.behind(7, () => false, 3600)).toBe(493)
    expect(book.behind(7, () => false, 1)).toBe(0)
  })

  it('skips a failing peer for some turns and then retries it', () => {
    const book = new PeerBook()
    book.replaceLinks(['dead', 'alive'])
    for (let i = 0; i < 6; i++) book.noteFailure('dead')
    const asked = Array.from({ length: 80 }, () => {
      const peer = book.next()
      if (peer === 'dead') book.noteFailure(peer)
      return peer
    })
    expect(asked.filter(peer => peer === 'alive').length).toBeGreaterThan(70)
    expect(asked).toContain('dead')
  })

  it('forgets a disconnected peer and does not report a remaining peer as new', () => {
    const book = new PeerBook()
    expect(book.replaceLinks(['a', 'b'])).toEqual(['a', 'b'])
    book.noteHello('a', hello(1, 5), 0)
    expect(book.replaceLinks(['b', 'c'])).toEqual(['c'])
    expect(book.nextAhead(0)).toBeNull()
    expect(book.strangers()).toEqual(['b', 'c'])
  })

  describe('leads of ready peers', () => {
    const all = () => true
    const none = () => false

    it('ignores the claims of any number of non-voters when a voter is ready', () => {
      const book = new PeerBook()
      const free = ['x', 'y', 'z']
      book.replaceLinks(['voter', ...free])
      book.noteHello('voter', hello(1, 10), 10)
      for (const [i, peer] of free.entries()) book.noteHello(peer, hello(2 + i, 1_000_000), 10)
      const votes = (publicKey: string) => publicKey.startsWith('01')
      expect(book.leads(10, all, votes)).toEqual([0, 0, 0, 0])
      expect(book.leads(10, all, none), 'without a known voter, every claim counts').toEqual([0, 999_990, 999_990, 999_990])
    })

    it('counts only connected peers that have sent a hello and answer requests', () => {
      const book = new PeerBook()
      book.replaceLinks(['a', 'b', 'stranger'])
      book.noteHello('a', hello(1, 12), 10)
      book.noteHello('b', hello(2, 9), 10)
      expect(book.leads(10, all, all)).toEqual([2, -1])
      for (let i = 0; i < 3; i++) book.noteFailure('a')
      expect(book.leads(10, all, all)).toEqual([-1])
      book.noteSuccess('a')
      expect(book.leads(10, all, all)).toEqual([2, -1])
    })

    it('counts an agent with several connections once', () => {
      const book = new PeerBook()
      book.replaceLinks(['a', 'a2', 'a3', 'b'])
      for (const peer of ['a', 'a2', 'a3']) book.noteHello(peer, hello(1, 0), 10)
      book.noteHello('b', hello(2, 10), 10)
      expect(book.leads(10, all, all)).toEqual([-10, 0])
    })

    it('reduces a peer’s lead as this node advances, but not below zero', () => {
      const book = new PeerBook()
      book.replaceLinks(['ahead', 'level', 'behind'])
      book.noteHello('ahead', hello(1, 15), 10)
      book.noteHello('level', hello(2, 10), 10)
      book.noteHello('behind', hello(3, 4), 10)
      expect(book.leads(10, all, all)).toEqual([5, 0, -6])
      expect(book.leads(13, all, all)).toEqual([2, 0, -6])
      expect(book.leads(30, all, all)).toEqual([0, 0, -6])
      book.notePresence(
        { sender: new Uint8Array(32).fill(3), time: 0, height: 30, finalHeight: 29, finalHash: new Uint8Array(32), signature: new Uint8Array(64) },
        30
      )
      expect(book.leads(30, all, all)).toEqual([0, 0, -1])
    })

    it('does not count a peer as behind if it sends no presence messages', () => {
      const book = new PeerBook()
      book.replaceLinks(['ahead', 'behind'])
      book.noteHello('ahead', hello(1, 15), 10)
      book.noteHello('behind', hello(2, 4), 10)
      expect(book.leads(10, none, all)).toEqual([5, 0])
    })

    it('does not count a peer as ahead after repeated empty claims', () => {
      const book = new PeerBook()
      book.replaceLinks(['liar'])
      book.noteHello('liar', hello(1, 1000), 10)
      expect(book.leads(10, all, all)).toEqual([990])
      for (let i = 0; i < 3; i++) book.noteClaim('liar', false)
      expect(book.leads(10, all, all)).toEqual([0])
    })
  })
})
