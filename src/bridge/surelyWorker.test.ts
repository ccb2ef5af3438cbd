import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { LISTENING, SurelyWorker } from './surelyWorker'

class FakeWorker extends EventTarget {
  posted = []
  ended = false
  postMessage = (...message) => this.posted.push(message)
  terminate = () => (this.ended = true)
  emit = data => this.dispatchEvent(new MessageEvent('message', { data }))
}

const begun = []
const heard = []
let worker

beforeEach(() => {
  vi.useFakeTimers()
  begun.length = heard.length = 0
  worker = new SurelyWorker(() => {
    begun.push(new FakeWorker())
    return begun.at(-1)
  })
  worker.addEventListener('message', ({ data }) => heard.push(data))
})
afterEach(() => void vi.useRealTimers())

it('queues messages until the worker is listening, then delivers them in order', () => {
  worker.postMessage('first', ['port'])
  expect(begun[0].posted).toEqual([])
  begun[0].emit(LISTENING)
  worker.postMessage('second')
  expect(begun[0].posted).toEqual([
    ['first', ['port']],
    ['second', []]
  ])
  vi.advanceTimersByTime(3_600_000)
  expect(begun).toHaveLength(1)
})

it('replaces a silent worker, doubles the timeout and delivers the queued messages to the new worker', () => {
  worker.postMessage('question')
  vi.advanceTimersByTime(15_000)
  expect(begun.map(({ ended }) => ended)).toEqual([true, false])
  vi.advanceTimersByTime(29_000)
  expect(begun).toHaveLength(2)
  begun[1].emit(LISTENING)
  begun[1].emit('answer')
  expect(begun[1].posted).toEqual([['question', []]])
  expect(heard).toEqual([LISTENING, 'answer'])
})

it('does not replace a worker that failed or was terminated', () => {
  begun[0].dispatchEvent(new Event('error'))
  vi.advanceTimersByTime(60_000)
  expect(begun).toHaveLength(1)
  const other = new SurelyWorker(() => begun[begun.push(new FakeWorker()) - 1])
  other.terminate()
  vi.advanceTimersByTime(60_000)
  expect(begun).toHaveLength(2)
})
