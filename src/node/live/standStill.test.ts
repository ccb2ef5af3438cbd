import { expect, it, vi } from 'vitest'
import { standStill } from './standStill'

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
  const rung = []
  const goOn = standStill(clock)
  clock.after(100, () => rung.push('due'))
  const cancel = clock.after(200, () => rung.push('cancelled'))
  clock.after(900, () => rung.push('later'))
  vi.advanceTimersByTime(500)
  expect(rung).toEqual([])
  cancel()
  goOn()
  expect(rung).toEqual(['due'])
  expect(clock.after).toBe(after)
  vi.advanceTimersByTime(500)
  expect(rung).toEqual(['due', 'later'])
  vi.useRealTimers()
})
