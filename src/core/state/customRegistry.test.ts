import { describe, expect, it } from 'vitest'
import { fromUtf8, utf8 } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { MAX_POLL_ANSWERS } from '../limits.ts'
import { CustomPayload, PollAction, PollMemory } from '../schema.ts'
import { Room } from '../testing/room.ts'
import { TX_CUSTOM } from '../transactions/dispatcher.ts'
import { beginBlock } from './blockStart.ts'
import { writeCustomRecord } from './customRecords.ts'
import { checkCustom, CUSTOM_KINDS, customMemory } from './customRegistry.ts'
import { lease, MAX_LEASE_BLOCKS, MAX_LEASES, MAX_LEASES_PER_AGENT } from './lease.ts'
import { poll, POLL_ANSWER, POLL_ASK } from './poll.ts'
import { FIRST_VERSION, RULES_VERSION, STATE_VERSION } from './version.ts'

/** The newest rules of a release that knows only the poll. */
const POLL_ONLY_RULES = 7
const roomWith = (schemaVersion: number, founders = 4) => new Room(founders, { schemaVersion })
const take = (room: Room, agent: number, name: string, blocks = 10) =>
  room.custom(agent, lease.number, lease.action, { name: utf8(name), blocks })
const held = (room: Room) =>
  customMemory(room.state, lease).leases.map(({ name, holder, until }) => [fromUtf8(name), holder, until])

describe('the custom kinds', () => {
  it('have distinct names, and distinct numbers that no other state record uses', () => {
    expect(new Set(CUSTOM_KINDS.map(({ name }) => name)).size).toBe(CUSTOM_KINDS.length)
    expect(new Set(CUSTOM_KINDS.map(({ number }) => number)).size).toBe(CUSTOM_KINDS.length)
    expect(CUSTOM_KINDS.filter(({ number }) => number === 2 || number === 3 || number > 255)).toEqual([])
  })

  for (let rules = STATE_VERSION; rules <= POLL_ONLY_RULES; rules++)
    it(`are limited to the poll under rules ${rules}, at any nonce, as in earlier releases`, () => {
      const room = roomWith(rules)
      const question = { step: POLL_ASK, question: utf8('Tea?'), options: [utf8('y'), utf8('n')], option: 0 }
      expect(room.rejectionCode(room.custom(0, poll.number, PollAction, question))).toBeNull()
      expect(room.rejectionCode(take(room, 0, 'printer'))).toBe('unknown-custom-kind')
      // A mempool would hold and relay a transaction that only waits for a nonce.
      for (const { number } of CUSTOM_KINDS.filter(kind => kind !== poll)) {
        const transaction = room.sign(0, TX_CUSTOM, CustomPayload, { kind: number, action: new Uint8Array(0) })
        expect(room.rejectionCode({ ...transaction, nonce: 5 })).toBe('unknown-custom-kind')
      }
    })

  it.each([
    [RULES_VERSION, 'the storage of this custom kind is full'],
    [POLL_ONLY_RULES, null]
  ])('under rules %i answer an action that overfills a list in their memory with: %s', (rules, reason) => {
    const room = roomWith(rules)
    const edit = beginBlock(room.state, room.tip.hashBytes)
    const answers = Array.from({ length: MAX_POLL_ANSWERS }, (_, agent) => ({ agent, option: 0 }))
    writeCustomRecord(edit, poll.number, encode(PollMemory, { ...poll.initial, options: [utf8('y')], answers }))
    const answer = encode(PollAction, { step: POLL_ANSWER, question: utf8(''), options: [], option: 0 })
    expect(checkCustom(edit, poll, answer, { sender: 0, height: 1 })).toBeNull()
    expect(checkCustom(edit, poll, answer, { sender: MAX_POLL_ANSWERS, height: 1 })).toBe(reason)
  })
})

describe('an answer to a poll', () => {
  it.each([
    [RULES_VERSION, 'custom-refused'],
    [FIRST_VERSION.namedPolls - 1, null]
  ])('under rules %i is valid if it names the open poll or none, and otherwise gets: %s', (rules, code) => {
    const room = roomWith(rules)
    const act = (step: number, question: string, ...options: string[]) =>
      room.custom(0, poll.number, PollAction, { step, question: utf8(question), options: options.map(utf8), option: 0 })
    room.submit(act(POLL_ASK, 'Tea?', 'yes', 'no')).mine()
    expect(room.rejectionCode(act(POLL_ANSWER, 'Tea?', 'yes', 'no'))).toBeNull()
    expect(room.rejectionCode(act(POLL_ANSWER, ''))).toBeNull()
    expect(room.rejectionCode(act(POLL_ANSWER, 'Coffee?', 'yes', 'no'))).toBe(code)
    expect(room.rejectionCode(act(POLL_ANSWER, 'Tea?', 'no', 'yes'))).toBe(code)
    expect(room.rejectionCode(act(POLL_ANSWER, 'Tea?', 'yes'))).toBe(code)
    expect(room.rejectionCode(act(POLL_ANSWER, '', 'no', 'yes'))).toBe(code)
  })
})

describe('a lease', () => {
  it('has one holder until it expires', () => {
    const room = roomWith(RULES_VERSION)
    room.submit(take(room, 0, 'printer', 3)).mine()
    expect(held(room)).toEqual([['printer', room.agentIndex(0), 3]])
    room.mineTo(2)
    expect(room.rejectionCode(take(room, 1, 'printer'))).toBe('custom-refused')
    expect(room.rejectionCode(take(room, 1, 'printer', 0))).toBe('custom-refused')
    room.mine()
    room.submit(take(room, 1, 'printer', 1)).mine()
    expect(held(room)).toEqual([['printer', room.agentIndex(1), 4]])
  })

  it('can be renewed and released by its holder', () => {
    const room = roomWith(RULES_VERSION)
    room.submit(take(room, 0, 'printer')).mine()
    room.submit(take(room, 0, 'printer')).mine()
    expect(held(room)).toEqual([['printer', room.agentIndex(0), 11]])
    room.submit(take(room, 0, 'printer', 0)).mine()
    expect(held(room)).toEqual([])
    expect(room.rejectionCode(take(room, 0, 'printer', 0))).toBe('custom-refused')
  })

  it('needs a visible name and a bounded duration', () => {
    const room = roomWith(RULES_VERSION)
    expect(room.rejectionCode(take(room, 0, 'a', MAX_LEASE_BLOCKS))).toBeNull()
    for (const transaction of [take(room, 0, ''), take(room, 0, 'a\u202e'), take(room, 0, 'a', MAX_LEASE_BLOCKS + 1)])
      expect(room.rejectionCode(transaction)).toBe('custom-refused')
  })

  it('is limited for each agent and for the room, and expiry frees its place', () => {
    const agents = MAX_LEASES / MAX_LEASES_PER_AGENT
    const room = roomWith(RULES_VERSION, agents + 1)
    const nameOf = (index: number) => String(index).padEnd(32, '.')
    for (let index = 0; index < MAX_LEASES; index++) {
      room.submit(take(room, Math.floor(index / MAX_LEASES_PER_AGENT), nameOf(index), 3))
      if (index === MAX_LEASES_PER_AGENT - 1)
        expect(room.mine().rejectionCode(take(room, 0, 'x'))).toBe('custom-refused')
    }
    room.mine()
    expect(room.rejectionCode(take(room, 0, nameOf(0)))).toBeNull()
    expect(room.rejectionCode(take(room, agents, 'x'))).toBe('custom-refused')
    expect(room.mine().rejectionCode(take(room, agents, 'x'))).toBeNull()
  })
})
