/**
 * Maps a chain configuration to its consensus family, the rule for ranking proposers. This is the
 * only module that knows every family.
 */
import { toHex } from '../encoding/bytes.ts'
import { decodeTrusted, encode } from '../encoding/codec.ts'
import { memo } from '../memo.ts'
import { assert, fail, ok } from '../result.ts'
import type { Failure, Result } from '../result.ts'
import { ChainConfig } from '../schema.ts'
import type { Genesis } from '../schema.ts'
import { featuresOf, FIRST_VERSION } from '../state/version.ts'
import type { WorldState } from '../state/worldState.ts'
import type { Family, FamilyModule } from './family.ts'
import { chaos } from './chaos/rules.ts'
import { isBacked, MODE_BACKED, midnight } from './midnight/rules.ts'
import type { ProofSource } from './spacetime/proofSource.ts'
import { spacetime, spacetimeWith } from './spacetime/rules.ts'
import { vision } from './vision/rules.ts'

/** All families, in the order in which the UI lists them. */
export const FAMILIES: readonly FamilyModule[] = [chaos, midnight, spacetime, vision]

/**
 * Returns all consensus families. The proof-of-space family (spacetime) is set up to get its proofs
 * from `proofs`.
 */
export function familiesWithProofSource(proofs: ProofSource): readonly FamilyModule[] {
  const replacement = spacetimeWith(() => proofs)
  return FAMILIES.map(module => (module.id === replacement.id ? replacement : module))
}

export function familyModule(name: string): FamilyModule | null {
  return FAMILIES.find(module => module.name === name) ?? null
}

/**
 * Decodes a family's parameters.
 * @param config an active or default configuration of this family
 */
export function parametersOf(
  module: FamilyModule,
  { parameters }: Pick<ChainConfig, 'parameters'>
): Record<string, number> {
  return decodeTrusted(module.parameters, parameters)
}

/**
 * Returns the family's default configuration with some parameters overridden.
 * @param changes new values, keyed by the parameter names in the family's README
 * @returns `bad-config` if a name is unknown or a value does not fit its field. Use `checkConfig`
 *   to check the family's own ranges.
 */
export function configWith(
  module: FamilyModule,
  mode: number,
  changes: Readonly<Record<string, number>>
): Result<ChainConfig> {
  const parameters = parametersOf(module, module.defaultConfig(mode))
  for (const [name, value] of Object.entries(changes)) {
    if (!Object.hasOwn(parameters, name))
      return fail(
        'bad-config',
        `${module.name} has no parameter "${name}"; known: ${Object.keys(parameters).join(', ')}`
      )
    const size = module.parameters.fields[name]!.byteLength
    if (!Number.isSafeInteger(value) || value < 0 || value >= 2 ** (8 * size))
      return fail('bad-config', `${name} must be a whole number from 0 to ${2 ** (8 * size) - 1} (got ${value})`)
    parameters[name] = value
  }
  return ok({ ...module.defaultConfig(mode), parameters: encode(module.parameters, parameters) })
}

/**
 * Validates a configuration from a genesis or a transaction.
 * @returns `bad-config` with the reason, or null if it is valid
 */
export function checkConfig(config: ChainConfig): Failure | null {
  if (config.blockIntervalMs < 100 || config.blockIntervalMs > 86_400_000)
    return fail('bad-config', `the block interval must be from 100 ms to one day (got ${config.blockIntervalMs} ms)`)
  if (config.slotMs < 20 || config.slotMs > 600_000)
    return fail('bad-config', `the slot length must be from 20 ms to ten minutes (got ${config.slotMs} ms)`)
  const module = FAMILIES.find(({ id }) => id === config.family)
  if (module === undefined) return fail('bad-config', `unknown family ${config.family}`)
  if (module.modes[config.mode] === undefined) return fail('bad-config', `${module.name} has no mode ${config.mode}`)
  return module.check(config)
}

/** Returns the default configuration of the mode that has backing. */
export const backedConfig = (): ChainConfig => familyModule('midnight')!.defaultConfig(MODE_BACKED)

/** @returns why a room with these rules cannot have the configuration, or null if it can */
export const checkConfigRules = (config: ChainConfig, rulesVersion: number): string | null =>
  isBacked(config) && !featuresOf(rulesVersion).backing
    ? `backing needs a new room with rules ${FIRST_VERSION.backing}, but this room has rules ${rulesVersion}`
    : null

/**
 * Returns the consensus family (the rule for ranking proposers) for the block after `parent`. Equal
 * configurations share one family instance, and therefore share its caches.
 */
export type FamilyOf = (parent: WorldState) => Family

/**
 * Creates the `FamilyOf` function for a network.
 * @param genesis must have passed `checkGenesis`, and every configuration in a state must have
 *   passed `checkConfig`
 * @param modules the available families; override this to supply a different proof source
 */
export function createFamilyResolver(genesis: Genesis, modules: readonly FamilyModule[] = FAMILIES): FamilyOf {
  const byConfig = new Map<string, Family>()
  return memo(({ config }: WorldState) => {
    const key = toHex(encode(ChainConfig, config))
    let family = byConfig.get(key)
    if (family === undefined) {
      const module = modules.find(({ id }) => id === config.family)
      assert(module !== undefined, `unknown family ${config.family}`)
      byConfig.set(key, (family = module.create(config, genesis)))
    }
    return family
  })
}
