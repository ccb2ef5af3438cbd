/** Gives each room its options and its host, from those of the server. */
import { hostname } from 'node:os'
import { roomPath } from '#shared/rooms/roomAddress'
import type { AdvertisedAddress } from '../address/advertisedAddress.ts'
import { localMultiaddr, publicMultiaddrs } from '../address/publicMultiaddrs.ts'
import type { RelayLimits } from '../http/relayGate.ts'
import type { Reporter } from '../reporter.ts'
import { wakingOptions } from '../room/newRoom.ts'
import { openRoom } from '../room/openRoom.ts'
import type { OpenedRoom } from '../room/openRoom.ts'
import type { OpenNode, RoomHost } from '../room/roomHost.ts'
import type { RoomOptions, ServerOptions } from '../serverOptions.ts'
import { socketRefusalOf } from './budget.ts'
import type { Allowance } from './budget.ts'
import { ROOM_LIMITS } from './limits.ts'
import type { RoomSlot } from './roomSlot.ts'
import { addressOfRoom } from './shownAddress.ts'
import type { RoomRecord } from './stored/roomRecord.ts'

/** What all rooms of a server share. */
export interface ServerParts {
  /** The options, with the port that has been bound. */
  options: ServerOptions
  openNode: OpenNode
  address: AdvertisedAddress
  relayLimits: RelayLimits
  report: Reporter
}

/** The options that a room's messages suggest as remedies, and that would change the main room instead. */
const MAIN_ROOM_OPTION = /--(new-network|re-anchor|reopen|family|data|recovery)\b/

/** Replaces the sentences that suggest such an option. The passphrase applies to every room. */
export function withRemedyForRoom(line: string): string {
  const sentences = line.split(/(?<=\.) /)
  const kept = sentences.filter(sentence => !MAIN_ROOM_OPTION.test(sentence) || sentence.includes('PASSPHRASE'))
  return kept.length === sentences.length ? line : [...kept, 'Manage this room on the operator’s screen.'].join(' ')
}

/** Returns a reporter whose lines name the room. Those of the main room have no prefix. */
export function reporterOf(name: string | null, report: Reporter): Reporter {
  if (name === null) return report
  const prefix = `[${name}]`
  return {
    info: line => report.info(`${prefix} ${withRemedyForRoom(line)}`),
    warn: line => report.warn(`${prefix} ${withRemedyForRoom(line)}`),
    fault: (error, context = 'Internal error:') => report.fault(error, `${prefix} ${context}`),
    isAttended: false
  }
}

/** Returns the options of a room other than the main one. Only those that concern the machine come from the flags. */
export function optionsOfRoom(server: ServerOptions, folder: string, record: RoomRecord): RoomOptions {
  const { hasBots, iceServers = [], legacyPassphrases = [], log, openKey, passphrase, role, stateDirectory } = server
  return {
    hasBots,
    iceServers,
    legacyPassphrases,
    log,
    openKey,
    passphrase,
    stateDirectory,
    dataDirectory: folder,
    role: ROOM_LIMITS[record.madeBy.kind].keepsHistory ? role : 'full',
    family: record.family === undefined ? null : { name: record.family, mode: null, parameters: {} },
    blockIntervalMs: record.blockIntervalMs ?? null,
    recovery: record.isAnchored === false ? 'proven' : undefined,
    newNetwork: false,
    reopen: null,
    join: null,
    membership: null,
    authority: null,
    invited: [],
    leakAfter: null,
    committeeSize: null,
    anchorAfterMs: undefined,
    plotBytes: null,
    forcesRestart: false,
    record: null
  }
}

export function openRoomIn(
  slot: RoomSlot,
  isWaking: boolean,
  parts: ServerParts,
  allowance: Allowance
): Promise<OpenedRoom> {
  const founding = slot.name === null ? parts.options : optionsOfRoom(parts.options, slot.folder, slot.record)
  const options = isWaking ? wakingOptions(founding) : { ...founding, hasSlept: slot.activity.isAsleep }
  return openRoom(options, hostOf(slot, parts, allowance), founding)
}

function hostOf(
  slot: RoomSlot,
  { address, openNode, options, relayLimits }: ServerParts,
  allowance: Allowance
): RoomHost {
  const path = roomPath(slot.name)
  const publicHosts = options.publicUrl === undefined ? [] : [new URL(options.publicUrl).hostname]
  return {
    openNode,
    report: slot.report,
    address: slot.name === null ? address : addressOfRoom(address, path, slot.record.madeBy.kind === 'operator'),
    hostNames: [hostname(), options.host, ...publicHosts, ...(options.allowedHosts ?? [])],
    teacherHosts: slot.teacherHosts,
    publicRelays: () => publicMultiaddrs({ ...options, path }),
    localRelay: localMultiaddr(options.host, options.port, path),
    mayReplaceChain: () => slot.name === null || slot.activity.halt !== null,
    relayLimits: { ...relayLimits, inTurn: job => allowance.work.add(job) },
    socketRefusal: () => socketRefusalOf(allowance),
    students: allowance.students,
    // The main room's folder holds all the others, so the server keeps it locked.
    holdsLock: slot.name === null
  }
}
