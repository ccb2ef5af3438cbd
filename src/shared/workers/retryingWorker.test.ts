import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { LISTENING, RetryingWorker } from './retryingWorker.ts'

class FakeWorker extends EventTarget {
  posted = []
  ended = false
  postMessage = (...message) => this.posted.push(message)
  terminate = () => (this.ended = true)
  emit = data => this.dispatchEvent(new MessageEvent('message', { data }))
}

const spawned = []
const received = []
let worker

beforeEach(() => {
  vi.useFakeTimers()
  spawned.length = received.length = 0
  worker = new RetryingWorker(() => {
    spawned.push(new FakeWorker())
    return spawned.at(-1)
  })
  worker.addEventListener('message', ({ data }) => received.push(data))
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('queues messages until the worker is listening, then delivers them in order', () => {
  worker.postMessage('first', ['port'])
  expect(spawned[0].posted).toEqual([])
  spawned[0].emit(LISTENING)
  worker.postMessage('second')
  expect(spawned[0].posted).toEqual([
    ['first', ['port']],
    ['second', []]
  ])
  vi.advanceTimersByTime(3_600_000)
  expect(spawned).toHaveLength(1)
})

it('replaces a worker that does not load in time, doubles the timeout, and delivers the queued messages to the new worker', () => {
  worker.postMessage('question')
  vi.advanceTimersByTime(15_000)
  expect(spawned.map(({ ended }) => ended)).toEqual([true, false])
  vi.advanceTimersByTime(29_000)
  expect(spawned).toHaveLength(2)
  spawned[1].emit(LISTENING)
  spawned[1].emit('answer')
  expect(spawned[1].posted).toEqual([['question', []]])
  expect(received).toEqual([LISTENING, 'answer'])
})

it('does not replace a worker that failed or was terminated', () => {
  spawned[0].dispatchEvent(new Event('error'))
  vi.advanceTimersByTime(60_000)
  expect(spawned).toHaveLength(1)
  const other = new RetryingWorker(() => spawned[spawned.push(new FakeWorker()) - 1])
  other.terminate()
  vi.advanceTimersByTime(60_000)
  expect(spawned).toHaveLength(2)
})

it('loads a worker again for as long as the server restarts, and reports a file that stays missing', async () => {
  let status = 502
  vi.stubGlobal('dispatchEvent', vi.fn())
  vi.stubGlobal('location', { href: 'http://host/' })
  vi.stubGlobal('fetch', async () => ({ status }))
  const onError = vi.fn()
  worker.addEventListener('error', onError)
  const failToLoad = async (times: number) => {
    for (let i = 0; i < times; i++) {
      spawned.at(-1).dispatchEvent(new Event('error'))
      await vi.advanceTimersByTimeAsync(3000)
    }
  }
  await failToLoad(20)
  expect([spawned.length, onError.mock.calls.length]).toEqual([21, 0])
  status = 200
  await failToLoad(3)
  expect([spawned.length, onError.mock.calls.length]).toEqual([23, 1])
})
