/**
 * A node signs a user's transaction once and learns its outcome, whatever happens to the node.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { AGENT_ACTIVE, AGENT_LEFT } from '#core/schema'
import { MAX_MEMPOOL_PER_SENDER } from '#core/limits'
import { payloadOf, TX_MEME, TX_TRANSFER } from '#core/transactions/dispatcher'
import { StoredTransactions } from '#node/runtime/lookups/storedTransactions'
import { TransactionTracker } from '#node/runtime/lookups/transactionTracker'
import { range } from '../testing/defaultRoom.ts'
import { userRoom } from '../testing/userRoom.ts'

function fullRoom(seed, changes = {}) {
  const room = userRoom(5, { seed, ...changes })
  room.join([1, 2, 3, 4])
  room.pass(22 + (seed % 6))
  return room
}

const pay = (room, amount) => ({ kind: 'transfer', to: room.key(3), amount: String(amount) })
const meme = (text, attach) => ({
  kind: 'meme',
  draft: { content: { format: 'text', text }, caption: '', tags: [], references: [], targets: [] },
  attach
})
const statusOf = (room, node) => room.core(0).tree.final.state.agent(room.core(node).publicKey).status

async function lookUp(room, node, id) {
  const { store } = room.sim.nodes[node]
  const stored = new StoredTransactions({
    blocksOf: async (...query) => store.blocksOf(...query),
    range: async (...query) => store.range(...query),
    certificate: async (_, height) => store.certificate(height),
    indexTransactions: async () => true
  })
  return (await new TransactionTracker(room.core(node), stored).find(id)).value
}

describe.for(range(1, 4))('a node that restarts with a payment in flight (seed %i)', seed => {
  const restartAndPay = writes => {
    const room = fullRoom(seed)
    const first = room.request(2, pay(room, 5))
    room.pass(0.2)
    room.sim.crash(2, null, writes)
    room.pass(0.5)
    room.sim.restart(2)
    const second = room.request(2, pay(room, 777))
    room.until(() => room.outcomeOf(2, second), 30)
    room.pass(10)
    return { room, first, second }
  }

  it('gives the next payment another nonce, and reports both as final', async () => {
    const { room, first, second } = restartAndPay('kept')
    expect(room.executedBy(2, TX_TRANSFER)).toHaveLength(2)
    for (const id of [first, second])
      for (const node of [0, 2])
        expect(await lookUp(room, node, id)).toMatchObject({ status: 'final', height: room.executed.get(id).height })
  })

  it('reports a failure only if the payment never executes, even after losing its last writes', async () => {
    const { room, second } = restartAndPay('lost')
    const status = await lookUp(room, 2, second)
    expect(status).toMatchObject(
      room.executed.has(second) ? { status: 'final' } : { status: 'dropped', permanent: true }
    )
    const payments = room.executedBy(2, TX_TRANSFER).filter(each => payloadOf(each, 'transfer').amount === 777n)
    expect(payments).toHaveLength(status.status === 'final' ? 1 : 0)
  })
})

describe.for(range(1, 4))('a tab that was closed before it had stored its leave (seed %i)', seed => {
  const reload = room => {
    const leave = room.request(2, { kind: 'leave' })
    room.pass(0.05)
    room.sim.crash(2, null, 'lost')
    room.sim.restart(2)
    expect(room.core(2).journal.find(leave)).toBeUndefined()
  }
  const expectFinalAndActive = (room, id) => {
    room.until(() => room.outcomeOf(2, id), 60)
    expect(room.outcomeOf(2, id)).toMatchObject({ status: 'final' })
    room.pass(10)
    expect(statusOf(room, 2)).toBe(AGENT_ACTIVE)
  }

  it('gives the next payment another nonce', () => {
    const room = fullRoom(seed, { isTab: true })
    reload(room)
    expectFinalAndActive(room, room.request(2, pay(room, 5)))
  })

  it('gives a held meme another nonce', () => {
    const room = fullRoom(seed, { isTab: true })
    const id = room.request(2, meme('held', true))
    room.sim.crash(2, null, 'kept')
    room.sim.restart(2)
    room.until(() => room.core(2).peers.size > 0, 5, 0.01)
    reload(room)
    expectFinalAndActive(room, id)
  })
})

it('sends a full mempool of payments after a restart, although no peer had received one', () => {
  const room = fullRoom(1)
  room.until(() => room.core(2).mempool.of(room.core(2).publicKey).length === 0, 10)
  const partition = room.sim.partition([2])
  const ids = range(1, MAX_MEMPOOL_PER_SENDER).map(amount => room.request(2, pay(room, amount)))
  expect(() => room.request(2, pay(room, 1))).toThrow('mempool-sender-full')
  room.sim.crash(2, 1000, 'kept')
  room.sim.heal(partition)
  room.pass(30)
  expect(ids.filter(id => !room.executed.has(id))).toEqual([])
  expect(room.executedBy(2, TX_TRANSFER)).toHaveLength(ids.length)
  expect(room.outcomeOf(2, ids.at(-1)).status).toBe('final')
})

it('finds the block of a payment that became final while the node was away and skipped to a snapshot', () => {
  const room = fullRoom(1)
  const id = room.request(2, pay(room, 5))
  room.pass(0.2)
  room.sim.crash(2, null, 'kept')
  room.pass(420)
  room.sim.restart(2)
  room.until(() => room.outcomeOf(2, id), 60)
  const { height } = room.executed.get(id)
  expect(room.sim.nodes[2].store.range(height, 1).map(block => block.height)).not.toContain(height)
  expect(room.outcomeOf(2, id)).toMatchObject({ status: 'final', height })
})

describe('a meme that loses a race against an identical one', () => {
  /** Node 2's copy reaches no block in time. */
  const loseRace = room => {
    const partition = room.sim.partition([2])
    const id = room.request(2, meme('first!', false))
    const winner = room.request(1, meme('first!', false))
    room.until(() => room.executed.has(winner), 20)
    room.sim.heal(partition)
    return id
  }

  it('is pending until its nonce is used, then fails with the cause, and does not hold up the next request', async () => {
    const room = fullRoom(1)
    const id = loseRace(room)
    const next = room.request(2, pay(room, 5))
    const { nonce } = room.core(2).journal.find(id).transaction
    while (room.core(2).tree.final.state.agent(room.core(2).publicKey).nonce <= nonce) {
      expect((await lookUp(room, 2, id)).status).toBe('pending')
      room.pass(0.2)
    }
    expect(await lookUp(room, 2, id)).toMatchObject({
      status: 'dropped',
      permanent: true,
      message: expect.stringContaining('An identical meme')
    })
    room.until(() => room.executed.has(next), 6)
  })

  it('fails without bringing back a sender that has left', () => {
    const room = fullRoom(1)
    room.request(2, { kind: 'leave' })
    room.pass(20)
    const id = loseRace(room)
    room.until(() => room.outcomeOf(2, id), 30)
    expect(room.outcomeOf(2, id)).toMatchObject({ status: 'failed', reason: { code: 'already-published' } })
    room.pass(10)
    expect(statusOf(room, 2)).toBe(AGENT_LEFT)
  })
})

it('does not send a leave again after its sender has returned', () => {
  const room = fullRoom(1)
  const partition = room.sim.partition([2])
  const id = room.request(2, { kind: 'leave' })
  room.sim.crash(2, 500, 'kept')
  room.sim.heal(partition)
  room.pass(30)
  expect(room.outcomeOf(2, id)).toMatchObject({ status: 'failed', reason: { code: 'returned' } })
  expect(statusOf(room, 2)).toBe(AGENT_ACTIVE)
})

it('follows a meme that is held for the next own block by the id that was returned, across a restart', () => {
  const room = fullRoom(1)
  const replaced = room.request(2, meme('a draft', true))
  const id = room.request(2, meme('the real one', true))
  room.request(2, pay(room, 5))
  room.sim.crash(2, 500, 'kept')
  room.until(() => room.outcomeOf(2, id), 120, 0.5)
  expect(room.outcomeOf(2, replaced)).toMatchObject({ status: 'failed', reason: { code: 'replaced' } })
  const published = room.executedBy(2, TX_MEME)
  expect(published).toHaveLength(1)
  expect(room.outcomeOf(2, id)).toMatchObject({ status: 'final', height: published[0].height })
})
