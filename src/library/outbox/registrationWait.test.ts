import { afterEach, expect, it, vi } from 'vitest'
import { RegistrationWait } from './registrationWait.ts'

afterEach(() => vi.useRealTimers())

it.each([
  ['invited', 16],
  ['open', 180]
])('lets an unregistered agent’s action fail in an %s room after %i s', (membership, seconds) => {
  vi.useFakeTimers()
  const wait = new RegistrationWait()
  const status = { room: { membership }, registration: { registeredAt: null }, connection: {}, isCurrent: true }
  let finalHeight = 0
  for (; !wait.isOver({ ...status, finalHeight }); finalHeight++) vi.advanceTimersByTime(2000)
  expect(2 * finalHeight).toBe(seconds)
})
