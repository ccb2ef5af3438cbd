/** @module-tag slow */
/** Tests the goodbye of a validator that is a round ahead of the authority (R13, R14). */
import { expect, it } from 'vitest'
import { FAMILIES } from '#core/families/registry'
import { Random } from '../engine/random.ts'
import { defaultRoom, range } from '../testing/defaultRoom.ts'

it.each(FAMILIES.map(({ name }) => name))('a %s room recovers if only the leaver saw the last quorum', family => {
  const random = new Random(1, 0)
  let drops: ((from: number, to: number, kind: string) => boolean) | null = null
  const room = defaultRoom(5, { family, recovery: 'proven' }, [], {
    randomFor: () => random,
    // After failed requests, the authority can pass over the leaver for longer than it stays.
    withholds: (_, kind) => drops !== null && kind === 'roundsReply',
    intercept(from, to, { reading: { decoded } }) {
      const isSilenced = decoded.ok && drops?.(from, to, decoded.value.kind) === true
      return { random, changed: null, isLost: false, isSilenced, isDouble: false, lateMs: 0, sent() {} }
    }
  })
  const round = (node: number) => room.core(node).rounds.round
  room.join(range(1, 4))
  room.pass(60)
  const stuck = round(1) + 1
  while (range(0, 4).some(node => room.height(node) < stuck - 1)) room.pass(0.01)

  // The network fails in the middle of a round, whose votes reach only node 1.
  drops = (_, to, kind) => (kind === 'vote' || round(1) > stuck) && to !== 1
  while (round(1) === stuck) room.pass(0.01)
  drops = () => true
  for (const node of [2, 3]) room.sim.crash(node, null, 'kept')
  room.pass(30)
  drops = (_, __, kind) => kind !== 'presence'
  room.pass(3)
  expect([round(0), round(1)]).toEqual([stuck, stuck + 1])

  drops = () => false
  room.leave([1])
  room.pass(5)
  expect(room.height(0)).toBeGreaterThan(stuck)
  expect(room.growth(0, 10)).toBeGreaterThan(0)
  room.pass(45)
  expect(room.checkpoints).toHaveLength(1)
})
