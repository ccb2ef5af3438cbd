/** Builds the genesis of the network that a scenario simulates. */
import { nameAt } from '#agent/names'
import { MEMBERSHIP_STAKE } from '#core/consensus/validatorSet'
import type { Signer } from '#core/crypto/ed25519'
import { familyModule } from '#core/families/registry'
import { FIXED_TREASURY } from '#core/chain/fixedTreasury'
import { createGenesis, DEFAULT_PARAMETERS, LEGACY_PARAMETERS } from '#core/chain/genesis'
import type { NetworkOptions } from '#core/chain/genesis'
import { MAX_VALIDATORS } from '#core/limits'
import { assert } from '#core/result'
import { featuresOf, FIRST_VERSION, RULES_VERSION, STATE_VERSION } from '#core/state/version'
import type { ChainConfig, Genesis, Plot } from '#core/schema'
import { foundersPlot } from '#node/production/foundersPlot'
import type { Random } from './random.ts'
import { hasBacking, isAnchored, isWeighted } from './scenario.ts'
import type { Scenario } from './scenario.ts'

/**
 * The genesis time and the start of virtual time, in ms since 1970. It is 2026-01-01, so that
 * screens show plausible dates.
 */
export const SIM_EPOCH_MS = 1_767_225_600_000

/**
 * Each founder's deposit in a stake-weighted room, in thousandths of a coin. It is the smallest
 * deposit that gives voting rights.
 */
const MIN_DEPOSIT = 1_000_000n

/**
 * Returns the default configuration of the scenario's consensus family, with the scenario's timing.
 */
function configOf({
  family,
  mode,
  blockIntervalMs,
  slotMs
}: Pick<Scenario, 'family' | 'mode' | 'blockIntervalMs' | 'slotMs'>): ChainConfig {
  const module = familyModule(family)
  assert(module !== null, `family "${family}" exists`)
  return { ...module.defaultConfig(mode), blockIntervalMs, slotMs }
}

/** Returns the genesis parameters in which a scenario may differ from a default room. */
function parametersOf({
  epochLength,
  lookahead,
  heartbeatTtl,
  minCommittee,
  membership
}: Scenario): Partial<NetworkOptions> {
  return { epochLength, lookahead, heartbeatTtl, minCommittee, membership }
}

/** @returns why the scenario's room cannot have its `committeeSize`, or null if it can */
export function checkCommitteeSize(scenario: Scenario): string | null {
  const { committeeSize = 0, leakAfter, minCommittee, rules = RULES_VERSION } = scenario
  if (committeeSize === 0) return null
  if (!featuresOf(rules).committee) return `needs rules version ${FIRST_VERSION.committee} or newer (got ${rules})`
  if (leakAfter > 0) return 'cannot be combined with an inactivity leak'
  const fewest = scenario.visitors ? DEFAULT_PARAMETERS.minCommittee : minCommittee
  return committeeSize < fewest || committeeSize > MAX_VALIDATORS
    ? `must be 0, or from ${fewest} to ${MAX_VALIDATORS} (got ${committeeSize})`
    : null
}

/** @returns why the scenario's room cannot have its mode, or null if it can */
export function checkMode(scenario: Scenario): string | null {
  const { rules = RULES_VERSION } = scenario
  return hasBacking(scenario) && !featuresOf(rules).backing
    ? `backed needs rules version ${FIRST_VERSION.backing} or newer (got ${rules})`
    : null
}

/**
 * Returns each founder's proof-of-space plot. Byzantine founders may have a different plot size.
 */
function plotsOf(
  { nodes, byzantine, clones, liarLeaves: adversaryLeaves, rules = RULES_VERSION }: Scenario,
  founders: readonly Signer[]
): Plot[] {
  return founders.map(({ publicKey: owner }, i) => {
    const isAdversary = i >= nodes - byzantine - clones
    return foundersPlot(owner, rules, isAdversary && adversaryLeaves > 0 ? adversaryLeaves : undefined)
  })
}

/**
 * Whether a node is in the genesis. A `visitors` room has only the server there or, if its votes are
 * weighted, two nodes in three. The others then start without weight.
 */
export function isFounder(scenario: Scenario, node: number): boolean {
  if (!scenario.visitors) return node < scenario.nodes - Math.max(scenario.clones, scenario.newcomers)
  return isWeighted(scenario) ? node % 3 !== 2 : node === 0
}

/** @param signers one per node, in order */
export function genesisOf(scenario: Scenario, signers: readonly Signer[], random: Random): Genesis {
  assert(checkMode(scenario) === null, 'a scenario with backing must have rules that support it')
  const founders = signers.filter((_, node) => isFounder(scenario, node))
  const byStake = scenario.membership === MEMBERSHIP_STAKE
  // On every third seed, a crowded room has deposits of two sizes.
  const isLarge = (founder: number): boolean => scenario.visitors && scenario.seed % 3 === 0 && founder % 4 === 1
  const depositOf = (founder: number): bigint => (byStake ? (isLarge(founder) ? 10n : 1n) * MIN_DEPOSIT : 0n)
  const { treasury, ...overrides } = { treasury: FIXED_TREASURY, ...scenario.genesis?.(signers) }
  const genesis = createGenesis({
    name: 'simulation',
    time: SIM_EPOCH_MS,
    salt: random.bytes(32),
    founders: founders.map((signer, i) => ({ publicKey: signer.publicKey, name: nameAt(i), deposit: depositOf(i) })),
    config: configOf(scenario),
    schemaVersion: scenario.rules ?? RULES_VERSION,
    ...(scenario.visitors ? {} : parametersOf(scenario)),
    ...(isWeighted(scenario) ? { membership: scenario.membership } : {}),
    ...(scenario.committeeSize === undefined ? {} : { committeeSize: scenario.committeeSize }),
    ...(scenario.rules === STATE_VERSION ? LEGACY_PARAMETERS : {}),
    // Set the block reward so that ten blocks earn the minimum deposit for voting rights, as in a
    // stake-weighted room on a real server.
    ...(byStake ? { blockReward: MIN_DEPOSIT / 10n } : {}),
    // Unless the room has an inactivity leak, node 0 is the authority, which may change the
    // consensus family and issue recovery checkpoints.
    ...(scenario.leakAfter > 0
      ? { leakAfter: scenario.leakAfter }
      : { authority: signers[0]!.publicKey, anchored: Number(isAnchored(scenario)) }),
    ...(scenario.plots ? { plots: plotsOf(scenario, founders) } : {}),
    ...overrides
  })
  return { ...genesis, treasury }
}
