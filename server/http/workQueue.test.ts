import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import type { AddressInfo, Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import { POLL } from '../testing/inProcessServer.ts'
import { RELAY_LIMITS } from './relayGate.ts'
import { throttledSocket } from './throttledSocket.ts'
import { MAX_JOBS_PER_TURN, WorkQueue } from './workQueue.ts'

/** Jobs take time on a clock of the test's own. */
function thread() {
  let now = 0
  const order: string[] = []
  const done: Promise<void>[] = []
  function room(name: string, group?: Set<WorkQueue>) {
    const queue = new WorkQueue(
      () => true,
      group,
      () => now
    )
    return (count: number, costMs: number): void => {
      for (let i = 0; i < count; i++) {
        // As with a request, the work happens only after the job has returned.
        const started = new Promise<void>(resolve => queue.add(resolve))
        done.push(started.then(() => void (order.push(name), (now += costMs))))
      }
    }
  }
  return { room, order: () => Promise.all(done).then(() => order.join('')) }
}

it('runs a job at once while nothing else needs the thread, unless earlier ones wait', async () => {
  let isContended = false
  const queue = new WorkQueue(() => isContended)
  const ran: number[] = []
  queue.add(() => ran.push(1))
  isContended = true
  queue.add(() => ran.push(2))
  isContended = false
  queue.add(() => ran.push(3))
  expect(ran).toEqual([1])
  await expect.poll(() => ran).toEqual([1, 2, 3])
})

it('lets another room in after one slice of a flood', async () => {
  const { room, order } = thread()
  room('a')(8, 1)
  room('b')(3, 1)
  expect(await order()).toBe('aabbaabaaaa')
})

it('shares time and not jobs, so that a room with slow jobs skips turns', async () => {
  const { room, order } = thread()
  room('a')(2, 8)
  room('b')(10, 1)
  expect(await order()).toBe('abbbbbbbbabb')
})

it('bounds the jobs of a turn even if they seem to cost nothing', async () => {
  const { room, order } = thread()
  room('a')(100, 0)
  room('b')(1, 0)
  expect((await order()).indexOf('b')).toBe(MAX_JOBS_PER_TURN)
})

it('gives the rooms of a group one slice together', async () => {
  const { room, order } = thread()
  const group = new Set<WorkQueue>()
  for (const name of 'wxyz') room(name, group)(40, 0.5)
  room('b')(40, 0.5)
  expect(await order()).toContain('bbbbwxyzbbbbwxyzbbbb')
})

it('does not run a job that has been withdrawn', async () => {
  const queue = new WorkQueue(() => true)
  const ran: string[] = []
  queue.add(() => ran.push('withdrawn'))()
  await new Promise<void>(resolve => queue.add(resolve))
  expect(ran).toEqual([])
})

it('holds a socket’s data until its turn, and delivers it before the end', async () => {
  const server = createServer().listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  connect((server.address() as AddressInfo).port, '127.0.0.1').end('goodbye')
  const [socket] = (await once(server, 'connection')) as [Socket]
  const jobs: (() => void)[] = []
  const stream = throttledSocket(socket, { ...RELAY_LIMITS, inTurn: job => void jobs.push(job) })
  const received = text(stream)
  await expect.poll(() => socket.closed, POLL).toBe(true)
  expect([stream.readableDidRead, stream.destroyed]).toEqual([false, false])
  const queue = new WorkQueue(() => true)
  for (const job of jobs) queue.add(job)
  expect(await received).toBe('goodbye')
})
