/** The configurable parameters of the vision family and their defaults. */
import { decode, decodeTrusted, encode } from '../../encoding/codec.ts'
import { MAX_PARAMETER_BYTES } from '../../limits.ts'
import { fail } from '../../result.ts'
import type { Failure } from '../../result.ts'
import type { ChainConfig } from '../../schema.ts'
import { ContainerType, UintNumberType } from '../../encoding/ssz.ts'
import type { ValueOf } from '../../encoding/ssz.ts'

const U8 = new UintNumberType(1)
const U16 = new UintNumberType(2)

/** Default time between blocks. */
export const DEFAULT_INTERVAL_MS = 2000
/**
 * The default slot length in ms. A slot is how long each backup proposer waits for the proposer
 * before it.
 */
export const DEFAULT_SLOT_MS = 1200
/**
 * The default maximum age of an agent's latest heartbeat, in blocks. An agent with an older
 * heartbeat is left out of the proposer lottery.
 */
const DEFAULT_HEARTBEAT_WITHIN = 8
/**
 * Default number of blocks between an agent's registration and its entry into the proposer lottery.
 * No beacon value is known that far in advance, so a key cannot be chosen to win.
 */
const DEFAULT_SETTLING_BLOCKS = 16
/** Default number of backup proposers that follow the lottery winner. */
export const DEFAULT_BACKUPS = 6
/**
 * The default minimum for the random time (jitter) that a proposer waits after its slot starts, in
 * ms.
 */
export const DEFAULT_JITTER_MIN_MS = 50
/**
 * The default upper bound for the random time (jitter) that a proposer waits after its slot starts,
 * in ms. The bound is exclusive.
 */
export const DEFAULT_JITTER_MAX_MS = 400
/** Default number of responsive peers that a node needs before it proposes. */
const DEFAULT_MIN_READY_PEERS = 1
/**
 * The default maximum number of blocks by which a node may be ahead of or behind its peers and
 * still propose.
 */
const DEFAULT_MAX_DESYNC_BLOCKS = 2
/**
 * The default number of consecutive checks that must find a node in sync with its peers before the
 * node proposes.
 */
const DEFAULT_ELIGIBLE_STREAK = 3
/** Default interval between two checks of whether a node is in sync with its peers. */
const DEFAULT_SNAPSHOT_MS = 1000

/**
 * The maximum number of backup proposers. With this limit, one block records at most seven
 * proposers as having missed their turn, as in the other consensus families.
 */
const MAX_BACKUPS = 7
/**
 * The maximum for `heartbeatWithin` and `settlingBlocks`, in blocks. It is half of the 256 recent
 * blocks to which a heartbeat can refer.
 */
const MAX_HEARTBEAT_WITHIN = 128
/**
 * The maximum random delay (jitter) before a proposal. A longer delay would amount to an extra
 * slot.
 */
const MAX_JITTER_MS = 10_000

/**
 * The parameters of the vision family. These determine who proposes and when:
 * - `heartbeatWithin` and `settlingBlocks`, both in blocks.
 * - `backups`: the number of backup proposers after the winner.
 * - `jitterMinMs` (inclusive) and `jitterMaxMs` (exclusive).
 * The others configure a node's local check of whether it is in sync enough to propose (see
 * `GateRules`).
 */
export const Parameters = new ContainerType({
  heartbeatWithin: U8,
  settlingBlocks: U8,
  backups: U8,
  jitterMinMs: U16,
  jitterMaxMs: U16,
  minReadyPeers: U8,
  maxDesyncBlocks: U8,
  eligibleStreak: U8,
  snapshotMs: U16
})
export type VisionParameters = ValueOf<typeof Parameters>

const defaults: VisionParameters = {
  heartbeatWithin: DEFAULT_HEARTBEAT_WITHIN,
  settlingBlocks: DEFAULT_SETTLING_BLOCKS,
  backups: DEFAULT_BACKUPS,
  jitterMinMs: DEFAULT_JITTER_MIN_MS,
  jitterMaxMs: DEFAULT_JITTER_MAX_MS,
  minReadyPeers: DEFAULT_MIN_READY_PEERS,
  maxDesyncBlocks: DEFAULT_MAX_DESYNC_BLOCKS,
  eligibleStreak: DEFAULT_ELIGIBLE_STREAK,
  snapshotMs: DEFAULT_SNAPSHOT_MS
}

/** Encodes the default parameters, with `changes` applied, for use in a chain configuration. */
export function encodeParameters(changes: Partial<VisionParameters> = {}): Uint8Array {
  return encode(Parameters, { ...defaults, ...changes })
}

/** @returns `bad-config` with the first problem found, or null if the parameters are valid */
export function checkParameters(config: ChainConfig): Failure | null {
  const decoded = decode(Parameters, config.parameters, MAX_PARAMETER_BYTES)
  if (!decoded.ok) return fail('bad-config', `the vision parameters cannot be decoded: ${decoded.code}`)
  const outside = ranges(decoded.value).find(({ value, min, max }) => value < min || value > max)
  return outside === undefined
    ? null
    : fail('bad-config', `${outside.name} must be from ${outside.min} to ${outside.max} (got ${outside.value})`)
}

function ranges(parameters: VisionParameters): { name: string; value: number; min: number; max: number }[] {
  const {
    heartbeatWithin,
    settlingBlocks,
    backups,
    jitterMinMs,
    jitterMaxMs,
    minReadyPeers,
    maxDesyncBlocks,
    eligibleStreak,
    snapshotMs
  } = parameters
  return [
    // A heartbeat must stay valid for at least three blocks. It takes one block to reach the
    // proposers and may miss the next block.
    { name: 'heartbeatWithin', value: heartbeatWithin, min: 3, max: MAX_HEARTBEAT_WITHIN },
    { name: 'settlingBlocks', value: settlingBlocks, min: 3, max: MAX_HEARTBEAT_WITHIN },
    { name: 'backups', value: backups, min: 0, max: MAX_BACKUPS },
    { name: 'jitterMaxMs', value: jitterMaxMs, min: 1, max: MAX_JITTER_MS },
    { name: 'jitterMinMs', value: jitterMinMs, min: 0, max: jitterMaxMs - 1 },
    { name: 'minReadyPeers', value: minReadyPeers, min: 0, max: 32 },
    { name: 'maxDesyncBlocks', value: maxDesyncBlocks, min: 1, max: 64 },
    { name: 'eligibleStreak', value: eligibleStreak, min: 1, max: 60 },
    { name: 'snapshotMs', value: snapshotMs, min: 100, max: 10_000 }
  ]
}

/** @param config must have passed `checkParameters` */
export const parametersOf = (config: ChainConfig): VisionParameters => decodeTrusted(Parameters, config.parameters)
