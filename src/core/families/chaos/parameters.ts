/** The configurable parameters of the chaos family and their defaults. */
import { decode, decodeTrusted, encode } from '../../encoding/codec.ts'
import { MAX_PARAMETER_BYTES } from '../../limits.ts'
import { fail } from '../../result.ts'
import type { Failure } from '../../result.ts'
import type { ChainConfig } from '../../schema.ts'
import { ContainerType, UintNumberType } from '../../encoding/ssz.ts'
import type { ValueOf } from '../../encoding/ssz.ts'
import { MAX_TASTE_SLOTS } from '../../opinions/blockEvaluation.ts'

const U8 = new UintNumberType(1)
const U32 = new UintNumberType(4)

/** Default time between blocks. */
export const DEFAULT_INTERVAL_MS = 10_000
/**
 * The default slot length in ms. A slot is how long a proposer waits for the proposer ranked before
 * it. The value is twice an assumed message delay of 600 ms.
 */
export const DEFAULT_SLOT_MS = 1200
/** Default time after which the UI shows an undecided proposal as timed out. */
const DEFAULT_DEADLINE_MS = 30_000
/**
 * The minimum and maximum for `deadlineMs`, the time after which the UI shows a proposal as timed
 * out.
 */
const MIN_DEADLINE_MS = 1000
const MAX_DEADLINE_MS = 3_600_000

/**
 * The parameters of the chaos family.
 * - `deadlineMs`: time after which the UI shows an undecided proposal as timed out. It has no
 *   effect on consensus.
 * - `tasteSlots`: maximum number of slots, 0 to 7, by which a validator may delay its vote for a
 *   block that its personality dislikes (R8). With 0, personalities have no effect.
 */
export const Parameters = new ContainerType({ deadlineMs: U32, tasteSlots: U8 })
export type ChaosParameters = ValueOf<typeof Parameters>

/** Encodes the default parameters, with `changes` applied, for use in a chain configuration. */
export function encodeParameters(changes: Partial<ChaosParameters> = {}): Uint8Array {
  return encode(Parameters, { deadlineMs: DEFAULT_DEADLINE_MS, tasteSlots: MAX_TASTE_SLOTS, ...changes })
}

/** @returns `bad-config` with the first problem found, or null if the parameters are valid */
export function checkParameters(config: ChainConfig): Failure | null {
  const decoded = decode(Parameters, config.parameters, MAX_PARAMETER_BYTES)
  if (!decoded.ok) return fail('bad-config', `the chaos parameters cannot be decoded: ${decoded.code}`)
  const { deadlineMs, tasteSlots } = decoded.value
  if (deadlineMs < MIN_DEADLINE_MS || deadlineMs > MAX_DEADLINE_MS)
    return fail('bad-config', `deadlineMs must be from one second to one hour (got ${deadlineMs} ms)`)
  return tasteSlots > MAX_TASTE_SLOTS
    ? fail('bad-config', `tasteSlots must be at most ${MAX_TASTE_SLOTS} (got ${tasteSlots})`)
    : null
}

/** @param config must have passed `checkParameters` */
export const parametersOf = (config: ChainConfig): ChaosParameters => decodeTrusted(Parameters, config.parameters)
