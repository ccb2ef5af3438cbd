import { expect, it, onTestFinished, vi } from 'vitest'
import { startWatching } from './watchTimer.ts'

it('survives a failing watch, and reports each run of failures once', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const outcomes = ['first', 'again', null, 'second']
  const fault = vi.fn()
  const watch = () => {
    const failure = outcomes.shift()
    if (failure) throw new Error(failure)
  }
  startWatching(watch, 1000, { fault })
  vi.advanceTimersByTime(5000)
  expect(fault.mock.calls.map(([error]) => error.message)).toEqual(['first', 'second'])
})
