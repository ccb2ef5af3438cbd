/**
 * A user may act on something that is only in a tentative block. When the stall ends, that block is
 * abandoned, and the action is invalid until another block includes what it depends on.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { signTransaction } from '#core/crypto/signing'
import { AGENT_ACTIVE } from '#core/schema'
import { recentMemes } from '#core/state/memes'
import { TX_HEARTBEAT, TX_TRANSFER } from '#core/transactions/dispatcher'
import { SocialViewCache } from '#node/social/socialView'
import { payloadOf } from '#node/transactions/payloads'
import { range } from '../testing/defaultRoom.ts'
import { userRoom } from '../testing/userRoom.ts'

const TERMS = {
  durationBlocks: 5000,
  supportVote: false,
  exclusive: true,
  memeBoost: 0,
  rewardShare: 0,
  breakPenalty: 100
}
const DRAFT = { content: { format: 'text', text: 'split brain' }, caption: '', tags: [], references: [], targets: [] }

const social = (room, node) => new SocialViewCache(room.core(node)).view()
const headBalance = (room, node, of = node) => room.core(node).agent(room.core(of).publicKey)?.balance
const finalBalance = (room, node): bigint => room.core(node).tree.final.state.agent(room.core(node).publicKey).balance
const pay = (room, to, amount) => ({ kind: 'transfer', to: room.key(to), amount: String(amount) })

/**
 * Each case starts something on node 2's side of the partition. It returns a function that gives
 * node 2's answer while the head shows the cause.
 */
const CASES = {
  'accepting an offer'(room) {
    room.request(1, { kind: 'propose-alliance', members: [room.key(2)], purpose: 'defence', terms: TERMS })
    return () => social(room, 2).alliances.map(({ id }) => ({ kind: 'accept-alliance', alliance: id }))[0]
  },
  'reacting to a meme'(room) {
    room.request(1, { kind: 'meme', draft: DRAFT, attach: false })
    const memes = () => [...recentMemes(room.core(2).head().state)]
    return () => memes().map(({ id }) => ({ kind: 'react', meme: toHex(id), reaction: 'love' }))[0]
  },
  'answering a poll'(room) {
    const poll = { question: 'Lunch?', options: ['now', 'later'] }
    room.request(1, { kind: 'poll', ...poll })
    return () => social(room, 2).poll && { kind: 'answer', option: 0, poll }
  },
  'spending a payment'(room) {
    const [own, received] = [finalBalance(room, 2), finalBalance(room, 1) - 5000n]
    room.request(1, pay(room, 2, received))
    return () => headBalance(room, 2) >= own + received && pay(room, 3, own + received - 5000n)
  },
  'paying a newcomer'(room) {
    room.join([4])
    return () => headBalance(room, 2, 4) !== undefined && pay(room, 4, 10)
  }
}

/**
 * Splits four validators in half. The result depends on where that falls between two heartbeats. Each
 * half has a server, because a newcomer can join only through one.
 */
function splitRoom(seed) {
  const room = userRoom(5, { seed, servers: 2 })
  room.join([1, 2, 3])
  room.pass(24 + 2 * (seed % 8))
  room.sim.partition([1, 2, 4])
  room.pass(3)
  return room
}

function expectExecuted(room, node, id) {
  room.until(() => room.outcomeOf(node, id), 90, 0.5)
  expect(room.outcomeOf(node, id)).toMatchObject({ status: 'final', height: room.executed.get(id)?.height })
}

describe.for(Object.keys(CASES))('%s during a partition', name => {
  const answerOnceShown = room => {
    const answer = CASES[name](room)
    room.until(answer, 40)
    return answer
  }

  it.for([...range(1, 8).map(seed => [seed, seed % 2 === 0 ? 0.1 : 20]), [9, 200], [10, 200]])(
    'is final under its own id (seed %i, healed %i s later)',
    ([seed, seconds]) => {
      const room = splitRoom(seed)
      const id = room.request(2, answerOnceShown(room)())
      room.pass(seconds)
      room.sim.heal('all')
      expectExecuted(room, 2, id)
    }
  )

  it.for(range(11, 14))('is accepted just as the stall ends and the head loses the cause (seed %i)', seed => {
    const room = splitRoom(seed)
    const answer = answerOnceShown(room)
    const request = answer()
    room.pass(2)
    room.sim.heal('all')
    room.until(() => !answer(), 20, 0.02)
    expectExecuted(room, 2, room.request(2, request))
  })

  it.for(range(15, 17))('is final although its sender reloads before the partition heals (seed %i)', seed => {
    const room = splitRoom(seed)
    const id = room.request(2, answerOnceShown(room)())
    room.pass(3)
    room.sim.crash(2, 500, 'kept')
    room.pass(1)
    room.sim.heal('all')
    expectExecuted(room, 2, id)
  })
})

it.for(range(1, 4))('ten payments that each spend the one before are all final (seed %i)', seed => {
  const room = splitRoom(seed)
  const amount = finalBalance(room, 1) + finalBalance(room, 2) - 10_000n
  const payments = [[2, room.request(2, pay(room, 1, finalBalance(room, 2) - 5000n))]]
  for (const from of range(1, 10).map(hop => 2 - (hop % 2))) {
    const { sender, nonce } = room.core(3 - from).journal.entries.at(-1).transaction
    room.until(() => room.core(from).agent(sender).nonce > nonce, 40)
    payments.push([from, room.request(from, pay(room, 3 - from, amount))])
  }
  room.sim.heal('all')
  for (const [from, id] of payments) expectExecuted(room, from, id)
})

it.for(range(1, 3))('an acceptance fails with its reason if the offer never returns (seed %i)', seed => {
  const room = userRoom(7, { seed })
  room.join(range(1, 6))
  room.pass(24 + 2 * seed)
  room.sim.partition([1, 2])
  const answer = CASES['accepting an offer'](room)
  // The same key uses the offer's nonce on the other side, which has a quorum.
  const { sender, nonce } = room.core(1).journal.entries[0].transaction
  const { payload } = payloadOf({ kind: 'heartbeat' }, room.core(0).tree.final, 0).value
  const rival = { kind: TX_HEARTBEAT, sender, nonce, fee: 0n, payload }
  const value = signTransaction(room.core(0).networkId, rival, room.sim.nodes[1].signer)
  room.sim.give(0, { type: 'gossip', from: '3', message: { kind: 'transaction', value } })
  room.until(answer, 40)
  const id = room.request(2, answer())
  const next = room.request(2, pay(room, 3, 7))
  room.until(() => room.core(0).tree.final.state.agent(sender).nonce > nonce, 60)
  room.sim.heal('all')
  room.until(() => room.outcomeOf(2, id), 60, 0.5)
  expect(room.outcomeOf(2, id)).toMatchObject({ status: 'failed', reason: { code: 'unknown-alliance' } })
  expect(room.core(1).journal.entries[0].outcome).toMatchObject({ status: 'failed', reason: { code: 'nonce-used' } })
  expectExecuted(room, 2, next)
  room.pass(20)
  expect(room.executed.has(id)).toBe(false)
  expect(room.executedBy(2, TX_TRANSFER)).toHaveLength(1)
  expect(room.core(0).agent(room.core(2).publicKey).status).toBe(AGENT_ACTIVE)
})
