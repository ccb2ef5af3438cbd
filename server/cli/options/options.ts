/**
 * Parses the server's options from flags and environment variables. A flag takes precedence, and
 * each error states the cause and the remedy.
 */
import type { ConflictRule } from '#shared/views/room'
import type { RecoveryMode } from '#core/consensus/recoveryMode'
import { splitPaths } from '../../apps/appOption.ts'
import { readPublicUrl } from '../../address/publicUrl.ts'
import type { IceServerSetting } from '../../http/iceServers.ts'
import { readFlags } from './flags.ts'
import type { Environment } from './flags.ts'
import { readIceServers } from './iceServerOption.ts'
import { readLogLevel } from '../nodeLog.ts'
import type { LogLevel } from '../nodeLog.ts'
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
  readTransfer
} from './optionValues.ts'
import type { FamilyOption, Guest, Membership, Role, Transfer } from './optionValues.ts'
import { readPassphrase } from './passphraseOption.ts'
import { DEFAULT_DATA_DIRECTORY, SERVER_FLAGS } from './serverFlags.ts'
import { StartError } from '../startError.ts'
import { requireUserFolder, stateFolder } from '../userFolder.ts'

export interface ServerOptions {
  host: string
  port: number
  /** The URL that students open, with a trailing slash, if it is not an address of this machine. */
  publicUrl?: string | undefined
  /** Print the teacher's address and exit. */
  printsTeacherUrl?: boolean | undefined
  /** Further host names under which the class is served over plain http. */
  allowedHosts?: readonly string[]
  /** The HTML files to add to the applications that the server hosts. */
  appFiles?: readonly string[] | undefined
  /** The STUN and TURN servers that pages use for direct links. */
  iceServers?: readonly IceServerSetting[]
  dataDirectory: string
  /** A folder outside the data folder, by which the server notices a restore. */
  stateDirectory?: string | undefined
  /** Whether to archive the current room's data and create a new room. */
  newNetwork: boolean
  /** The folder name of an archived room that should replace the current one. */
  reopen: string | null
  /** Whether a visitor in a small room may start the server's bots. */
  practiceNodes: boolean
  /**
   * The block interval of a new room, or null for the protocol's default. An existing room keeps
   * its interval unless `family` is also set.
   */
  blockIntervalMs: number | null
  /**
   * The consensus family (the rule that ranks proposers) and its variant (mode). An existing room
   * switches to them at the next possible epoch. Null keeps the room's current family.
   */
  family: FamilyOption | null
  /** The address of the server whose room this server joins, or null to host its own room. */
  join: string | null
  /** Determines who may vote in a new room. Null means open membership. */
  membership: Membership | null
  /**
   * The public key (hex) that may reconfigure a new room, invite members and sign recovery
   * checkpoints. Null means the server's own key.
   */
  authority: string | null
  /**
   * The public keys (hex) and names of the guests to invite. They apply only if the room is
   * invitation-only and the server holds its administrator key (authority).
   */
  invited: readonly Guest[]
  /**
   * The number of heights without a final block after which the remaining validators continue alone
   * (the inactivity leak, R12). It applies to a new room that has no administrator key (authority).
   * Null disables the leak.
   */
  leakAfter: number | null
  /** The number of members of a new room that vote at once, or null for the default. */
  committeeSize: number | null
  /** How a new room weights the opinions on a dispute. The default is `majority`. */
  conflicts?: ConflictRule | undefined
  /**
   * How long the room may lack a quorum before the server forces a restart of the chain. If null or
   * undefined, it never does.
   */
  anchorAfterMs: number | null | undefined
  /**
   * The condition under which the server signs a recovery checkpoint automatically. Undefined
   * selects the default that the room's genesis allows.
   */
  recovery: RecoveryMode | undefined
  /**
   * The disk space, in bytes, that the server fills with proof-of-space plots. If null, it uses
   * only its existing plots.
   */
  plotBytes: number | null
  /** An archive node keeps all blocks. A full node prunes those below its oldest snapshot. */
  role: Role
  /**
   * Whether to force the chain to restart if the room has no quorum after the server starts. The
   * chain is restarted once, with only the validators that are present.
   */
  forcesRestart: boolean
  /**
   * Export the node to a file or import it from one, then exit. If null, the server runs normally.
   */
  transfer: Transfer | null
  /** How much of the node's log is printed. The default is `off`. */
  log?: LogLevel | undefined
  /** The file in which the node's inputs are recorded. */
  record: string | null
  /** A recording to replay instead of running the server. */
  replay: string | null
  /**
   * The passphrase that encrypts the node's stored key and the private parts of an export, or null for
   * none. There is no flag for it, because other users of the machine can see flags.
   */
  passphrase: string | null
  /**
   * Alternative passphrases to try. Releases up to 9e61ab7 misread a passphrase file that was not
   * plain UTF-8, and may have encrypted the key with the misread text. A variable may also have had
   * quotes at an earlier start, or lacked them.
   */
  legacyPassphrases?: readonly string[]
  /** Remove the passphrase and store the key unencrypted. */
  openKey: boolean
}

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
    allowedHosts: readAllowedHosts(flags['allow-host']),
    appFiles: flags.app === undefined ? undefined : splitPaths(flags.app),
    iceServers: readIceServers(flags['ice-server'], env),
    dataDirectory: flags.data || requireUserFolder(dataDirectory),
    stateDirectory: stateFolder(env),
    newNetwork: flags['new-network'] ?? false,
    reopen: flags.reopen ?? null,
    practiceNodes: flags['practice-nodes'] ?? true,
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
