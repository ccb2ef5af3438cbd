/** Checks what a reader accepts from validators that forge messages, and from peers that withhold signatures. */
import { describe, expect, it } from 'vitest'
import type { ChannelCursor } from '#shared/apps/channels'
import { channelId } from '#core/channels/schema'
import type { SignedBatch, SignedChannelReply } from '#core/channels/schema'
import { verifyZip215 } from '#core/crypto/ed25519'
import { signTransaction } from '#core/crypto/signing'
import { utf8 } from '#core/encoding/bytes'
import { encodeMessage } from '#core/encoding/wire'
import { fail, ok } from '#core/result'
import type { Transaction } from '#core/schema'
import { Room } from '#core/testing/room'
import { Ingress, isRejection } from '../network/ingress.ts'
import { ChannelReader } from './channelReader.ts'
import { ChannelService } from './channelService.ts'

const ID = channelId(utf8('a'))
const NO_SIGNATURE = new Uint8Array(64)

/** How a peer answers a request, given the honest reply. A string is the code of a failure. */
interface Peer {
  signed(honest: SignedChannelReply, from: number): SignedChannelReply | string
}

const inEachBatch = (change: (batch: SignedBatch) => Partial<SignedBatch>): Peer => ({
  signed: ({ proof, batches }) => ({ proof, batches: batches.map(batch => ({ ...batch, ...change(batch) })) })
})

const HONEST: Peer = { signed: honest => honest }
const REFUSING: Peer = { signed: () => 'refused' }
const SILENT: Peer = { signed: () => 'timeout' }
const STRIPPING = inEachBatch(() => ({ signatures: [] }))
const CORRUPTING = inEachBatch(({ signatures }) => ({
  signatures: signatures.map(({ fee }) => ({ fee, signature: NO_SIGNATURE }))
}))
/** Sends a good first page of one batch, and bad signatures after it. */
const LURING: Peer = {
  signed: (honest, from) =>
    from === 0 ? { ...honest, batches: honest.batches.slice(0, 1) } : CORRUPTING.signed(honest, from)
}

/** A chain with two messages, and a reader of it. */
function setUp(initialPeers: Record<string, Peer>) {
  const room = new Room(4)
  const { networkId } = room.network
  const tree = { final: room.tip, get: () => undefined }
  const service = new ChannelService(tree, (_id, _below, done) => done([]), Infinity)
  const ingress = new Ingress({ networkId, finalHeight: () => 0, setAt: () => null, isAgent: () => false })
  const links = { peers: initialPeers }

  /** The block is built without verifying signatures, as dishonest validators would. */
  const finalise = (transaction: Transaction): void => {
    tree.final = room.submit(transaction).mine().tip
    service.follow()
  }
  const admit = (reply: SignedChannelReply | string) => {
    if (typeof reply === 'string') return fail(reply)
    const opened = ingress.openReply('signedChannelRequest', encodeMessage('signedChannelReply', reply))
    const message = ingress.admitSync(opened, verifyZip215)
    return isRejection(message) ? fail('bad-reply', message.code) : ok(message.value)
  }
  const reader = new ChannelReader({
    final: () => tree.final.header,
    mayHaveChanged: () => true,
    peers: () => Object.keys(links.peers),
    ask: (peer, request, take) =>
      service.answer(request, honest => take(admit(links.peers[peer].signed(honest, request.from)))),
    reportForgery: () => undefined
  })
  const read = (cursor: ChannelCursor | null = null) => {
    for (let steps = 0; steps < 20; steps++) {
      let step
      reader.read(ID, cursor, result => (step = result))
      if (!step.ok || step.value.progress === null) return step
    }
    throw new Error('The download does not end.')
  }
  finalise(room.post(0, 'a', 'one'))
  finalise(room.post(1, 'a', 'two'))
  return { room, links, finalise, read }
}

const BOTH_MESSAGES = { value: { messages: [{ text: 'one' }, { text: 'two' }] } }

describe('R21: a message that the validators have finalised', () => {
  it.each<[string, (room: Room) => Transaction]>([
    ['has no signature', room => ({ ...room.post(2, 'a', 'x'), signature: NO_SIGNATURE })],
    ['was signed by another agent', room => ({ ...room.post(3, 'a', 'x'), sender: room.key(2) })],
    [
      'was signed with another text',
      room => ({ ...room.post(2, 'a', 'x'), signature: room.post(2, 'a', 'y').signature })
    ],
    [
      'was signed for another channel',
      room => ({ ...room.post(2, 'a', 'x'), signature: room.post(2, 'b', 'x').signature })
    ],
    [
      'was signed for another room',
      room => signTransaction(new Uint8Array(32), room.post(2, 'a', 'x'), room.signers[2])
    ],
    [
      'repeats an earlier one under a new nonce',
      room => {
        const next = room.post(0, 'a', 'one')
        const earlier = signTransaction(room.network.networkId, { ...next, nonce: next.nonce - 1 }, room.signers[0])
        return { ...next, signature: earlier.signature }
      }
    ]
  ])('stops newcomers and earlier readers if it %s', (_, forge) => {
    const { room, finalise, read } = setUp({ server: HONEST })
    const { cursor } = read().value
    finalise(forge(room))
    finalise(room.post(1, 'a', 'three'))
    expect([read(cursor), read()]).toMatchObject([{ code: 'bad-signature' }, { code: 'bad-signature' }])
  })

  it('stops a reader if the server passes it off under the name of the channel for which it was signed', () => {
    const { room, links, finalise, read } = setUp({ server: HONEST })
    const { cursor } = read().value
    finalise({ ...room.post(2, 'a', 'x'), signature: room.post(2, 'b', 'x').signature })
    links.peers = { server: inEachBatch(() => ({ channel: utf8('b') })) }
    expect(read(cursor)).toMatchObject({ code: 'bad-signature' })
  })

  it('is accepted with a fee', () => {
    const { room, finalise, read } = setUp({ server: HONEST })
    finalise(signTransaction(room.network.networkId, { ...room.post(2, 'a', 'paid'), fee: 7n }, room.signers[2]))
    expect(read()).toMatchObject({ value: { cursor: { length: 3 } } })
  })
})

describe('peers that lie about signatures', () => {
  const LIARS = Object.entries({ STRIPPING, CORRUPTING, LURING })

  it.each(LIARS)('stop a reader that has nobody else (%s)', (_, liar) => {
    expect(setUp({ server: liar }).read()).toMatchObject({ code: 'bad-signature' })
  })

  it.each([...LIARS, ['REFUSING', REFUSING]])('do not stop a reader that also has an honest peer (%s)', (_, liar) => {
    expect(setUp({ server: liar, second: liar, third: HONEST }).read()).toMatchObject(BOTH_MESSAGES)
  })

  it('are not taken for proof of a forgery while another peer has not answered', () => {
    const { links, read } = setUp({ tab: CORRUPTING, server: SILENT })
    expect(read()).toMatchObject({ code: 'bad-reply' })
    links.peers.server = HONEST
    expect(read()).toMatchObject(BOTH_MESSAGES)
  })

  it('give a newcomer no message if they refuse to send the signatures', () => {
    expect(setUp({ server: REFUSING, tab: SILENT }).read()).toMatchObject({ code: 'signatures-unavailable' })
  })
})
