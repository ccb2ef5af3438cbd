import { beforeEach, describe, expect, it, vi } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { classMessageHash } from '#classHost/classSigning'
import { signerAt } from '#core/testing/network'
import { peerIdOfPublicKey } from '#node/peerIds'
import { handleClassRequest, signForClass } from './classCommands.ts'

const NETWORK = 'a'.repeat(64)
const server = signerAt(9)
const servers = [peerIdOfPublicKey(server.publicKey)]
const keys = [1, 2, 3, 4].map(n => toHex(signerAt(n).publicKey))
const peer = n => peerIdOfPublicKey(signerAt(n).publicKey)

/** Creates a fake tab with key 1 that is linked to the server and three other peers. */
function fakeTab() {
  const cuts = []
  const published = []
  const network = {
    links: () => [peer(2), peer(3), peer(4), servers[0]].map(peerId => ({ peerId, transport: 'webrtc', since: 0 })),
    cut: peers => void cuts.push(peers),
    publish: async topic => void published.push(topic)
  }
  const slices = () => ({ peers: [{ peerId: peer(4), cut: true }], chain: { blocks: [], headHash: '' } })
  const runtime = { networkId: NETWORK, status: () => ({ publicKey: keys[0], finalHeight: 7 }), slices }
  return {
    cuts,
    published,
    node: { network, runtime, store: { identity: async () => ({ secretKey: new Uint8Array(32).fill(5) }) } }
  }
}
function signedCommand(change, signer = server, networkId = NETWORK) {
  const text = JSON.stringify({
    networkId,
    serial: 1,
    forMs: 30_000,
    groups: [],
    out: [],
    slow: [],
    slowMs: 2500,
    liars: [],
    pause: false,
    ...change
  })
  return { text, publicKey: toHex(signer.publicKey), signature: toHex(signer.sign(classMessageHash(NETWORK, text))) }
}

describe('a student’s tab in a classroom lesson', () => {
  beforeEach(() => {
    vi.useFakeTimers()
    return () => vi.useRealTimers()
  })

  it('ignores commands that are not validly signed by its own server for its own room', async () => {
    const { cuts, node } = fakeTab()
    const pause = { pause: true }
    const original = signedCommand(pause)
    for (const follow of [
      signedCommand(pause, signerAt(2)),
      { ...original, text: original.text.replace('true', 'false') },
      { ...original, signature: 'zz' },
      { ...original, publicKey: '' }
    ])
      expect(await handleClassRequest(node, { follow, servers })).toMatchObject({ code: 'bad-signature' })
    await handleClassRequest(node, { follow: signedCommand(pause, server, 'b'.repeat(64)), servers })
    expect(cuts).toEqual([])
  })

  it('disconnects from the other group when the teacher orders a network partition, and reconnects when the order expires', async () => {
    const { cuts, node } = fakeTab()
    await handleClassRequest(node, {
      follow: signedCommand({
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
      await handleClassRequest(node, {
        follow: signedCommand({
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

  it('ends a disconnection ordered by the teacher as soon as the student opts out, or after a timeout if the server is gone', async () => {
    for (const end of [
      () => vi.advanceTimersByTime(25_000),
      node => handleClassRequest(node, { follow: null, servers })
    ]) {
      const { cuts, node } = fakeTab()
      await handleClassRequest(node, { follow: signedCommand({ out: [keys[0]], forMs: 300_000 }), servers })
      expect(cuts.at(-1)).toHaveLength(4)
      await end(node)
      expect(cuts.at(-1)).toEqual([peer(4)])
    }
  })

  it('delays its messages without dropping them when the teacher orders it to be slow', async () => {
    const { node, published } = fakeTab()
    await handleClassRequest(node, { follow: signedCommand({ slow: [keys[0]] }), servers })
    void node.network.publish('vote', new Uint8Array(1))
    await vi.advanceTimersByTimeAsync(2400)
    expect(published).toEqual([])
    await vi.advanceTimersByTimeAsync(200)
    expect(published).toEqual(['vote'])
  })

  it('reports its newest blocks on request, and signs the messages that it sends to the class', async () => {
    const { node } = fakeTab()
    expect(await handleClassRequest(node, { tell: 'blocks' })).toEqual({
      ok: true,
      value: { finalHeight: 7, blocks: [] }
    })
    expect(await signForClass({ store: node.store, networkId: NETWORK }, 'hello')).toMatchObject({
      ok: true,
      value: { text: 'hello' }
    })
  })
})
