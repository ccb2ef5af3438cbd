/** Tests that an anchored room (R23) resumes by itself after any number of validators have gone. */
import { describe, expect, it } from 'vitest'
import { transferOf } from '#node/transactions/payloads'
import { anchorState } from '#node/views/anchorState'
import { pauseView } from '#node/views/pauseView'
import { anchoredRoom } from '../testing/anchoredRoom.ts'
import { range } from '../testing/defaultRoom.ts'

/** The virtual seconds within which the README promises that a room resumes. */
const RESUME_SECONDS = 20

/** Vision's lottery and spacetime's plots count a newcomer only after up to 32 blocks. */
const MATURITY_SECONDS = 80
const FAMILIES = ['chaos', 'midnight', 'spacetime', 'vision']

const lastOf = (members, count) => range(members - count, members - 1)

function loseAndResume(members, gone, changes = {}) {
  const room = anchoredRoom(members, changes)
  if (['vision', 'spacetime'].includes(changes.family)) room.pass(MATURITY_SECONDS)
  for (const node of lastOf(members, gone)) room.sim.crash(node, null)
  room.resume(0, RESUME_SECONDS)
  expect(room.growth(0, 20)).toBeGreaterThan(2)
  expect(room.checkpoints.length).toBeGreaterThan(0)
}

describe('a room whose members vanish without a goodbye', () => {
  it.each([5, 7, 11, 12])('resumes when they are %i of 12', gone => loseAndResume(13, gone))

  it.each([12, 18, 27])('resumes when they are %i of 30', { tags: 'slow' }, gone => loseAndResume(31, gone))

  it.each([12, 19, 20])('resumes when they are %i of 20, who take turns on 8 seats', { tags: 'slow' }, gone =>
    loseAndResume(21, gone, { committeeSize: 8 })
  )

  it.each(FAMILIES)('resumes under %s when no peer is left', family => loseAndResume(6, 5, { family }))

  it.each(FAMILIES.flatMap(family => [27, 30].flatMap(gone => [1, 2, 3].map(seed => [family, gone, seed]))))(
    'resumes under %s when they are %i of 30 (seed %i)',
    { tags: 'slow' },
    (family, gone, seed) => loseAndResume(31, gone, { family, seed })
  )
})

it('a room resumes when most of its voters stay connected and do not vote', () => {
  const idle = lastOf(13, 9)
  const room = anchoredRoom(
    13,
    { byzantine: 9 },
    idle.map(node => ({ kind: 'liar', node, lie: 'silent', at: 1e9 }))
  )
  room.secondsUntil(() => room.core(0).rounds.lag === 0, 2)
  for (const node of idle) room.sim.nodes[node].adversary.isActive = true
  const before = room.height(0)
  room.secondsUntil(() => room.height(0) > before + 1, RESUME_SECONDS)
})

describe('while the server is away', () => {
  it.each([1, 5, 30, 300])(
    'for %i s, nothing becomes final, and the same room then resumes with its payments',
    seconds => {
      const room = anchoredRoom(7)
      const { sim } = room
      sim.crash(0, null, 'lost')
      room.pass(0.5)
      const to = sim.nodes[2].signer.publicKey
      const { value } = sim.give(1, { type: 'submit', intent: transferOf(to, 1000n) })
      expect(room.growth(1, seconds)).toBe(0)
      sim.restart(0)
      room.resume(1, RESUME_SECONDS)
      room.secondsUntil(() => room.core(1).journal.find(value.id).outcome?.status === 'final', 10)
      expect(room.growth(1, 20)).toBeGreaterThan(5)
      expect(room.voters()).toBe(7)
    }
  )

  it('the others know what they are waiting for', () => {
    const room = anchoredRoom(5)
    const state = () => anchorState(room.core(1), room.sim.now)
    expect(state()).toBe('seated')
    room.sim.crash(0, null)
    room.secondsUntil(() => state() === 'awaited', 15)
    room.pass(90)
    expect(pauseView(room.core(1), room.sim.now, () => '').cause).toBe('anchor')
    room.sim.restart(0)
    room.secondsUntil(() => state() === 'seated', 10)
  })

  it('everyone else may leave, and the server resumes alone', () => {
    const room = anchoredRoom(7)
    room.sim.crash(0, null)
    room.pass(20)
    for (const node of range(1, 6)) room.sim.crash(node, null)
    room.sim.restart(0)
    room.resume(0, RESUME_SECONDS)
  })
})

it('a restored anchor signs no finalisation and no checkpoint', () => {
  const room = anchoredRoom(5)
  room.sim.crash(0, null, 'kept')
  room.sim.nodes[0].store.wipe(true)
  for (const node of range(1, 4)) room.sim.crash(node, null)
  room.sim.restart(0)
  expect([room.growth(0, 60), room.checkpoints]).toEqual([0, []])
})
