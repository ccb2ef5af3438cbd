/** The configurable parameters of the vision family. The defaults come from the original design. */
import { decode, decodeTrusted, encode } from '../../encoding/codec'
import { MAX_PARAMETER_BYTES } from '../../limits'
import { fail } from '../../result'
import type { Failure } from '../../result'
import type { ChainConfig } from '../../schema'
import { ContainerType, UintNumberType } from '../../encoding/ssz'
import type { ValueOf } from '../../encoding/ssz'

const U8 = new UintNumberType(1)
const U16 = new UintNumberType(2)

/** Default time between blocks. */
export const DEFAULT_INTERVAL_MS = 2000
/** Default claim timeout, which is how long each slot in a list waits for the previous one. */
export const DEFAULT_SLOT_MS = 1200
/** Default maximum age, in blocks, of a pool member's latest heartbeat. */
const DEFAULT_HEARTBEAT_WITHIN = 8
/**
 * Default age, in blocks, that a registration must reach before its key is drawn. No beacon is
 * known that far in advance.
 */
const DEFAULT_SETTLING_BLOCKS = 16
/** Default number of slots in a list after the winner's. */
export const DEFAULT_BACKUPS = 6
/** Default minimum time that a proposer waits within its slot. */
export const DEFAULT_JITTER_MIN_MS = 50
/** Default upper bound on the jitter. It is exclusive, so the longest jitter is 1 ms less. */
export const DEFAULT_JITTER_MAX_MS = 400
/** Default number of responsive peers that a node needs before it uses its turn. */
const DEFAULT_MIN_READY_PEERS = 1
/** Default number of blocks by which a node may be ahead of or behind its peers. */
const DEFAULT_MAX_DESYNC_BLOCKS = 2
/**
 * Default number of consecutive in-sync snapshots required, so that one lucky snapshot is not
 * enough.
 */
const DEFAULT_ELIGIBLE_STREAK = 3
/** Default interval between sync snapshots. */
const DEFAULT_SNAPSHOT_MS = 1000

/** Maximum number of backups. It limits a block to seven missed turns, as in the other families. */
const MAX_BACKUPS = 7
/**
 * A heartbeat references one of the 256 block hashes in the state, and half of that span is
 * reserved for its delivery. A heartbeat that references a block older than the room's heartbeat
 * lifetime is rejected, so a longer window would have no effect.
 */
const MAX_HEARTBEAT_WITHIN = 128
/** A longer jitter would act as a slot of its own. */
const MAX_JITTER_MS = 10_000

/**
 * The parameters of vision. These determine who proposes and when:
 * - `heartbeatWithin` and `settlingBlocks`, both in blocks.
 * - `backups`: the number of slots after the winner's.
 * - `jitterMinMs` (inclusive) and `jitterMaxMs` (exclusive).
 *
 * The others configure a node's local check of whether it may use its turn (see `GateRules`).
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
    // A heartbeat takes one block to arrive and may miss another.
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
