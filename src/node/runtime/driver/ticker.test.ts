import { expect, it, onTestFinished, vi } from 'vitest'
import { systemClock } from '#platform/systemClock'
import { Ticker } from './ticker.ts'

it.each([60_000, -60_000])('wakes the core at the next beat when the clock steps by %i ms', ms => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const wake = vi.fn<() => void>()
  const ticker = new Ticker(systemClock, 500, () => undefined, wake)
  ticker.start()
  ticker.wakeAt(Date.now() + 2000)
  vi.setSystemTime(Date.now() + ms)
  vi.advanceTimersByTime(500)
  expect(wake).toHaveBeenCalledOnce()
})
