import { describe, expect, it } from 'vitest'
import { executeBlock } from '../chain/execute.ts'
import { transactionRoot } from '../crypto/signing.ts'
import { verifyZip215 } from '../crypto/ed25519.ts'
import { toHex, utf8 } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import {
  CHANNEL_IDLE_MS,
  MAX_BLOCK_POSTS,
  MAX_BLOCK_POSTS_PER_SENDER,
  MAX_CHANNEL_LENGTH,
  MAX_CHANNELS,
  MAX_CHANNELS_PER_AGENT,
  MAX_POST_BYTES
} from '../limits.ts'
import { branchOf } from '../proofs/merkleBranch.ts'
import { State, TransferPayload } from '../schema.ts'
import { channelHeads, findChannel, writeChannel } from '../state/channels.ts'
import { writeCustomRecord } from '../state/customRecords.ts'
import { checkWitness, makeWitness } from '../state/witness.ts'
import { makeBlock } from '../testing/network.ts'
import { Room } from '../testing/room.ts'
import { checkTransaction, TX_POST, TX_TRANSFER } from '../transactions/dispatcher.ts'
import { batchesOf, EMPTY_DIGEST, nextDigest } from './batches.ts'
import { openChannelProof, proveChannel } from './channelProof.ts'
import { ChannelHead, channelId, PostPayload } from './schema.ts'

const idOf = (name: string) => channelId(utf8(name))
const headOf = (room: Room, name: string) => findChannel(room.state, idOf(name))?.head
const range = (length: number) => Array.from({ length }, (_, i) => i)

function open(room: Room, agent: number, count: number): void {
  for (const i of range(count)) {
    room.submit(room.post(agent, `of-${agent}-${i}`, 'hello'))
    if ((i + 1) % MAX_BLOCK_POSTS_PER_SENDER === 0 || i === count - 1) room.mine()
  }
}

function passADay(room: Room): void {
  room.tip = makeBlock(room.network, room.tip, { timestamp: room.state.timestamp + CHANNEL_IDLE_MS + 120_000 })
}

/** Agent 0 has opened the first channel, agents 1 to 10 all others, and none has had a message for a day. */
function crowdedRoom(parameters = {}): Room {
  const room = new Room(12, parameters)
  open(room, 0, 1)
  for (const agent of range(9)) open(room, agent + 1, MAX_CHANNELS_PER_AGENT)
  open(room, 10, MAX_CHANNELS_PER_AGENT - 1)
  passADay(room)
  return room
}

/** Returns the code with which a transaction is rejected after the room has been idle. */
function codeAfter(room: Room, idleMs: number, transaction) {
  const state = room.state.edit()
  state.chain.timestamp += idleMs
  const { genesis, networkId } = room.network
  return checkTransaction({ state, height: room.next, genesis, networkId }, transaction)?.code ?? null
}

describe('R21, channels', () => {
  it('commits to the length of each channel and to its messages in order', () => {
    // The golden bytes below depend on the whole genesis.
    const room = new Room(4, { schemaVersion: 9, epochLength: 2, lookahead: 2, committeeSize: 0 })
    const first = room
      .submit(room.post(0, 'a', 'one'))
      .submit(room.post(1, 'b', 'other'))
      .submit(room.post(0, 'a', 'two'))
      .mine().tip
    const second = room
      .mine()
      .submit(room.post(2, 'a', 'three'))
      .mine().tip
    const batches = [first, second].map(({ header, transactions }) =>
      batchesOf(header, transactions!, room.state).get(toHex(idOf('a')))
    )
    expect(batches.flatMap(({ posts }) => posts.map(({ text }) => text))).toEqual(['one', 'two', 'three'].map(utf8))
    expect(headOf(room, 'a')).toMatchObject({
      length: 3,
      openedAt: 1,
      digest: batches.reduce(nextDigest, EMPTY_DIGEST)
    })
    expect(headOf(room, 'b')).toMatchObject({ length: 1, opener: room.agentIndex(1) })
    // The encoding is part of the protocol.
    expect(toHex(encode(ChannelHead, headOf(room, 'a')))).toMatchInlineSnapshot(
      `"d505f889ec4763b0867a6e8f51fa4f1f0300000001000000000000001555b00174ba6e09d9d853669fd3f192280b0f604dc8fee1ba5ac847eeb3fbf80a221af8"`
    )
  })

  it('rejects a bad name, bytes that are not text, and any message under rules 8', () => {
    const room = new Room(4)
    for (const name of ['', '..', '-x', 'a b', 'a/b', 'ü', 'a\n'])
      expect(room.rejectionCode(room.post(0, name, 'x'))).toBe('bad-post')
    const notText = room.sign(0, TX_POST, PostPayload, { channel: utf8('a'), text: Uint8Array.of(0xff) })
    expect(room.rejectionCode(notText)).toBe('bad-post')
    expect(room.rejectionCode(room.post(0, 'a', 'x'.repeat(MAX_POST_BYTES)))).toBeNull()
    expect(room.rejectionCode(room.post(0, 'a', 'x'.repeat(MAX_POST_BYTES + 1)))).not.toBeNull()
    const older = new Room(4, { schemaVersion: 8 })
    expect(older.rejectionCode(older.post(0, 'a', 'x'))).toBe('unknown-transaction')
  })

  it('leaves space in a block for payments, however many of the largest messages wait', { tags: 'slow' }, () => {
    const room = new Room(24)
    const waiting = []
    const add = transaction => waiting.push(transaction) && room.submit(transaction)
    for (const agent of range(23)) for (const _ of range(20)) add(room.post(agent, 'c'.repeat(64), 'x'.repeat(512)))
    for (const _ of range(190)) add(room.sign(23, TX_TRANSFER, TransferPayload, { to: room.key(0), amount: 1n }))
    const included = makeBlock(room.network, room.tip, { transactions: waiting }).transactions
    const posts = included.filter(({ kind }) => kind === TX_POST)
    expect([posts.length, included.length - posts.length]).toEqual([MAX_BLOCK_POSTS, 190])
    expect(Math.max(...posts.map(({ nonce }) => nonce))).toBe(MAX_BLOCK_POSTS_PER_SENDER - 1)
  })

  it('rejects a block in which one sender exceeds its share', () => {
    const room = new Room(4)
    const posts = range(MAX_BLOCK_POSTS_PER_SENDER + 1).map(() => {
      const post = room.post(0, 'a', 'x')
      room.submit(post)
      return post
    })
    const { header, transactions } = makeBlock(room.network, room.tip, { transactions: posts })
    expect(transactions).toHaveLength(MAX_BLOCK_POSTS_PER_SENDER)
    const greedy = { ...header, txRoot: transactionRoot(posts) }
    expect(executeBlock(room.network.rules, room.state, room.tip.hashBytes, greedy, posts)).toMatchObject({
      code: 'too-many-posts'
    })
  })

  it('limits the channels of one agent, until one of them has been idle for a day', () => {
    const room = new Room(4)
    open(room, 0, MAX_CHANNELS_PER_AGENT)
    const further = room.post(0, 'further', 'x')
    expect(room.rejectionCode(further)).toBe('too-many-channels')
    expect(room.rejectionCode(room.post(0, 'of-0-0', 'x'))).toBeNull()
    expect(room.rejectionCode(room.post(1, 'further', 'x'))).toBeNull()
    expect(codeAfter(room, CHANNEL_IDLE_MS - 60_000, further)).toBe('too-many-channels')
    expect(codeAfter(room, CHANNEL_IDLE_MS + 60_000, further)).toBeNull()
  })

  it('replaces the idlest channel that only its opener has used, and never a shared one', () => {
    const room = new Room(4)
    room.submit(room.post(1, 'of-another', 'x')).mine()
    for (const agent of [0, 2, 0]) room.submit(room.post(agent, 'shared', 'x')).mine()
    for (const text of ['x', 'y']) room.submit(room.post(0, 'own', text)).mine()
    passADay(room)
    open(room, 0, MAX_CHANNELS_PER_AGENT - 1)
    expect(headOf(room, 'own')).toMatchObject({ length: 2 })
    room.submit(room.post(0, 'further', 'x')).mine()
    expect(['of-another', 'shared', 'own', 'further'].map(name => headOf(room, name)?.length)).toEqual([
      1,
      3,
      undefined,
      1
    ])
    expect(room.rejectionCode(room.post(0, 'one-more', 'x'))).toBe('too-many-channels')
  })

  it('encodes a shared channel without an opener', () => {
    const room = new Room(4, { schemaVersion: 12 })
    room.submit(room.post(0, 'a', 'x'), room.post(1, 'a', 'y')).mine()
    expect(toHex(encode(ChannelHead, headOf(room, 'a')))).toMatchInlineSnapshot(
      `"d505f889ec4763b0867a6e8f51fa4f1f0200000001000000ffffffff1555b001bcdef7f1345d634d7dd5ce4cb461a75f1128109b543060dd335f2f1458209729"`
    )
  })

  it('lets no stranger use up an agent’s share by posting to its channels', () => {
    const room = new Room(4)
    open(room, 0, MAX_CHANNELS_PER_AGENT)
    room.submit(room.post(1, 'of-0-0', 'x')).mine()
    expect(room.rejectionCode(room.post(0, 'further', 'x'))).toBeNull()
  })

  it('lets no crowd of keys evict a channel from a full room', { tags: 'slow' }, () => {
    const room = crowdedRoom()
    expect(room.rejectionCode(room.post(11, 'further', 'x'))).toBe('too-many-channels')
    room.submit(room.post(1, 'further', 'x')).mine()
    expect(['of-0-0', 'of-1-0', 'further'].map(name => headOf(room, name)?.length)).toEqual([1, undefined, 1])
    expect(channelHeads(room.state)).toHaveLength(MAX_CHANNELS)
  })

  it('under rules 11, lets a stranger evict the idlest channel of a full room', { tags: 'slow' }, () => {
    const room = crowdedRoom({ schemaVersion: 11 })
    room.submit(room.post(11, 'further', 'x')).mine()
    expect(['of-0-0', 'of-1-0', 'further'].map(name => headOf(room, name)?.length)).toEqual([undefined, 1, 1])
  })

  it('under rules 11, replaces the opener’s idlest channel at its own limit, even if others use it', () => {
    const room = new Room(4, { schemaVersion: 11 })
    room.submit(room.post(1, 'idlest', 'x')).mine()
    room.submit(room.post(0, 'shared', 'x'), room.post(2, 'shared', 'y')).mine()
    passADay(room)
    open(room, 0, MAX_CHANNELS_PER_AGENT - 1)
    expect(findChannel(room.state, idOf('shared'))).not.toBeNull()
    room.submit(room.post(0, 'further', 'x')).mine()
    expect(findChannel(room.state, idOf('shared'))).toBeNull()
    expect(findChannel(room.state, idOf('idlest'))).not.toBeNull()
    expect(channelHeads(room.state)).toHaveLength(MAX_CHANNELS_PER_AGENT + 1)
  })

  it('proves each channel of a full room', { tags: 'slow' }, () => {
    const room = crowdedRoom()
    for (const head of channelHeads(room.state))
      expect(openChannelProof(proveChannel(room.state, head.id), head.id, room.state.root)).toEqual({
        ok: true,
        value: { head }
      })
    const absent = openChannelProof(proveChannel(room.state, idOf('none')), idOf('none'), room.state.root)
    expect(absent).toMatchObject({ value: { head: null, others: { length: MAX_CHANNELS } } })
  })

  it('rejects a message to a full channel', () => {
    const room = new Room(4)
    room.submit(room.post(0, 'a', 'x')).mine()
    const state = room.state.edit()
    writeChannel(state, 0, { ...headOf(room, 'a'), length: MAX_CHANNEL_LENGTH })
    const { genesis, networkId } = room.network
    expect(checkTransaction({ state, height: 2, genesis, networkId }, room.post(1, 'a', 'x'))?.code).toBe(
      'channel-full'
    )
  })

  it('lets a light node execute a block of messages from its witness', () => {
    const room = new Room(4)
    const parent = room.submit(room.post(0, 'a', 'x')).mine().state
    const { header, signature, transactions } = room.submit(room.post(1, 'a', 'y'), room.post(2, 'b', 'z')).mine().tip
    const block = { header, signature, transactions }
    const witness = makeWitness(room.network.rules, parent, block)
    expect(checkWitness(room.network.rules, parent.root, block, witness.value, verifyZip215)).toEqual({
      ok: true,
      value: header.stateRoot
    })
  })
})

describe('the proof of a channel', () => {
  const room = new Room(4)
  const before = room.state
  room.submit(room.post(0, 'a', 'x'), room.post(1, 'b', 'y')).mine()
  const { state } = room

  it('cannot hide a channel, or show another channel or state in its place', () => {
    const opens = proof => openChannelProof(proof, idOf('a'), state.root).ok
    const honest = proveChannel(state, idOf('a'))
    expect(opens(honest)).toBe(true)
    expect(opens(proveChannel(state, idOf('b')))).toBe(false)
    expect(opens(proveChannel(state, idOf('none')))).toBe(false)
    expect(opens(proveChannel(before, idOf('a')))).toBe(false)
    expect(opens({ present: [], absent: [] })).toBe(false)
    const [present] = honest.present
    for (const change of [{ head: { ...present.head, length: 0 } }, { record: 200 }, { entry: 200 }, { siblings: [] }])
      expect(opens({ present: [{ ...present, ...change }], absent: [] })).toBe(false)
  })

  it('does not take the bytes of another record for an entry', () => {
    const head = { ...headOf(room, 'a'), length: 7 }
    const edit = state.edit()
    writeCustomRecord(edit, 1, encode(ChannelHead, head))
    const forged = edit.finish()
    const record = forged.view.social.custom.length - 1
    const { gindex } = State.getPathInfo(['social', 'custom', record, 'data'])
    const present = [{ record, entry: 0, head, siblings: branchOf(forged.view.node, gindex * 128n) }]
    expect(openChannelProof({ present, absent: [] }, head.id, forged.root).ok).toBe(false)
  })
})
