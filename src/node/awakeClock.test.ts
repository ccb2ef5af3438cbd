import { expect, it } from 'vitest'
import { AwakeClock } from './awakeClock.ts'

const HOUR_MS = 3_600_000

function runningFor(ms: number): AwakeClock {
  const clock = new AwakeClock(2000)
  for (let now = 0; now <= ms; now += 1000) clock.read(now)
  return clock
}

it('counts all the time between regular readings', () => {
  const clock = runningFor(5000)
  expect([clock.read(7000), clock.uninterruptedMs(7500)]).toEqual([7000, Infinity])
})

it.each([
  ['sleep or a step forward as one gap', HOUR_MS, 7000],
  ['a step back as nothing', -HOUR_MS, 5000]
])('counts %s, and reports the interruption even before the next reading', (_, now, elapsedMs) => {
  const clock = runningFor(5000)
  expect(clock.uninterruptedMs(now)).toBe(0)
  expect(clock.read(now)).toBe(elapsedMs)
  expect(clock.read(now + 1000)).toBe(elapsedMs + 1000)
  expect(clock.uninterruptedMs(now + 1500)).toBe(1500)
})

it('ignores a small correction', () => {
  const clock = runningFor(5000)
  expect([clock.read(4900), clock.uninterruptedMs(4900)]).toEqual([5000, Infinity])
})
