import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { answerPings, BUSY_PATIENCE_MS, CHECK_INTERVAL_MS, NODE_PATIENCE_MS, watchWorker } from './workerWatch.ts'

/** One end of a channel whose deliveries can be held back. */
class Port extends EventTarget {
  other!: Port
  #held: unknown[] | null = null

  postMessage(data: unknown): void {
    queueMicrotask(() => this.other.#receive(data))
  }

  block(): void {
    this.#held = []
  }

  unblock(): void {
    const held = this.#held ?? []
    this.#held = null
    for (const data of held) this.#receive(data)
  }

  #receive(data: unknown): void {
    if (this.#held === null) this.dispatchEvent(new MessageEvent('message', { data }))
    else this.#held.push(data)
  }
}

async function watch({ hasLocks = true, isLoading = false } = {}) {
  const requests: (() => unknown)[] = []
  // The worker asks first and holds the lock. The page's request waits.
  const request = async (_: string, whileHeld: () => unknown) => requests.push(whileHeld) === 1 && whileHeld()
  const document = { hidden: false }
  vi.stubGlobal('navigator', hasLocks ? { locks: { request } } : {})
  vi.stubGlobal('document', document)
  const [page, worker] = [new Port(), new Port()]
  page.other = worker
  worker.other = page
  answerPings(worker)
  if (isLoading) worker.block()
  const reports: string[] = []
  const stop = watchWorker(page, {
    patienceMs: NODE_PATIENCE_MS,
    usesLock: true,
    onSilence: isSilent => reports.push(isSilent ? 'silent' : 'back'),
    onEnded: () => reports.push('ended')
  })
  onTestFinished(stop)
  await pass(CHECK_INTERVAL_MS)
  return { page, worker, document, reports, releaseLock: () => requests[1]!() }
}

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms)

beforeEach(() => void vi.useFakeTimers())
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

describe('a worker that holds a lock', () => {
  it.each([false, true])('has ended once the lock is free and it does not answer (hidden: %s)', async hidden => {
    const { worker, document, reports, releaseLock } = await watch()
    document.hidden = hidden
    worker.block()
    releaseLock()
    await pass(NODE_PATIENCE_MS / 2)
    expect(reports).toEqual(['ended'])
  })

  it('is alive if it answers although the browser has released its lock', async () => {
    const { reports, releaseLock } = await watch()
    releaseLock()
    await pass(2 * BUSY_PATIENCE_MS)
    expect(reports).toEqual([])
  })

  it('may be busy for long, but not for ever', async () => {
    const { worker, reports } = await watch()
    worker.block()
    await pass(2 * NODE_PATIENCE_MS)
    expect(reports).toEqual([])
    await pass(BUSY_PATIENCE_MS)
    expect(reports).toEqual(['silent'])
  })
})

describe('a worker without a lock', () => {
  it('is reported as silent until it answers again', async () => {
    const { worker, reports } = await watch({ hasLocks: false })
    worker.block()
    await pass(2 * NODE_PATIENCE_MS)
    worker.unblock()
    await pass(2 * NODE_PATIENCE_MS)
    expect(reports).toEqual(['silent', 'back'])
  })

  it('is not reported while the page is hidden, nor after the device has slept', async () => {
    const { worker, document, reports } = await watch({ hasLocks: false })
    worker.block()
    document.hidden = true
    await pass(10 * NODE_PATIENCE_MS)
    document.hidden = false
    vi.setSystemTime(Date.now() + 100 * NODE_PATIENCE_MS)
    await pass(NODE_PATIENCE_MS / 2)
    expect(reports).toEqual([])
  })

  it('is not reported while its code is loading', async () => {
    const { reports } = await watch({ hasLocks: false, isLoading: true })
    await pass(2 * BUSY_PATIENCE_MS)
    expect(reports).toEqual([])
  })
})

it('passes only the other messages to later listeners', async () => {
  const { page, worker } = await watch()
  const heard: unknown[] = []
  for (const port of [page, worker]) port.addEventListener('message', event => heard.push((event as MessageEvent).data))
  page.postMessage('call')
  await pass(3 * CHECK_INTERVAL_MS)
  expect(heard).toEqual(['call'])
})
