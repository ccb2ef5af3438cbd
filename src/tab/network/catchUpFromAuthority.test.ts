import { expect, it, onTestFinished, vi } from 'vitest'
import { catchUpFromAuthority } from './catchUpFromAuthority.ts'

it.each([3_600_000, -3_600_000])('waits the usual time for the authority when the clock jumps by %i ms', ms => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const network = { restrictTo: vi.fn() }
  catchUpFromAuthority('authority', network, { status: () => ({ finalHeight: 0 }), slices: () => ({ peers: [] }) })
  vi.setSystemTime(Date.now() + ms)
  vi.advanceTimersByTime(25_000)
  expect(network.restrictTo).not.toHaveBeenCalled()
  vi.advanceTimersByTime(10_000)
  expect(network.restrictTo).toHaveBeenCalledExactlyOnceWith(null)
})
