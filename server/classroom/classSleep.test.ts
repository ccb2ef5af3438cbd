import { expect, it, onTestFinished, vi } from 'vitest'
import { classMessageHash } from '#core/classroom/classSigning'
import { toHex } from '#core/encoding/bytes'
import { signerAt } from '#core/testing/network'
import { ClassHost } from '#classHost/runtime/classHost'
import { FakeNode, fakeStatus } from '../testing/fakeNode'

const MINUTE_MS = 60_000

it.each([
  ['sleeps for two hours', 120 * MINUTE_MS],
  ['has its clock set back two hours', -120 * MINUTE_MS]
])('a host that %s gives the class and its students the usual time', async (_, ms) => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const node = new FakeNode()
  const host = new ClassHost({
    node: () => node,
    controls: () => null,
    isProjectorKey: () => true,
    address: () => '',
    now: () => Date.now(),
    every: (_ms, callback) => {
      const timer = setInterval(callback, 10_000)
      return () => clearInterval(timer)
    },
    draw: () => 0,
    token: () => 'token',
    file: { readPast: () => [], read: () => null, write: () => undefined },
    onError: error => expect.unreachable(String(error))
  })
  const states = async () =>
    (await host.handle({ ask: 'board', since: 0, isProjector: false }, node)).body.board.pupils.map(
      ({ state }) => state
    )
  await host.handle({ ask: 'board', since: 0, isProjector: true }, node)
  const [student, text] = [signerAt(5), JSON.stringify({ at: Date.now() })]
  const signature = toHex(student.sign(classMessageHash(fakeStatus.networkId, text)))
  await host.handle(
    { ask: 'message', text: JSON.stringify({ text, publicKey: toHex(student.publicKey), signature }) },
    node
  )

  vi.setSystemTime(Date.now() + ms)
  vi.advanceTimersByTime(MINUTE_MS / 2)
  expect(await states()).toEqual(['asleep'])
  vi.advanceTimersByTime(25 * MINUTE_MS)
  expect(await states()).toEqual(['gone'])
  vi.advanceTimersByTime(6 * MINUTE_MS)
  expect(host.isOpen).toBe(false)
})
