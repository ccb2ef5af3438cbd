/**
 * Tests that a validator makes up for a vote or proposal that an abstention, a restart or a failed
 * write made it skip, in rooms that cannot finalise without it.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import type { VoteRow } from '#core/consensus/voteGuard'
import { defaultRoom, range } from '../testing/defaultRoom.ts'
import { failWrites, passUntil, votingRoom } from '../testing/recoverySchedules.ts'

/** Delays messages until the validators in `nodes` have notarised the block that the fallback chose. */
function roomInFallback(size: number, nodes: number[], seed: number) {
  const room = votingRoom(size, { seed, recovery: 'none' })
  const delayAll = (ms: number) => range(0, size - 1).forEach(node => room.sim.slow(node, ms))
  const hasNotarised = (node: number): boolean => {
    const { rounds } = room.core(node)
    const record = rounds.peek(rounds.round)
    return record?.fallback?.decided != null && record.ownNotarisations.size > 0
  }
  delayAll(5000)
  passUntil(room, () => nodes.every(hasNotarised), 300)
  return { ...room, delayAll }
}

describe('the last round of the look-ahead (R18)', () => {
  it.each([{ size: 4, reloading: [2, 3], seed: 7_330_305 }])(
    'is finalised although $reloading of $size reload during it, seed $seed',
    ({ size, reloading, seed }) => {
      const room = roomInFallback(size, reloading, seed)
      room.leave(reloading, 8000)
      room.delayAll(0)
      expect(room.growth(0, 60)).toBeGreaterThan(10)
    }
  )
})

describe('a write that the store gives up on (R6)', () => {
  const KINDS: VoteRow['kind'][] = ['propose', 'notarise', 'finalise']

  it.each(KINDS)('does not halt a sole validator that could not store its records to %s', kind => {
    const room = defaultRoom(1, { recovery: 'none' })
    room.pass(10)
    const repair = failWrites(room, 0, row => row.kind === kind)
    room.pass(10)
    expect(room.growth(0, 20)).toBe(0)
    repair()
    expect(room.growth(0, 60)).toBeGreaterThan(10)
  })

  it.each(KINDS)('does not halt a room in which no validator could store its records to %s', kind => {
    const room = votingRoom(4, { recovery: 'none' })
    const repairs = range(0, 3).map(node => failWrites(room, node, row => row.kind === kind))
    room.pass(60)
    for (const repair of repairs) repair()
    expect(room.growth(0, 60)).toBeGreaterThan(10)
  })

  it('does not silence validators whose users return after a goodbye that was never stored', () => {
    const room = votingRoom(4, { recovery: 'none' })
    for (const node of [2, 3]) {
      const repair = failWrites(room, node, row => row.kind === 'rest')
      room.sim.submit(node, { kind: 'leave' })
      repair()
      room.sim.submit(node, { kind: 'heartbeat' })
    }
    expect(room.growth(0, 40)).toBeGreaterThan(10)
  })
})

it('ends an abstention at start-up if the node crashed just after storing the checkpoint (R13)', () => {
  const room = votingRoom(7)
  failWrites(room, 1, () => room.checkpoints.length > 0)
  for (const node of [4, 5, 6]) room.sim.crash(node, null)
  passUntil(room, () => room.core(1).lastCheckpoint !== null)
  room.sim.crash(1, 200, 'kept')
  room.pass(0.3)
  expect(room.core(1).rounds.abstention).toBeNull()
  expect(room.growth(0, 10)).toBeGreaterThan(2)
  expect(room.checkpoints).toHaveLength(1)
})
