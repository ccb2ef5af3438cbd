/** What the operator has asked of the server. `cli/options/` reads it from the flags and the environment. */
import type { ConflictRule } from '#shared/views/room'
import type { RecoveryMode } from '#core/consensus/recoveryMode'

export interface FamilyOption {
  name: string
  mode: string | null
  parameters: Record<string, number>
}

export interface Guest {
  publicKey: string
  name: string
}

export type Transfer =
  | { kind: 'export'; file: string; withKey: boolean; omitsHistory?: true }
  | { kind: 'import'; file: string }

export const MEMBERSHIP_NAMES = ['open', 'invited', 'stake', 'space'] as const
export type Membership = (typeof MEMBERSHIP_NAMES)[number]
export const ROLES = ['archive', 'full'] as const
export type Role = (typeof ROLES)[number]

/** Each level includes the lines of those before it. */
export const LOG_LEVELS = ['off', 'error', 'warn', 'info'] as const
export type LogLevel = (typeof LOG_LEVELS)[number]

/** A STUN server, a TURN server with a fixed password, or one with a shared secret. */
export type IceServerSetting =
  | { url: string }
  | { url: string; username: string; credential: string }
  | { url: string; secret: string }

export interface RoomOptions {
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
  hasBots: boolean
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
  /** How much of the node's log is printed. The default is `off`. */
  log?: LogLevel | undefined
  /** The file in which the node's inputs are recorded. */
  record: string | null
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
  /** Whether the room has slept since its newest block, whose age then says nothing about the clock. */
  hasSlept?: boolean
  /** Whether the server is waking the room. The operator has then had the notices about its options, or gave none. */
  isWaking?: boolean
}

/** Adds the options of the port, and of the commands that run instead of the server. */
export interface ServerOptions extends RoomOptions {
  host: string
  port: number
  /** The URL that students open, with a trailing slash, if it is not an address of this machine. */
  publicUrl?: string | undefined
  /** Print the teacher's address and exit. */
  printsTeacherUrl?: boolean | undefined
  /** Print the operator's link and exit. */
  printsOperatorUrl?: boolean | undefined
  /** Whether any visitor may make a room. */
  visitorsMakeRooms: boolean
  /** How long a room stays awake while nobody uses it, or null if rooms never sleep. */
  sleepAfterMs: number | null
  /** The disk space of each room that the operator or a colleague has made. If omitted, the default applies. */
  roomDiskBytes?: number | undefined
  /** Further host names under which the class is served over plain http. */
  allowedHosts?: readonly string[]
  /**
   * Export the node to a file or import it from one, then exit. If null, the server runs normally.
   */
  transfer: Transfer | null
  /** Save every room into this folder and exit. */
  backupFolder?: string | undefined
  /** Ask the running server for its health and exit. */
  checksHealth?: boolean | undefined
  /** A recording to replay instead of running the server. */
  replay: string | null
}
