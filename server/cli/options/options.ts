/**
 * Parses the server's options from flags and environment variables. A flag takes precedence, and
 * each error states the cause and the remedy.
 */
import { splitPaths } from '../../apps/appOption.ts'
import { readPublicUrl } from '../../address/publicUrl.ts'
import { readFlags } from './flags.ts'
import type { Environment } from './flags.ts'
import { readIceServers } from './iceServerOption.ts'
import { readLogLevel } from './logOption.ts'
import {
  readAllowedHosts,
  readForcedRestartDelay,
  readAuthority,
  readFamily,
  readHost,
  readInterval,
  readInvited,
  readCommittee,
  readConflicts,
  readLeak,
  readMembership,
  readPlot,
  readPort,
  readRecovery,
  readRole,
  readRoomDisk,
  readSleepDelay,
  readTransfer
} from './optionValues.ts'
import { readPassphrase } from './passphraseOption.ts'
import { DEFAULT_DATA_DIRECTORY, SERVER_FLAGS } from './serverFlags.ts'
import { StartError } from '../../startError.ts'
import { requireUserFolder, stateFolder } from './userFolder.ts'
import type { ServerOptions } from '../../serverOptions.ts'

/**
 * @param args the arguments after the executable and the script
 * @param dataDirectory the default folder for keys and blocks, or null if there is none
 * @returns null if --help was given
 * @throws StartError if an option is invalid
 */
export function readOptions(
  args: readonly string[],
  env: Environment,
  dataDirectory: string | null = DEFAULT_DATA_DIRECTORY
): ServerOptions | null {
  const { flags } = readFlags(SERVER_FLAGS, args, env, { helpCommand: 'npm start -- --help', allowNegative: true })
  if (flags.help) return null
  const interval = flags['block-interval']
  const options: ServerOptions = {
    host: readHost(flags.host),
    port: readPort(flags.port),
    publicUrl: readPublicUrl(flags['public-url']),
    printsTeacherUrl: flags['teacher-url'],
    printsOperatorUrl: flags['operator-url'],
    visitorsMakeRooms: flags['visitor-rooms'] ?? false,
    sleepAfterMs: readSleepDelay(flags['sleep-after']),
    roomDiskBytes: readRoomDisk(flags['room-disk']),
    allowedHosts: readAllowedHosts(flags['allow-host']),
    appFiles: flags.app === undefined ? undefined : splitPaths(flags.app),
    iceServers: readIceServers(flags['ice-server'], env),
    dataDirectory: flags.data || requireUserFolder(dataDirectory),
    stateDirectory: stateFolder(env),
    newNetwork: flags['new-network'] ?? false,
    reopen: flags.reopen ?? null,
    hasBots: flags['practice-nodes'] ?? true,
    blockIntervalMs: interval ? readInterval(interval) : null,
    family: readFamily(flags.family),
    join: flags.join || null,
    membership: readMembership(flags.membership),
    authority: readAuthority(flags.authority),
    invited: readInvited(flags.invite),
    committeeSize: readCommittee(flags.committee),
    conflicts: readConflicts(flags.conflicts),
    leakAfter: readLeak(flags.leak, flags.authority),
    anchorAfterMs: readForcedRestartDelay(flags['anchor-after']),
    recovery: readRecovery(flags.recovery),
    plotBytes: readPlot(flags.plot),
    role: readRole(flags.role),
    forcesRestart: flags['re-anchor'] ?? false,
    log: readLogLevel(flags.log),
    record: flags.record || null,
    replay: flags.replay ?? null,
    transfer: readTransfer(flags.export, flags.import, flags['with-key'] ?? false, flags['without-history'] ?? false),
    backupFolder: flags.backup,
    checksHealth: flags.health,
    ...readPassphrase(env),
    openKey: flags['open-key'] ?? false
  }
  rejectConflictingOptions(options)
  return options
}

/** Rejects conflicting options before any room is archived or created. */
function rejectConflictingOptions(options: ServerOptions): void {
  const { authority, committeeSize, leakAfter, newNetwork, recovery, reopen } = options
  if (committeeSize !== null && leakAfter !== null)
    throw new StartError(
      'Every member votes in a room with --leak, so it has no --committee. Leave out one of the two options.'
    )
  if (options.backupFolder === '')
    throw new StartError('--backup needs a folder. Give one, preferably on another disk.')
  if (options.backupFolder !== undefined && options.transfer !== null)
    throw new StartError(`--backup and --${options.transfer.kind} cannot be combined. Give only one of them.`)
  if (reopen !== null && newNetwork)
    throw new StartError('--reopen and --new-network both choose the room. Give only one of them.')
  if (recovery === 'anchored' && authority !== null)
    throw new StartError(
      'A room with --authority has no anchor, so it cannot have --recovery anchored. Leave out one of the two options.'
    )
  if ((recovery ?? 'none') !== 'none' && leakAfter !== null)
    throw new StartError(
      `--recovery ${recovery} needs an authority, and a room with --leak has none. Leave out one of the two options.`
    )
}
