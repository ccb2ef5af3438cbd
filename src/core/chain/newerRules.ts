/**
 * Recognises a room that needs a later release: its rules have a higher version, or it ranks its
 * proposers with a family or mode that this release lacks.
 */
import { FAMILIES } from '../families/registry.ts'
import { fail } from '../result.ts'
import type { Failure } from '../result.ts'
import type { ChainConfig } from '../schema.ts'
import { RULES_VERSION } from '../state/version.ts'
import type { WorldState } from '../state/worldState.ts'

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
export const newerRulesFailure = (rulesVersion: number): Failure =>
  fail(
    'newer-rules',
    `the room uses rules ${rulesVersion}, but this version of Quorumble supports rules up to ${RULES_VERSION}`
  )

/** @returns `newer-rules`, with a clause as its detail, if this release lacks the family or the mode */
export function newerConfigFailure({ family, mode }: ChainConfig): Failure | null {
  const module = FAMILIES.find(({ id }) => id === family)
  if (module?.modes[mode] !== undefined) return null
  const unknown = module === undefined ? `consensus family ${family}` : `mode ${mode} of the family ${module.name}`
  return fail('newer-rules', `the room uses ${unknown}, which this version of Quorumble does not support`)
}

/** The same for a state that this node has not computed itself. A scheduled change cannot be cancelled, so it counts. */
export const newerStateFailure = ({ config, scheduled }: WorldState): Failure | null =>
  newerConfigFailure(config) ?? (scheduled === null ? null : newerConfigFailure(scheduled.config))

/** Why an authorised change to an unknown family or mode is rejected. */
export const UNKNOWN_FAMILY_OR_MODE = 'this version of Quorumble does not support that family or mode'

/**
 * Whether a block has failed only at a change of the rules that this release cannot follow. The
 * authority or a quorum must have signed that change, so a single proposer cannot cause this.
 */
export const needsNewerRules = (invalid: Failure | null | undefined): boolean =>
  invalid?.code === 'transaction-newer-rules' || invalid?.detail === UNKNOWN_FAMILY_OR_MODE
