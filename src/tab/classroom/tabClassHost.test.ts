import 'fake-indexeddb/auto'
import { IDBFactory } from 'fake-indexeddb'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { CLASS_CHANNEL, LOCAL_TEACHER_SECRET } from '#shared/classroom/classroom'
import { toHex } from '#core/encoding/bytes'
import { classMessageHash } from '#classHost/classSigning'
import { signerAt } from '#core/testing/network'
import { handleClassRequest } from './classCommands.ts'
import { hostClass } from './tabClassHost.ts'

const NETWORK = 'a'.repeat(64)
const founder = signerAt(1)
const ada = signerAt(2)
const channels = []

/** Sends a request as a page of this browser would, and returns the reply. */
function ask(call) {
  const channel = new BroadcastChannel(CLASS_CHANNEL)
  channels.push(channel)
  const id = String(channels.length)
  const answer = new Promise(resolve => {
    channel.onmessage = ({ data }) => data.say === 'answer' && data.id === id && resolve(data.reply)
  })
  channel.postMessage({ say: 'ask', id, call })
  return answer
}
const post = message => ask({ kind: 'teacher' in message ? 'teacher' : 'greeting', ...message })

/** Creates a fake tab for the room's founder or for a student. */
function fakeTab(signer) {
  const cuts = []
  const agents = [founder, ada].map((each, i) => ({
    publicKey: toHex(each.publicKey),
    name: ['Founder', 'Ada'][i],
    validator: true,
    status: 'active'
  }))
  const status = {
    networkId: NETWORK,
    publicKey: toHex(signer.publicKey),
    family: 'midnight',
    finalHeight: 7,
    quorum: { needed: 2 },
    room: { blockIntervalMs: 2000, terms: { committeeSize: 32 }, authority: { publicKey: toHex(founder.publicKey) } }
  }
  const runtime = {
    networkId: NETWORK,
    status: () => status,
    slices: () => ({ agents, peers: [], chain: { blocks: [], headHash: '' } }),
    submit: vi.fn()
  }
  const network = { links: () => [{ peerId: 'x' }], cut: peers => void cuts.push(peers), publish: vi.fn() }
  return { cuts, node: { runtime, network } }
}

describe('a classroom lesson in a room without a server', () => {
  beforeEach(() => void vi.stubGlobal('indexedDB', new IDBFactory()))
  afterEach(() => {
    for (const channel of channels.splice(0)) channel.close()
    vi.unstubAllGlobals()
  })

  it('is hosted by the tab that founded the room, and the other tabs accept that tab’s commands', async () => {
    const { cuts, node } = fakeTab(founder)
    await hostClass(node, founder)
    await hostClass(node, founder)
    const stranger = new BroadcastChannel(CLASS_CHANNEL)
    channels.push(stranger)
    for (const message of [null, { say: 'ask', id: '' }, { say: 'ask', id: '', call: { kind: 'teacher' } }])
      stranger.postMessage(message)
    expect(await ask({ kind: 'board', since: 0 })).toMatchObject({ status: 200, body: { board: null } })
    expect(await ask({ kind: 'projector', since: 0, key: '' })).toMatchObject({
      body: { board: { address: '', pupils: [] } }
    })

    const text = JSON.stringify({ at: Date.now(), name: 'Ada' })
    const { body } = await post({
      text,
      publicKey: toHex(ada.publicKey),
      signature: toHex(ada.sign(classMessageHash(NETWORK, text)))
    })
    expect(body).toMatchObject({
      token: expect.stringMatching(/^[0-9a-f]{32}$/),
      board: { pupils: [{ name: 'Ada', state: 'here' }] }
    })

    expect(await post({ teacher: 'there', do: { kind: 'normal' } })).toMatchObject({
      status: 403,
      body: { code: 'not-teacher' }
    })
    const paused = await post({ teacher: LOCAL_TEACHER_SECRET, do: { kind: 'begin', name: 'pause' } })
    expect(cuts, 'the founder pauses too').toEqual([['x']])
    const student = fakeTab(ada)
    const { signedCommand: command } = paused.body
    expect(await handleClassRequest(student.node, { follow: command, servers: ['peer-one'] })).toMatchObject({
      code: 'bad-signature'
    })
    expect(await handleClassRequest(student.node, { follow: command, servers: null })).toMatchObject({ ok: true })
    expect(student.cuts).toEqual([['x']])
    await handleClassRequest(student.node, { follow: null, servers: null })

    await post({ teacher: LOCAL_TEACHER_SECRET, do: { kind: 'normal' } })
    expect(cuts.at(-1)).toEqual([])
  })
})
