/**
 * Runs the server as a process: parses the options, prints the banner, and handles signals and exit
 * codes.
 */
import { actAsOwner } from './asOwner.ts'
import { warnOfIgnoredVariables } from './options/ignoredVariables.ts'
import { readOptions } from './options/options.ts'
import { DEFAULT_DATA_DIRECTORY, HELP, SERVER_FLAGS } from './options/serverFlags.ts'
import { readVariable } from './options/variables.ts'
import { exitOnStartError } from './process/exitOnStartError.ts'
import { onShutdown, runUntilShutdown } from './process/shutdown.ts'
import { checkHealth, withRecordedAddress } from '../listener/serverContact.ts'
import { StartError } from '../startError.ts'
import { iceServerNotice } from '../node/iceServers.ts'
import { startServer } from '../listener/server.ts'
import type { OpenNode } from '../room/roomHost.ts'
import { printSecretLink } from './terminal/secretLink.ts'
import { addressChange, banner } from './terminal/terminal.ts'
import type { Terminal } from './terminal/terminal.ts'
import { version } from '../packageFiles.ts'
import { printLine } from '#platform/server/output'

/**
 * Starts the server, which runs until the process receives a signal, or runs a one-off command such
 * as `--export`.
 * @param dataDirectory the default folder for keys and blocks, or null if there is none
 */
export async function run(openNode: OpenNode, dataDirectory: string | null = DEFAULT_DATA_DIRECTORY): Promise<void> {
  await exitOnStartError(async () => {
    const args = process.argv.slice(2)
    if (args.includes('--version')) return console.log(version)
    const given = readOptions(args, process.env, dataDirectory)
    if (given === null) return console.log(HELP.replace(DEFAULT_DATA_DIRECTORY, dataDirectory ?? 'none'))
    warnOfIgnoredVariables({ name: null, flags: SERVER_FLAGS, args }, process.env)
    if (given.printsTeacherUrl) return printSecretLink(await withRecordedAddress(given, args), 'teacher')
    if (given.printsOperatorUrl) return printSecretLink(await withRecordedAddress(given, args), 'operator')
    if (given.checksHealth) return printLine(await checkHealth(await withRecordedAddress(given, args)))
    const options = await actAsOwner(given, import.meta.dirname)
    if (options.replay !== null || options.transfer !== null || options.backupFolder !== undefined)
      onShutdown(() => Promise.reject(new StartError('The command was stopped before it had finished.')))
    if (options.replay !== null)
      return printLine(await (await import('./replay.ts')).replayRecording(options, options.replay))
    if (options.transfer !== null)
      return printLine(await (await import('./backup/transferCommand.ts')).runTransfer(options))
    if (options.backupFolder !== undefined) {
      const { backUpServer } = await import('./backup/backupCommand.ts')
      return printLine(await backUpServer(await withRecordedAddress(options, args), options.backupFolder))
    }
    const server = await runUntilShutdown(() => startServer(options, openNode))
    const terminal = (): Terminal => ({
      isTTY: process.stdout.isTTY,
      columns: process.stdout.columns,
      noColour: Boolean(process.env.NO_COLOR),
      forceQr: readVariable(process.env, 'QR') === '1',
      isNpmStart: process.env.npm_lifecycle_event === 'start'
    })
    console.log(banner({ ...server, dataDirectory: options.dataDirectory }, terminal()))
    if (options.iceServers?.length) console.log(iceServerNotice(options.iceServers))
    server.address.onChange(address => console.log(addressChange(address, terminal())))
  })
}
