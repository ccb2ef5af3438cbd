import { expect, it, vi } from 'vitest'
import { suspendTimers } from './suspendTimers.ts'

it('fires no timers while suspended, and fires each overdue timer once on resume', () => {
  vi.useFakeTimers()
  const clock = {
    now: () => Date.now(),
    after(ms, callback) {
      const timer = setTimeout(() => callback(), ms)
      return () => clearTimeout(timer)
    }
  }
  const { after } = clock
  const fired = []
  const resume = suspendTimers(clock)
  clock.after(100, () => fired.push('due'))
  const cancel = clock.after(200, () => fired.push('cancelled'))
  clock.after(900, () => fired.push('later'))
  vi.advanceTimersByTime(500)
  expect(fired).toEqual([])
  cancel()
  resume()
  expect(fired).toEqual(['due'])
  expect(clock.after).toBe(after)
  vi.advanceTimersByTime(500)
  expect(fired).toEqual(['due', 'later'])
  vi.useRealTimers()
})
