/**
 * Builds the genesis of the network that a server creates on its first start, with the server as
 * the only validator.
 */
import { CHAOS_ROOM } from '#shared/social/bots'
import { fromHex, toHex } from '#core/encoding/bytes'
import { MEMBERSHIP_INVITED, MEMBERSHIP_OPEN, MEMBERSHIP_SPACE, MEMBERSHIP_STAKE } from '#core/consensus/validatorSet'
import { DAY_MS } from '#core/families/midnight/parameters'
import { checkConfig, configWith, familyModule, FAMILIES } from '#core/families/registry'
import { checkGenesis, createGenesis, defaultRoomConfig, playgroundConfig } from '#core/chain/genesis'
import type { Founder, NetworkOptions } from '#core/chain/genesis'
import type { ChainConfig, Genesis } from '#core/schema'
import { TIERS } from '#core/state/stake'
import { RULES_VERSION } from '#core/state/version'
import { CONFLICT_STRATEGIES } from '#node/base/conflictStrategies'
import { foundersPlot } from '#node/production/foundersPlot'
import { StartError } from '../startError.ts'
import type { Membership, RoomOptions } from '../serverOptions.ts'

const NETWORK_NAME = 'Quorumble'

/** The smallest deposit that carries voting power. */
const FOUNDER_DEPOSIT = TIERS.find(({ votingPower }) => votingPower > 0)!.deposit
/**
 * The block reward in a room where votes are weighted by stake. Ten blocks earn the deposit that a
 * validator needs. With the default reward, the founder would be the only validator for hours.
 * Consensus families that pay rewards from a pool apply their own rule.
 */
const STAKE_REWARD = FOUNDER_DEPOSIT / 10n

/** The server options that determine the genesis. */
export type GenesisOptions = Pick<
  RoomOptions,
  'family' | 'blockIntervalMs' | 'membership' | 'authority' | 'leakAfter' | 'committeeSize' | 'conflicts' | 'recovery'
>
type Admission = Pick<NetworkOptions, 'membership' | 'founders' | 'plots' | 'blockReward'>

/**
 * For each kind of membership, gives the founder what it needs in order to vote from the first
 * block.
 */
const ADMISSIONS: Record<Membership, (founder: Founder) => Admission> = {
  open: founder => ({ membership: MEMBERSHIP_OPEN, founders: [founder] }),
  invited: founder => ({ membership: MEMBERSHIP_INVITED, founders: [founder] }),
  stake: founder => ({
    membership: MEMBERSHIP_STAKE,
    founders: [{ ...founder, deposit: FOUNDER_DEPOSIT }],
    blockReward: STAKE_REWARD
  }),
  space: founder => ({
    membership: MEMBERSHIP_SPACE,
    founders: [founder],
    plots: [foundersPlot(founder.publicKey, RULES_VERSION)]
  })
}

/** Whether the options leave a server free to anchor its new room (R23), if it is the room's authority. */
export function isAnchoredBy({ leakAfter, recovery = 'anchored' }: GenesisOptions): boolean {
  return recovery === 'anchored' && leakAfter === null
}

/**
 * Builds a genesis with the server as its only founding member. If the room's administrator
 * (authority) has a different key, it registers later, when its tab connects. As a second founder,
 * the authority could be chosen as the room's only validator, and no block would be final until it
 * connected.
 * @param founder the server's agent
 * @param unique the genesis time (Unix ms) and 32 random bytes of salt
 * @throws StartError if the options are invalid, such as an unknown family or an invalid authority
 *   key
 */
export function firstGenesis(
  founder: Founder,
  options: GenesisOptions,
  unique: Pick<NetworkOptions, 'time' | 'salt'>
): Genesis {
  const { authority, committeeSize, conflicts = 'majority', leakAfter, membership } = options
  const config = firstConfig(options)
  const isAnchored = isAnchoredBy(options) && (authority === null || authority === toHex(founder.publicKey))
  const recoveryRules =
    leakAfter === null
      ? { authority: authority === null ? founder.publicKey : fromHex(authority)!, anchored: Number(isAnchored) }
      : { leakAfter, minCommittee: 1 }
  const checked = checkGenesis(
    createGenesis({
      name: NETWORK_NAME,
      ...unique,
      // The first block follows the genesis by one full interval. In a room with one block per day,
      // date the genesis to the start of today, so that the first block is due at the start of
      // tomorrow.
      time: options.family?.parameters.daily === 1 ? unique.time - (unique.time % DAY_MS) : unique.time,
      config,
      ...ADMISSIONS[membership ?? 'open'](founder),
      conflictStrategy: CONFLICT_STRATEGIES[conflicts],
      ...recoveryRules,
      ...(committeeSize !== null && { committeeSize })
    })
  )
  if (!checked.ok) throw new StartError(`The network cannot be created with these options: ${checked.detail}.`)
  return checked.value
}

/** @throws StartError if the family or mode is unknown, or its parameters are invalid */
export function firstConfig({ family, blockIntervalMs }: Pick<RoomOptions, 'family' | 'blockIntervalMs'>): ChainConfig {
  const intervalOverride = blockIntervalMs === null ? {} : { blockIntervalMs }
  if (family === null) return { ...defaultRoomConfig(), ...intervalOverride }
  const module = familyModule(family.name)
  const mode = family.mode === null ? 0 : (module?.modes.indexOf(family.mode) ?? -1)
  if (module === null || mode < 0) {
    const known = FAMILIES.map(({ name, modes }) => `${name} (${modes.join(', ')})`).join('; ')
    throw new StartError(
      `Unknown family or mode "${[family.name, family.mode].filter(Boolean).join(':')}". Choose one of: ${known}.`
    )
  }
  const familyConfig = configWith(module, mode, family.parameters)
  const timing = { ...(module.name === 'chaos' && CHAOS_ROOM), ...intervalOverride }
  const config = familyConfig.ok ? { ...playgroundConfig(familyConfig.value), ...timing } : null
  const problem = familyConfig.ok ? checkConfig(config!) : familyConfig
  if (config === null || problem !== null) throw new StartError(`The family settings are invalid: ${problem!.detail}.`)
  return config
}
