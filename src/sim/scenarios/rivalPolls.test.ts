/** Both sides of a partition ask a poll, and only one of the polls survives. */
import { expect, it } from 'vitest'
import { fromUtf8 } from '#core/encoding/bytes'
import { customMemory } from '#core/state/customRegistry'
import { poll } from '#core/state/poll'
import { range } from '../testing/defaultRoom.ts'
import { userRoom } from '../testing/userRoom.ts'

it('an answer to the abandoned poll fails, and does not count for the other', { tags: 'slow' }, () => {
  const room = userRoom(7, { seed: 1 })
  const pollAt = (node: number) => customMemory(room.core(node).head().state!, poll)
  const questionAt = (node: number) => fromUtf8(pollAt(node).question)
  room.join(range(1, 6))
  room.pass(26)
  room.sim.partition([1, 2])
  room.request(1, { kind: 'poll', question: 'Lunch?', options: ['yes', 'no'] })
  room.request(3, { kind: 'poll', question: 'Homework?', options: ['yes', 'no'] })
  room.until(() => questionAt(2) === 'Lunch?' && questionAt(4) === 'Homework?', 60)
  const [abandoned, kept] = [2, 4].map(node =>
    room.request(node, { kind: 'answer', option: 0, poll: { question: questionAt(node)!, options: ['yes', 'no'] } })
  ) as [string, string]
  room.until(() => room.outcomeOf(4, kept), 60, 0.5)

  room.sim.heal('all')
  room.until(() => room.outcomeOf(2, abandoned), 90, 0.5)
  expect(room.outcomeOf(2, abandoned)).toMatchObject({
    status: 'failed',
    reason: { code: 'custom-refused', detail: expect.stringContaining('another poll') }
  })
  expect(questionAt(2)).toBe('Homework?')
  expect(pollAt(2).answers).toEqual([
    { agent: room.core(2).head().state!.positionOf(room.core(4).publicKey), option: 0 }
  ])
})
