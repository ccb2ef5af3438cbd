/** Recognises a room whose rules are newer than this release, even if its genesis no longer decodes. */
import { fail } from '../result'
import type { Failure } from '../result'
import { RULES_VERSION } from '../state/version'

/** A higher version is taken for damage. Almost any two random bytes would otherwise pass for one. */
const MAX_PLAUSIBLE_RULES = 255

/**
 * Reads the rules version, which every release must keep in the first two bytes of the genesis.
 * @returns null unless it is newer than this release
 */
export function newerRulesOf(genesis: Uint8Array): number | null {
  if (genesis.length < 2) return null
  const rules = genesis[0]! | (genesis[1]! << 8)
  return rules > RULES_VERSION && rules <= MAX_PLAUSIBLE_RULES ? rules : null
}

/** The detail is a clause that names both versions. The caller adds the remedy. */
export const newerRulesFailure = (rules: number): Failure =>
  fail(
    'newer-rules',
    `the room uses rules ${rules}, but this version of Quorumble supports rules up to ${RULES_VERSION}`
  )
