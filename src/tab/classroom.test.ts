import { beforeEach, describe, expect, it, vi } from 'vitest'
import { toHex } from '../core/bytes'
import { classBytes } from '../core/classWords'
import { signerAt } from '../core/testing/network'
import { peerIdOfPublicKey } from '../node/peerIds'
import { inClass, inWords } from './classroom'

const NETWORK = 'a'.repeat(64)
const server = signerAt(9)
const servers = [peerIdOfPublicKey(server.publicKey)]
const keys = [1, 2, 3, 4].map(n => toHex(signerAt(n).publicKey))
const peer = n => peerIdOfPublicKey(signerAt(n).publicKey)

/** Creates a fake tab with key 1 that is linked to the server and three other peers. */
function tab() {
  const cuts = []
  const said = []
  const network = {
    links: () => [peer(2), peer(3), peer(4), servers[0]].map(peerId => ({ peerId, transport: 'webrtc', since: 0 })),
    cut: peers => void cuts.push(peers),
    publish: async topic => void said.push(topic)
  }
  const slices = () => ({ peers: [{ peerId: peer(4), cut: true }], chain: { blocks: [], headHash: '' } })
  const runtime = { networkId: NETWORK, status: () => ({ publicKey: keys[0], finalHeight: 7 }), slices }
  return { cuts, said, node: { network, runtime, store: { identity: async () => ({ secretKey: new Uint8Array(32).fill(5) }) } } }
}
function wish(change, signer = server, networkId = NETWORK) {
  const text = JSON.stringify({ networkId, serial: 1, forMs: 30_000, groups: [], out: [], slow: [], slowMs: 2500, liars: [], pause: false, ...change })
  return { text, publicKey: toHex(signer.publicKey), signature: toHex(signer.sign(classBytes(NETWORK, text))) }
}

describe('a tab in a class', () => {
  beforeEach(() => {
    vi.useFakeTimers()
    return () => vi.useRealTimers()
  })

  it('ignores commands that are not validly signed by its own server for its own room', async () => {
    const { cuts, node } = tab()
    const pause = { pause: true }
    const bent = wish(pause)
    for (const follow of [
      wish(pause, signerAt(2)),
      { ...bent, text: bent.text.replace('true', 'false') },
      { ...bent, signature: 'zz' },
      { ...bent, publicKey: '' }
    ])
      expect(await inClass(node, { follow, servers })).toMatchObject({ code: 'bad-signature' })
    await inClass(node, { follow: wish(pause, server, 'b'.repeat(64)), servers })
    expect(cuts).toEqual([])
  })

  it('cuts the peers outside its partition and restores them when the command expires', async () => {
    const { cuts, node } = tab()
    await inClass(node, {
      follow: wish({
        groups: [
          [keys[0], keys[1]],
          [keys[2], keys[3]]
        ]
      }),
      servers
    })
    expect(cuts.at(-1)).toEqual([peer(3), peer(4), servers[0]])
    // The server keeps resending the command with the remaining time, so the expiry does not move.
    for (let left = 29; left > 0; left--) {
      vi.advanceTimersByTime(1000)
      await inClass(node, {
        follow: wish({
          groups: [
            [keys[0], keys[1]],
            [keys[2], keys[3]]
          ],
          forMs: 1000 * left
        }),
        servers
      })
    }
    vi.advanceTimersByTime(2000)
    expect(cuts.at(-1), 'only the peer that the user cut remains cut').toEqual([peer(4)])
  })

  it('reconnects after a timeout when the server is gone, and immediately when the user opts out', async () => {
    for (const end of [() => vi.advanceTimersByTime(25_000), node => inClass(node, { follow: null, servers })]) {
      const { cuts, node } = tab()
      await inClass(node, { follow: wish({ out: [keys[0]], forMs: 300_000 }), servers })
      expect(cuts.at(-1)).toHaveLength(4)
      await end(node)
      expect(cuts.at(-1)).toEqual([peer(4)])
    }
  })

  it('delays the messages of a slow node without dropping them', async () => {
    const { node, said } = tab()
    await inClass(node, { follow: wish({ slow: [keys[0]] }), servers })
    void node.network.publish('vote', new Uint8Array(1))
    await vi.advanceTimersByTimeAsync(2400)
    expect(said).toEqual([])
    await vi.advanceTimersByTimeAsync(200)
    expect(said).toEqual(['vote'])
  })

  it('reports its newest blocks and signs its messages', async () => {
    const { node } = tab()
    expect(await inClass(node, { tell: 'blocks' })).toEqual({ ok: true, value: { finalHeight: 7, blocks: [] } })
    expect(await inWords({ store: node.store, networkId: NETWORK }, 'hello')).toMatchObject({ ok: true, value: { text: 'hello' } })
  })
})
