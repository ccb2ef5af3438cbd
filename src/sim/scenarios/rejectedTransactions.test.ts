/**
 * A light node's transaction that the chain rejects must not hold up its later ones. The checkers verify T1 to T3.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { MAX_SUBMIT_TRANSACTIONS } from '#core/limits'
import { AGENT_LEFT, AllianceReferencePayload } from '#core/schema'
import { TX_ALLIANCE_SIGN } from '#core/transactions/dispatcher'
import { composeIntent, transferOf } from '#node/transactions/payloads'
import { defaultRoom, range } from '../testing/defaultRoom.ts'
import { LightArrivals } from '../workloads/lightArrivals.ts'

const PHONE = 'Phone 1'
/** The most blocks for which rejected transactions may delay a later one. */
const MAX_DELAY_BLOCKS = 8
/** It ends a test whose room has stalled. */
const MAX_BLOCK_MS = 20_000

const mistypedPayment = (number: number) => transferOf(new Uint8Array(32).fill(number), 1n)

/** Returns a room of four validators and a registered light node. Node 4 has not joined. */
function roomWithPhone(follows: boolean) {
  const room = defaultRoom(5)
  room.join(range(1, 3))
  const arrivals = new LightArrivals(room.sim, [{ at: 1000, until: Infinity, home: 1, follows }])
  const pass = (seconds: number) => arrivals.runUntil(room.sim.now + seconds * 1000)
  pass(60)
  const { account } = arrivals.coreOf(PHONE)
  const key = (node: number) => room.sim.nodes[node].signer.publicKey
  return {
    ...room,
    pass,
    account,
    payment: (node: number, amount = 5n) => transferOf(key(node), amount),
    /** @returns the transaction's journal entry */
    submit(intent) {
      const before = account.journal.entries.length
      arrivals.submit(PHONE, intent)
      expect(account.journal.entries).toHaveLength(before + 1)
      return account.journal.entries.at(-1)
    },
    passBlocks(count: number) {
      const height = room.height(0) + count
      const deadline = room.sim.now + count * MAX_BLOCK_MS
      while (room.height(0) < height && room.sim.now < deadline) pass(0.1)
      expect(room.height(0)).toBeGreaterThanOrEqual(height)
    },
    isRegistered: (node: number) => room.core(0).tree.final.state.agent(key(node)) !== null
  }
}

const reasonOf = ({ outcome }) => outcome?.reason?.code

describe.for([
  ['follows a server', true],
  ['polls its peers', false]
])('a light node that %s', ([, follows]) => {
  it.each([1, 3, MAX_SUBMIT_TRANSACTIONS + 4])('cancels %i mistyped payments together, with their reason', count => {
    const room = roomWithPhone(follows)
    const before = room.height(0)
    const mistyped = range(1, count).map(number => room.submit(mistypedPayment(number)))
    const next = room.submit(room.payment(0))
    room.passBlocks(3 * MAX_DELAY_BLOCKS)
    expect(next.outcome?.height).toBeLessThanOrEqual(before + MAX_DELAY_BLOCKS)
    expect(mistyped.map(reasonOf)).toEqual(mistyped.map(() => 'bad-recipient'))
    expect(room.account.known.record.status).toBe(AGENT_LEFT)
  })

  it('cancels only the rejected transactions of a backlog, each with its own reason', () => {
    const room = roomWithPhone(follows)
    const before = room.height(0)
    const unknownAlliance = composeIntent(TX_ALLIANCE_SIGN, AllianceReferencePayload, { alliance: new Uint8Array(32) })
    const intents = [unknownAlliance, room.payment(1), mistypedPayment(1), room.payment(2)]
    const backlog = intents.map(intent => room.submit(intent))
    room.passBlocks(3 * MAX_DELAY_BLOCKS)
    expect(backlog.map(reasonOf)).toEqual(['unknown-alliance', undefined, 'bad-recipient', undefined])
    expect(backlog.at(-1).outcome?.height).toBeLessThanOrEqual(before + MAX_DELAY_BLOCKS)
  })

  it.each([0, 1, 2])('pays a key that starts to register %i blocks later', blocks => {
    const room = roomWithPhone(follows)
    const payment = room.submit(room.payment(4))
    room.passBlocks(blocks)
    expect(room.isRegistered(4)).toBe(false)
    room.join([4])
    room.passBlocks(20)
    expect(payment.outcome?.status).toBe('final')
  })

  it('accepts payments during a partition, and cancels only the mistyped one afterwards', () => {
    const room = roomWithPhone(follows)
    const partition = room.sim.partition([1])
    const backlog = [mistypedPayment(1), room.payment(2)].map(intent => room.submit(intent))
    room.pass(30)
    room.sim.heal(partition)
    room.passBlocks(30)
    expect(backlog.map(({ outcome }) => outcome?.status)).toEqual(['failed', 'final'])
    expect(reasonOf(backlog[0])).toBe('bad-recipient')
  })
})
