/** Plays the events of each platform, including Windows, to a simulated process. */
import { EventEmitter } from 'node:events'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { handleShutdown, STOP_TIMEOUT_MS } from './shutdown.ts'
import { StartError } from '../../startError.ts'
import { askToStop } from './stopSignals.ts'

beforeEach(() => {
  vi.useFakeTimers()
  vi.spyOn(console, 'error').mockImplementation(() => undefined)
})
afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
})

/** Starts a process whose shutdown takes `stopMs`. */
function start(stopMs: number, connected?: boolean) {
  const streams = { stdout: new EventEmitter(), stderr: new EventEmitter() }
  const host = Object.assign(new EventEmitter(), { ...streams, connected, exit: vi.fn<(code: number) => void>() })
  const stop = vi.fn(() => new Promise<void>(resolve => setTimeout(resolve, stopMs)))
  handleShutdown(host, stop)
  return { host, stop }
}

it.each([
  ['Ctrl-C', ['SIGINT']],
  ['Ctrl-C that npm repeats', ['SIGINT', 'SIGINT']],
  ['Ctrl-C that the launching script passes on first', ['disconnect', 'SIGINT']],
  ['Ctrl-Break on Windows', ['SIGBREAK', 'disconnect']],
  ['a process manager', ['SIGTERM']]
])('stops once and then exits with code 0 on %s', async (_, events) => {
  const { host, stop } = start(500)
  for (const event of events) host.emit(event)
  await vi.advanceTimersByTimeAsync(499)
  expect(host.exit).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(1)
  expect(stop).toHaveBeenCalledOnce()
  expect(host.exit.mock.calls).toEqual([[0]])
  expect(console.error).not.toHaveBeenCalled()
})

it('stops once on a closed terminal or console, and says how to keep running', async () => {
  const { host, stop } = start(0)
  host.emit('SIGHUP')
  host.emit('SIGHUP')
  await vi.advanceTimersByTimeAsync(0)
  expect(stop).toHaveBeenCalledOnce()
  expect(host.exit.mock.calls).toEqual([[0]])
  expect(vi.mocked(console.error).mock.calls).toEqual([[expect.stringMatching(/terminal was closed.*setsid/)]])
})

it('offers to quit a slow shutdown with a second Ctrl-C, which exits with code 130', async () => {
  const { host } = start(10_000)
  host.emit('SIGINT')
  await vi.advanceTimersByTimeAsync(2000)
  expect(console.error, 'during a usual shutdown').not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(4000)
  expect(console.error).toHaveBeenCalledWith(expect.stringContaining('Press Ctrl-C to quit'))
  host.emit('SIGTERM')
  expect(host.exit).not.toHaveBeenCalled()
  host.emit('SIGINT')
  expect(host.exit.mock.calls).toEqual([[130]])
})

it('exits with code 1 if the shutdown hangs', async () => {
  const { host } = start(2 * STOP_TIMEOUT_MS)
  host.emit('SIGTERM')
  await vi.advanceTimersByTimeAsync(STOP_TIMEOUT_MS)
  expect(console.error).toHaveBeenLastCalledWith(expect.stringContaining('did not finish within 8 s'))
  expect(host.exit.mock.calls).toEqual([[1]])
})

it('prints one line and exits with code 1 if the work cannot stop cleanly', async () => {
  const { host, stop } = start(0)
  stop.mockRejectedValue(new StartError('Interrupted.'))
  host.emit('SIGTERM')
  await vi.advanceTimersByTimeAsync(0)
  expect(vi.mocked(console.error).mock.calls).toEqual([['Interrupted.']])
  expect(host.exit.mock.calls).toEqual([[1]])
})

it('stops if the launching script asked it to while the program was loading', () => {
  expect(start(0, true).stop).not.toHaveBeenCalled()
  expect(start(0, false).stop).toHaveBeenCalledOnce()
})

it('keeps running when its output is closed', () => {
  const { host, stop } = start(0)
  host.stdout.emit('error', new Error('write EPIPE'))
  host.stderr.emit('error', new Error('write EIO'))
  expect(stop).not.toHaveBeenCalled()
})

it('a launching script closes the channel once and never kills the server', () => {
  const server = { connected: true, disconnect: vi.fn(() => void (server.connected = false)), kill: vi.fn() }
  askToStop(server)
  askToStop(server)
  expect(server.disconnect).toHaveBeenCalledOnce()
  expect(server.kill).not.toHaveBeenCalled()
})
