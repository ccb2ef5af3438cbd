import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { NonceReservation } from './nonceReservation.ts'

const REFUSED = { ok: false, code: 'penalised', message: '' }
const SIGNED = { ok: true, value: [REFUSED, { ok: true, value: { id: 'ab', nonce: 1, bytes: '' } }] }

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

async function leaveAfter(results: unknown) {
  const events: string[] = []
  const reservation = new NonceReservation(isReserved => events.push(isReserved ? 'reserved' : 'released'))
  await reservation.reserveFor(async () => results as never)
  const leaving = reservation.released.then(() => events.push('leave'))
  await vi.advanceTimersByTimeAsync(0)
  return { reservation, events, leaving }
}

it('holds a leave back until the adoption', async () => {
  const { reservation, events, leaving } = await leaveAfter(SIGNED)
  expect(events).toEqual(['reserved'])
  reservation.release()
  await leaving
  expect(events).toEqual(['reserved', 'released', 'leave'])
})

it('gives up on a page that never asks for the adoption', async () => {
  const { events } = await leaveAfter(SIGNED)
  await vi.runAllTimersAsync()
  expect(events).toEqual(['reserved', 'released', 'leave'])
})

it('frees the nonce between the attempts of a page whose store keeps failing', async () => {
  const { reservation, events } = await leaveAfter(SIGNED)
  await reservation.reserveFor(async () => SIGNED as never)
  expect(events).toEqual(['reserved', 'released', 'leave', 'reserved'])
})

it.each([REFUSED, { ok: true, value: [REFUSED, null] }])('reserves nothing after %j', async results => {
  expect((await leaveAfter(results)).events).toEqual(['leave'])
})
