/**
 * Builds the genesis of a testnet, in which every validator votes from block 1.
 *
 * Without recovery the validator set is fixed, so no fault can split or end the chain:
 * - There is no authority and no inactivity leak, so only a quorum makes a block final.
 * - Votes are weighted by deposit, and only the founders have one. A node that joins follows the
 *   chain and proposes blocks, but cannot take the quorum with it when it leaves.
 * - The minimum committee is the whole set, so a validator stays in it when its heartbeat
 *   expires, however long it is away.
 *
 * With recovery it is a room like a server's, whose anchor (R23) is the first validator. That one can
 * then replace any number of crashed validators. Without the anchor, recovery must be proven.
 */
import type { ConflictRule } from '#shared/views/room'
import { checkGenesis, createGenesis } from '#core/chain/genesis'
import type { Founder } from '#core/chain/genesis'
import { MEMBERSHIP_OPEN, MEMBERSHIP_STAKE } from '#core/consensus/validatorSet'
import { checkConfig, configWith, FAMILIES, familyModule } from '#core/families/registry'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import type { ChainConfig, Genesis } from '#core/schema'
import { TIERS } from '#core/state/stake'
import { RULES_VERSION } from '#core/state/version'
import { CONFLICT_STRATEGIES } from '../base/conflictStrategies.ts'
import { foundersPlot } from '../production/foundersPlot.ts'

/** The smallest deposit that carries voting power. */
const VALIDATOR_DEPOSIT = TIERS.find(({ votingPower }) => votingPower > 0)!.deposit
/** The shortest slot, in ms. Validators that share a busy thread need this long to exchange votes. */
const MIN_SLOT_MS = 200
/** The number of agents, accounts included, for whose grants the treasury has extra funds. */
const FUNDED_AGENTS = 1000n
/** The smallest validator set that tolerates a fault. */
const FAULT_TOLERANT_SET = 4
/** The blocks until a new plot counts. A test should not have to wait for the usual 32. */
const PLOT_MATURITY = 4

/**
 * A chain without an authority halts permanently if it outruns its decided validator sets (R9). These
 * values decide at least 64 heights ahead. That is more than a minority can build without a quorum
 * (`MAX_TENTATIVE_HEIGHTS`), and a heartbeat outlives such a branch as well.
 */
const FIXED_SET_PARAMETERS = { membership: MEMBERSHIP_STAKE, epochLength: 16, lookahead: 4, heartbeatTtl: 64 }
/** The first epoch is long enough for the accounts to register and become inactive within it. */
const RECOVERY_PARAMETERS = { membership: MEMBERSHIP_OPEN, epochLength: 8, lookahead: 2, heartbeatTtl: 32 }

export interface TestnetRules {
  family: string
  /** Null selects the family's first mode. */
  mode: string | null
  parameters: Readonly<Record<string, number>>
  blockIntervalMs: number
  /** If true, membership is open and the first validator is the authority. */
  recovery: boolean
  /** Whether the authority is also the anchor. Defaults to `recovery`. */
  anchor?: boolean | undefined
  conflicts: ConflictRule
  /** The amount that an agent receives when it registers. */
  grant: bigint
}

/**
 * @param unique the genesis time (Unix ms) and 32 bytes of salt
 * @returns the genesis, or a failure whose detail says which rule is invalid
 */
export function testnetGenesis(
  validators: readonly Founder[],
  rules: TestnetRules,
  unique: { time: number; salt: Uint8Array }
): Result<Genesis> {
  const config = testnetConfig(rules, validators.length)
  if (!config.ok) return config
  if (rules.anchor === true && !rules.recovery) return fail('bad-config', 'an anchor needs recovery')
  const genesis = createGenesis({
    name: 'Testnet',
    ...unique,
    config: config.value,
    founders: validators.map(validator => ({ ...validator, deposit: rules.recovery ? 0n : VALIDATOR_DEPOSIT })),
    plots:
      rules.family === 'spacetime' ? validators.map(({ publicKey }) => foundersPlot(publicKey, RULES_VERSION)) : [],
    registrationGrant: rules.grant,
    conflictStrategy: CONFLICT_STRATEGIES[rules.conflicts],
    ...(rules.recovery
      ? {
          ...RECOVERY_PARAMETERS,
          authority: validators[0]!.publicKey,
          anchored: Number(rules.anchor ?? true),
          minCommittee: Math.min(validators.length, FAULT_TOLERANT_SET)
        }
      : { ...FIXED_SET_PARAMETERS, minCommittee: validators.length })
  })
  return checkGenesis({ ...genesis, treasury: genesis.treasury + FUNDED_AGENTS * rules.grant })
}

function testnetConfig(rules: TestnetRules, validators: number): Result<ChainConfig> {
  const { family, blockIntervalMs } = rules
  const module = familyModule(family)
  if (module === null)
    return fail('bad-config', `family must be one of ${FAMILIES.map(({ name }) => name).join(', ')} (got "${family}")`)
  const mode = rules.mode === null ? 0 : module.modes.indexOf(rules.mode)
  if (mode < 0)
    return fail('bad-config', `the mode of ${family} must be one of ${module.modes.join(', ')} (got "${rules.mode}")`)
  const base = configWith(module, mode, {
    ...(family === 'vision' && fastVision(validators)),
    ...(family === 'spacetime' && { maturity: PLOT_MATURITY }),
    ...rules.parameters
  })
  if (!base.ok) return base
  const slotMs = Math.min(base.value.slotMs, Math.max(MIN_SLOT_MS, blockIntervalMs))
  const config = { ...base.value, blockIntervalMs, slotMs }
  return checkConfig(config) ?? ok(config)
}

/**
 * By default, a vision proposer samples its peers for three seconds before its first block, waits
 * up to 400 ms before each, and never proposes without a peer.
 */
function fastVision(validators: number): Record<string, number> {
  return { snapshotMs: 100, jitterMinMs: 0, jitterMaxMs: 50, minReadyPeers: Math.min(1, validators - 1) }
}
