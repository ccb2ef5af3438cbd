import { expect, it, onTestFinished, vi } from 'vitest'
import { TaskQueue } from './taskQueue.ts'

it("a testnet's clock pauses while a task is overdue, and then catches up", async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'], now: 0 })
  onTestFinished(() => void vi.useRealTimers())
  const clock = new TaskQueue()
  const timeout = vi.fn<() => void>()
  clock.after(200, timeout)
  clock.after(0, () => vi.advanceTimersByTime(5000))
  const arrival = await new Promise(resolve => clock.after(0, () => resolve(clock.now())))
  await new Promise(resolve => setImmediate(resolve))
  expect([arrival, timeout.mock.calls.length]).toEqual([50, 0])

  vi.advanceTimersByTime(200)
  await new Promise(resolve => setImmediate(() => setImmediate(resolve)))
  expect(timeout).toHaveBeenCalledOnce()
  vi.advanceTimersByTime(60_000)
  expect(clock.now()).toBe(Date.now())
})

it("a testnet's clock follows the system's forwards, and keeps running when that is set back", async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'], now: 0 })
  onTestFinished(() => void vi.useRealTimers())
  const clock = new TaskQueue()
  vi.setSystemTime(60_000)
  expect(clock.now()).toBe(60_000)

  const fired = new Promise(resolve => clock.after(900, () => resolve(clock.now())))
  vi.setSystemTime(0)
  vi.advanceTimersByTime(1010)
  expect(await fired).toBeGreaterThanOrEqual(60_900)
  await new Promise(resolve => setImmediate(resolve))
  for (let second = 0; second < 700; second++, clock.now()) vi.advanceTimersByTime(1000)
  expect(clock.now(), 'the system clock has caught up').toBe(Date.now())
})
