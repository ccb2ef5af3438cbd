import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { WorkbenchClient } from './workbenchClient.ts'

let workers, client
beforeEach(() => {
  vi.useFakeTimers()
  workers = []
  client = new WorkbenchClient(() => {
    const worker = {
      post: vi.fn(),
      terminate: vi.fn(),
      onNote: handler => (worker.note = handler),
      onError: handler => (worker.fail = handler)
    }
    workers.push(worker)
    return worker
  })
})
afterEach(() => vi.useRealTimers())

it('stops the search in progress for a new one, and ignores what the old worker still says', async () => {
  const [first, second] = [client.check('a'), client.check('b')]
  expect(await first).toBeNull()
  expect(workers[0].terminate).toHaveBeenCalled()
  workers[0].note({ type: 'done', result: 'old' })
  workers[1].note({ type: 'done', result: 'new' })
  expect(await second).toBe('new')
  expect(vi.getTimerCount()).toBe(0)
})

it('waits for a worker that reports progress or heartbeats, and terminates one that falls silent', async () => {
  const result = client.check('a')
  for (let runs = 0; runs < 10; runs++) {
    vi.advanceTimersByTime(20_000)
    workers[0].note({ type: 'progress', progress: { phase: 'search', runs, of: 10 } })
    vi.advanceTimersByTime(20_000)
    workers[0].note({ type: 'heartbeat' })
  }
  expect(workers[0].terminate).not.toHaveBeenCalled()
  vi.advanceTimersByTime(30_000)
  expect(await result).toMatchObject({ error: { code: 'unavailable' } })
  expect(workers[0].terminate).toHaveBeenCalled()
})

it('does not blame the protocol for a worker that is slow to begin', async () => {
  const result = client.check('a')
  vi.advanceTimersByTime(100_000)
  expect(workers[0].terminate).not.toHaveBeenCalled()
  vi.advanceTimersByTime(20_000)
  expect(await result).toMatchObject({ error: { code: 'unavailable' } })
})

it('reports a worker that cannot start, and tries a new one next time', async () => {
  const result = client.check('a')
  workers[0].fail('offline')
  expect(await result).toMatchObject({ error: { code: 'unavailable', message: expect.stringContaining('offline') } })
  void client.check('a')
  expect(workers).toHaveLength(2)
  client.stop()
})
