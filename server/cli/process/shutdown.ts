/** Turns every way of asking a process to stop into one orderly shutdown and an exit code. */
import type { EventEmitter } from 'node:events'
import { queueOutput } from '#platform/server/redirectedOutput'
import { hasParentExited, onParentExit, PARENT_EXIT_MESSAGE } from './parentExit.ts'
import { StartError } from '../../startError.ts'
import { exitCodeFor, STOP_SIGNALS, surviveClosedTerminal } from './stopSignals.ts'

/**
 * Time allowed for the node to shut down and the store to close. After much longer, a process
 * manager would assume a hang and kill the server.
 */
export const STOP_TIMEOUT_MS = 8_000
/**
 * A repeated Ctrl-C is ignored for this long. A terminal sends Ctrl-C to the whole process group
 * and npm forwards it again, so one key press can arrive twice.
 */
const REPEAT_GRACE_MS = 1000
/** A shutdown is usually over by this time, so an earlier hint would only cut it short. */
const SLOW_STOP_MS = 3000

const SLOW_STOP_MESSAGE = 'Still shutting down. Press Ctrl-C to quit at once.'
const TIMEOUT_MESSAGE = `Shutdown did not finish within ${STOP_TIMEOUT_MS / 1000} s, so the process was terminated.`
const HANG_UP_MESSAGE =
  'Quorumble is stopping, because its terminal was closed (SIGHUP). To keep it running, start it with setsid or as a service. Node ignores nohup.'

type Stop = () => Promise<void>

/** The parts of `process` that a shutdown uses. */
interface StoppableProcess extends Pick<EventEmitter, 'on'> {
  /** False once the IPC channel has closed, and undefined if there never was one. */
  readonly connected?: boolean
  readonly stdout: Pick<EventEmitter, 'on'>
  readonly stderr: Pick<EventEmitter, 'on'>
  exit(code: number): void
}

/**
 * Starts a service and stops it at shutdown. A shutdown does not wait for a service that is still
 * starting, which may be retrying a server that is down. The stores survive such an exit.
 */
export async function runUntilShutdown<Service extends { stop: Stop }>(
  start: () => Promise<Service>
): Promise<Service> {
  let service: Service | null = null
  queueOutput()
  onShutdown(async () => service?.stop())
  return (service = await start())
}

/** Calls `stop` when this process is asked to stop, or npm has been terminated, and then exits. */
export function onShutdown(stop: Stop): void {
  surviveClosedTerminal()
  const shutDown = handleShutdown(process, stop)
  onParentExit(() => shutDown(PARENT_EXIT_MESSAGE))
  // The IPC listener alone must not keep an otherwise idle process alive.
  process.channel?.unref()
}

/** Ends a command that has nothing to save when npm has been terminated or `npm start` asks it to. */
export function endWithParent(): void {
  const end = (): never => process.exit(exitCodeFor('SIGTERM'))
  onParentExit(() => {
    console.error(PARENT_EXIT_MESSAGE)
    end()
  })
  process.once('disconnect', end)
  process.channel?.unref()
  if ((process as StoppableProcess).connected === false) end()
}

/**
 * Calls `stop` once, on a stop signal or when the launching script closes the IPC channel, and then
 * exits.
 * @returns a function that starts the same shutdown, and prints its reason unless one is under way
 */
export function handleShutdown(host: StoppableProcess, stop: Stop): (reason: string) => void {
  let stopping = false
  const fail = (reason: unknown): void => {
    console.error(reason instanceof StartError ? reason.message : reason)
    host.exit(1)
  }
  const allowForcedExit = (): void => {
    host.on('SIGINT', () => host.exit(exitCodeFor('SIGINT')))
  }
  const shutDown = (reason?: string): void => {
    if (stopping) return
    stopping = true
    if (reason !== undefined) console.error(reason)
    // Timers run before pending signals, so after a busy second the repeat may still be waiting.
    // `setImmediate` lets it through first.
    setTimeout(() => setImmediate(allowForcedExit), REPEAT_GRACE_MS)
    setTimeout(() => console.error(SLOW_STOP_MESSAGE), SLOW_STOP_MS)
    setTimeout(() => fail(TIMEOUT_MESSAGE), STOP_TIMEOUT_MS)
    stop().then(() => host.exit(0), fail)
  }
  for (const signal of STOP_SIGNALS) host.on(signal, () => shutDown(signal === 'SIGHUP' ? HANG_UP_MESSAGE : undefined))
  host.on('disconnect', () => {
    // A script that is killed closes the channel a moment before this process gets another parent.
    if (!stopping) host.on('exit', () => hasParentExited() && console.error(PARENT_EXIT_MESSAGE))
    shutDown()
  })
  // A closed terminal or pipe makes writes fail. Losing the log must not end the node or cut its
  // shutdown short.
  for (const stream of [host.stdout, host.stderr]) stream.on('error', () => undefined)
  // The channel may have closed while this program was still loading.
  if (host.connected === false) shutDown()
  return shutDown
}
