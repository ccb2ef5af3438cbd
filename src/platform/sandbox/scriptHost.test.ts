import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { systemClock } from '../systemClock.ts'
import { ScriptHost } from './scriptHost.ts'

const DECISION = { result: { ok: true, json: '{}' }, fuelMilli: 1, memoryBytes: 1 }

/** Creates a host with fake workers that the test controls. */
function hostWith(clock = systemClock) {
  const workers = []
  const host = new ScriptHost(() => {
    const worker = {
      post: vi.fn(),
      terminate: vi.fn(),
      onNote: handler => (worker.note = handler),
      onError: handler => (worker.error = handler)
    }
    workers.push(worker)
    return worker
  }, clock)
  return { host, workers }
}

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

describe('a slow call', () => {
  it('gets its result after a minute, and is not blamed if its worker never answers', async () => {
    const { host, workers } = hostWith()
    const slow = host.run('', null)
    workers[0].note({ type: 'ready' })
    await vi.advanceTimersByTimeAsync(60_000)
    workers[0].note({ type: 'done', id: 1, run: DECISION })
    expect((await slow).result.ok).toBe(true)
    const lost = host.run('', null)
    await vi.runAllTimersAsync()
    expect((await lost).result).toMatchObject({ code: 'unavailable' })
    expect(workers[0].terminate).toHaveBeenCalled()
  })

  it('does not reject a script’s result that arrives just after the device wakes from sleep', async () => {
    let now = 0
    const timers = new Set()
    const after = (_ms, fire) => (timers.add(fire), () => timers.delete(fire))
    const { host, workers } = hostWith({ now: () => now, after })
    const run = host.run('', null)
    workers[0].note({ type: 'ready' })
    await vi.advanceTimersByTimeAsync(0)
    now += 60_000
    expect(timers.size).toBe(1)
    for (const overdue of Array.from(timers)) overdue()
    workers[0].note({ type: 'done', id: 1, run: DECISION })
    expect((await run).result.ok).toBe(true)
  })
})

describe('sandbox failures', () => {
  it('reports why the interpreter did not load, and tries again on the next call', async () => {
    const { host, workers } = hostWith()
    const first = host.run('', null)
    workers[0].note({ type: 'failed', message: 'Out of memory' })
    expect((await first).result).toMatchObject({
      code: 'unavailable',
      message: 'The sandbox could not be loaded: Out of memory.'
    })
    const second = host.run('', null)
    workers[0].error('a late error of the first worker')
    workers[1].note({ type: 'ready' })
    await vi.advanceTimersByTimeAsync(0)
    workers[1].note({ type: 'done', id: 2, run: DECISION })
    expect((await second).result.ok).toBe(true)
  })

  it('gives up on a worker that never becomes ready', async () => {
    const run = hostWith().host.run('', null)
    await vi.runAllTimersAsync()
    expect((await run).result).toMatchObject({
      code: 'unavailable',
      message: expect.stringContaining('not ready within')
    })
  })

  it('reports a browser that refuses to start the worker', async () => {
    const host = new ScriptHost(() => {
      throw new Error('Worker is not defined')
    }, systemClock)
    expect((await host.run('', null)).result).toMatchObject({
      code: 'unavailable',
      message: expect.stringContaining('Worker is not defined')
    })
  })

  it('replaces a worker that has failed', async () => {
    const { host, workers } = hostWith()
    const run = host.run('', null)
    workers[0].note({ type: 'ready' })
    await vi.advanceTimersByTimeAsync(0)
    workers[0].note({ type: 'failed', message: 'Out of memory' })
    expect((await run).result).toMatchObject({
      code: 'unavailable',
      message: expect.stringContaining('says nothing about the script')
    })
    expect(workers[0].terminate).toHaveBeenCalled()
  })
})
