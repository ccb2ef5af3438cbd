import { expect, it } from 'vitest'
import { HostedClass } from '../testing/hostedClass.ts'

const MINUTE_MS = 60_000
const POLL_MS = 10_000

it.each([
  ['sleeps for two hours', 120 * MINUTE_MS],
  ['has its clock set back two hours', -120 * MINUTE_MS]
])('a host that %s gives the class and its students the usual time', async (_, ms) => {
  const room = new HostedClass()
  const boardAfter = async (awakeMs: number) => {
    for (const end = room.now + awakeMs; room.now < end; room.now += POLL_MS) room.poll()
    return (await room.call({ kind: 'board', since: 0 })).board
  }
  await room.teach()
  await room.greet(5)

  room.now += ms
  expect((await boardAfter(MINUTE_MS / 2)).pupils).toMatchObject([{ state: 'asleep' }])
  expect((await boardAfter(25 * MINUTE_MS)).pupils).toMatchObject([{ state: 'gone' }])
  expect(await boardAfter(6 * MINUTE_MS)).toBeNull()
})
