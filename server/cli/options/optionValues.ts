/** Parses the value of each server option. Every error states the cause and the remedy. */
import { domainToASCII } from 'node:url'
import { CONFLICT_RULES } from '#shared/views/room'
import type { ConflictRule } from '#shared/views/room'
import { RECOVERY_MODES } from '#core/consensus/recoveryMode'
import type { RecoveryMode } from '#core/consensus/recoveryMode'
import { DEFAULT_COMMITTEE_SIZE, MAX_AGENT_SPACE_BYTES, MAX_VALIDATORS, PLOT_BYTES } from '#core/limits'
import { cleanPastedHex } from '#core/encoding/pastedText'
import { StartError } from '../../startError.ts'
import { MEMBERSHIP_NAMES, ROLES } from '../../serverOptions.ts'
import type { FamilyOption, Guest, Membership, Role, Transfer } from '../../serverOptions.ts'

/** The highest TCP port number. */
const MAX_PORT = 65_535
const BLOCK_INTERVAL_MS = {
  /** Minimum block interval. A shorter round would end before a message can cross the room. */
  min: 100,
  /** Maximum block interval, which is one block per day. */
  max: 86_400_000
}
/**
 * The allowed range of `--anchor-after`, the seconds without a quorum before a forced restart. A
 * shorter delay would drop a validator that is only reloading its page. The maximum is one day.
 */
const FORCED_RESTART_DELAY_S = { min: 10, max: 86_400 }
/** The seconds without use after which a room sleeps. The default outlasts the break in a lesson, and the maximum is one day. */
export const SLEEP_DELAY_S = { min: 1, max: 86_400, default: 600 }
/**
 * The allowed range of `--leak`, the number of heights without finality before silent validators
 * are dropped. It matches what `checkGenesis` accepts with the default epoch and heartbeat
 * settings, and a test keeps the two in sync. Below the minimum, validators that were silent
 * throughout could still be in the validator set when the leak starts.
 */
export const LEAK_HEIGHTS = { min: 24, max: 56 }
/** The range and default of `--committee`. Four is the smallest set that tolerates a fault. */
export const COMMITTEE_SEATS = { min: 4, max: MAX_VALIDATORS, default: DEFAULT_COMMITTEE_SIZE }

export function readRecovery(text: string | undefined): RecoveryMode | undefined {
  const mode = RECOVERY_MODES.find(each => each === text)
  if (text && mode === undefined)
    throw new StartError(
      `Unknown recovery mode "${text}". Leave the option out for an anchored room, or choose one of: ${RECOVERY_MODES.join(', ')}.`
    )
  return mode
}

/** @param what names the option in the error, such as "log level" */
export function readChoice<T extends string>(text: string, choices: readonly T[], what: string): T {
  const choice = choices.find(each => each === text)
  if (choice === undefined) throw new StartError(`Unknown ${what} "${text}". Choose one of: ${choices.join(', ')}.`)
  return choice
}

export const readConflicts = (text: string | undefined): ConflictRule | undefined =>
  text ? readChoice(text, CONFLICT_RULES, '--conflicts rule') : undefined

export const readForcedRestartDelay = (text: string | undefined): number | null | undefined =>
  text ? readDelay(text, 'anchor-after', FORCED_RESTART_DELAY_S) : undefined

/** @returns milliseconds, or null if rooms never sleep */
export const readSleepDelay = (text: string | undefined): number | null =>
  text ? readDelay(text, 'sleep-after', SLEEP_DELAY_S) : SLEEP_DELAY_S.default * 1000

/** @returns bytes */
export function readRoomDisk(text: string | undefined): number | undefined {
  if (!text) return undefined
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text) * 1_000_000
  throw new StartError(`--room-disk is "${text}". Give a whole number of megabytes, for example --room-disk 20000.`)
}

function readDelay(text: string, flag: string, { min, max }: { min: number; max: number }): number | null {
  if (text === 'off') return null
  const seconds = Number(text)
  if (/^\d+$/.test(text) && seconds >= min && seconds <= max) return seconds * 1000
  throw new StartError(
    `--${flag} is "${text}". Give a whole number of seconds from ${min} to ${max}, or off, for example --${flag} 120.`
  )
}

/**
 * Parses a plot size in MiB.
 * @returns the size in bytes, or null if none was given
 */
export function readPlot(text: string | undefined): number | null {
  if (!text) return null
  const bytes = Number(text) * 1024 * 1024
  if (/^\d+$/.test(text) && bytes >= PLOT_BYTES.min && bytes <= MAX_AGENT_SPACE_BYTES) return bytes
  throw new StartError(`The plot size is "${text}". Give a whole number of MiB from 1 to 7680, for example --plot 64.`)
}

export const readRole = (text: string | undefined): Role => readChoice(text || 'archive', ROLES, 'role')

export function readPort(text: string | undefined): number {
  if (!text) return 8080
  const port = Number(text)
  if (!/^\d+$/.test(text))
    throw new StartError(
      `PORT is "${text}", which is not a number. Give a number from 1 to ${MAX_PORT}, for example --port 8080.`
    )
  if (port < 1 || port > MAX_PORT)
    throw new StartError(
      `PORT is ${text}, which is out of range. Give a number from 1 to ${MAX_PORT}, for example --port 8080.`
    )
  return port
}

export function readHost(text: string | undefined): string {
  const host = (text || '127.0.0.1').replace(/^\[(.+)\]$/, '$1')
  if (/^fe[89ab][\da-f]:|%/i.test(host))
    throw new StartError(
      `HOST is "${host}", a link-local IPv6 address, which browsers cannot open. Give :: for every IPv6 and IPv4 address.`
    )
  if (/[\s/]/.test(host))
    throw new StartError(
      `HOST is "${host}", which is not an address. Give 127.0.0.1 for this machine only, or 0.0.0.0 for the local network.`
    )
  return host
}

/** Splits at commas or spaces, because PowerShell passes `a,b` to a script as `a b`. */
export const splitList = (text: string): string[] => text.trim().split(/\s*,\s*|\s+/)

export function readAllowedHosts(text: string | undefined): string[] {
  if (!text) return []
  return splitList(text).map(part => {
    // Browsers send an international name in its ASCII form.
    const name = /[/:]/.test(part) ? '' : domainToASCII(part)
    if (/^[\w.-]+$/.test(name)) return name
    throw new StartError(
      `--allow-host has "${part}", which is not a host name. Give names without a scheme, port or wildcard, for example --allow-host class.example.`
    )
  })
}

export function readInterval(text: string): number {
  const { min, max } = BLOCK_INTERVAL_MS
  const interval = Number(text)
  if (/^\d+$/.test(text) && interval >= min && interval <= max) return interval
  throw new StartError(
    `The block interval is "${text}". Give a whole number of milliseconds from ${min} to ${max}, for example --block-interval 2000.`
  )
}

export function readCommittee(text: string | undefined): number | null {
  if (!text) return null
  const { min, max } = COMMITTEE_SEATS
  const seats = Number(text)
  if (/^\d+$/.test(text) && seats >= min && seats <= max) return seats
  throw new StartError(
    `--committee is "${text}". Give a whole number of seats from ${min} to ${max}, for example --committee 16.`
  )
}

export function readLeak(text: string | undefined, authority: string | undefined): number | null {
  if (!text) return null
  const heights = Number(text)
  if (!/^\d+$/.test(text) || heights < LEAK_HEIGHTS.min || heights > LEAK_HEIGHTS.max)
    throw new StartError(
      `--leak is "${text}". Give a whole number of heights from ${LEAK_HEIGHTS.min} to ${LEAK_HEIGHTS.max}, for example --leak 40.`
    )
  if (authority)
    throw new StartError(
      'A room recovers from a lost quorum through an authority or a leak, but not both. Leave out --authority or --leak.'
    )
  return heights
}

/**
 * Parses the value of `--family` and checks only its syntax. The names in it are validated later,
 * once the node's rules are loaded.
 */
export function readFamily(text: string | undefined): FamilyOption | null {
  if (!text) return null
  const [kind = '', ...changes] = splitList(text)
  const [name, mode, ...extraParts] = kind.split(':')
  const parameters = changes.map(change => /^(\w+)=(\d+)$/.exec(change))
  if (name && extraParts.length === 0 && parameters.every(found => found !== null))
    return {
      name,
      mode: mode ? mode : null,
      parameters: Object.fromEntries(parameters.map(([, parameter, value]) => [parameter!, Number(value)]))
    }
  throw new StartError(
    `--family is "${text}". Give a name or name:mode, optionally followed by parameters, for example --family vision,backups=3.`
  )
}

export const readMembership = (text: string | undefined): Membership | null =>
  text ? readChoice(text, MEMBERSHIP_NAMES, 'membership') : null

export function readTransfer(
  exported: string | undefined,
  imported: string | undefined,
  withKey: boolean,
  omitsHistory: boolean
): Transfer | null {
  if (exported !== undefined && imported !== undefined)
    throw new StartError('--export and --import cannot be combined. Give only one of them.')
  if (withKey && exported === undefined)
    throw new StartError('--with-key requires --export. Add --export <file>, or leave out --with-key.')
  if (omitsHistory && exported === undefined)
    throw new StartError('--without-history requires --export. To make a server delete old blocks, use --role full.')
  if (exported !== undefined) return { kind: 'export', file: exported, withKey, ...(omitsHistory && { omitsHistory }) }
  return imported === undefined ? null : { kind: 'import', file: imported }
}

const PUBLIC_KEY = /^[0-9a-f]{64}$/

export function readInvited(text: string | undefined): Guest[] {
  if (text === undefined) return []
  // A name may contain spaces, so a space separates two guests only before a key.
  return text.split(/,|(?<=[^\s,])\s+(?=[0-9a-f]{64}\b)/i).map(part => {
    const [keyText, ...name] = part.split('=')
    const publicKey = cleanPastedHex(keyText!)
    if (!PUBLIC_KEY.test(publicKey))
      throw new StartError(
        `"${part}" is not a valid guest. Give the 64 hex digits of a public key and an optional name: --invite <key>=Ada,<key>=Ben.`
      )
    return { publicKey, name: name.join('=').trim() || `Guest-${publicKey.slice(0, 4)}` }
  })
}

export function readAuthority(text: string | undefined): string | null {
  if (!text) return null
  const publicKey = cleanPastedHex(text)
  if (PUBLIC_KEY.test(publicKey)) return publicKey
  throw new StartError('--authority must be a public key of 64 hex digits. The Node screen shows the key of a tab.')
}
