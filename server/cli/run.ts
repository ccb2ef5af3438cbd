/**
 * Runs the server as a process: parses the options, prints the banner, and handles signals and exit
 * codes.
 */
import { onNpmExit } from '../../scripts/build/npmExit.mjs'
import { surviveClosedStreams } from '../../src/platform/server/closedStreamErrors'
import { DEFAULT_DATA_DIRECTORY, HELP, readOptions } from './options'
import { StartError } from './startError'
import { startServer } from '../server'
import type { OpenNode, RunningServer } from '../server'
import { printTeacherUrl } from './teacherUrl'
import { addressChange, banner } from './terminal'
import type { Terminal } from './terminal'
import { version } from '../version'

/**
 * Time allowed for the node to shut down and the store to close. After much longer, a process
 * manager would assume a hang and kill the server.
 */
const STOP_TIMEOUT_MS = 8_000

/**
 * Starts the server, which runs until the process receives a signal, or runs a one-off command such
 * as `--export`.
 * @param dataDirectory the default folder for keys and blocks
 */
export async function run(openNode: OpenNode, dataDirectory: string = DEFAULT_DATA_DIRECTORY): Promise<void> {
  let server: RunningServer | null = null
  surviveClosedStreams()
  onShutdown(async () => server?.stop())
  await exitOnStartError(async () => {
    const args = process.argv.slice(2)
    if (args.includes('--version')) return console.log(version)
    const options = readOptions(args, process.env, dataDirectory)
    if (options === null) return console.log(HELP.replace(DEFAULT_DATA_DIRECTORY, dataDirectory))
    if (options.printsTeacherUrl) return printTeacherUrl(options)
    if (options.replay !== null)
      return console.log(await (await import('./replay')).replayRecording(options, options.replay))
    if (options.transfer !== null) return console.log(await (await import('./exportImport')).exportOrImport(options))
    server = await startServer(options, openNode)
    const terminal = (): Terminal => ({
      isTTY: process.stdout.isTTY,
      columns: process.stdout.columns,
      forceQr: process.env.QR === '1'
    })
    console.log(banner({ ...server, dataDirectory: options.dataDirectory }, terminal()))
    server.address.onChange(address => console.log(addressChange(address, terminal())))
  })
}

/** Runs `work`. If it throws a StartError, prints the message to stderr and exits with code 1. */
export async function exitOnStartError(work: () => Promise<void>): Promise<void> {
  try {
    await work()
  } catch (error) {
    if (!(error instanceof StartError)) throw error
    console.error(error.message)
    process.exit(1)
  }
}

/**
 * Calls `stop` on a shutdown signal and then exits. Repeated signals are ignored, because a
 * terminal sends Ctrl-C to the whole process group and `npm start` forwards it again.
 */
export function onShutdown(stop: () => Promise<void>): void {
  let stopping = false
  const shutDown = (): void => {
    if (stopping) return
    stopping = true
    setTimeout(() => {
      console.error(`Shutdown did not finish within ${STOP_TIMEOUT_MS / 1000} s, so the process was terminated.`)
      process.exit(1)
    }, STOP_TIMEOUT_MS).unref()
    stop().then(
      () => process.exit(0),
      (error: unknown) => {
        console.error(error)
        process.exit(1)
      }
    )
  }
  process.on('SIGINT', shutDown)
  process.on('SIGTERM', shutDown)
  // Shut down if `npm start` was killed, because this process would otherwise be orphaned.
  process.once('disconnect', shutDown)
  onNpmExit(shutDown)
  // The IPC listener alone must not keep an otherwise idle process alive.
  process.channel?.unref()
}
