/**
 * Creates and validates a genesis, which holds a network's parameters and its state before the
 * first block. The node that opens a network creates the genesis, and its hash is the network id.
 */
import { equalBytes, toHex } from '../encoding/bytes.ts'
import { nameToBytes } from '../names.ts'
import { isAcceptableKey } from '../crypto/ed25519.ts'
import { taggedHash } from '../crypto/hash.ts'
import { assert, fail, ok } from '../result.ts'
import type { Result } from '../result.ts'
import { backedConfig, checkConfig, checkConfigRules, FAMILIES, createFamilyResolver } from '../families/registry.ts'
import { DEFAULT_COMMITTEE_SIZE, MAX_LEAK_HEIGHTS, MAX_LOOKAHEAD_EPOCHS, MAX_VALIDATORS } from '../limits.ts'
import { Genesis, State, STRATEGY_MAJORITY, STRATEGY_SOCIAL } from '../schema.ts'
import type { ChainConfig, Plot } from '../schema.ts'
import { selectCommittee, MEMBERSHIP_OPEN, MEMBERSHIP_STAKE, MEMBERSHIPS } from '../consensus/validatorSet.ts'
import { networkIdOf } from '../crypto/signing.ts'
import { newAgent } from '../state/agentRecord.ts'
import { featuresOf, FIRST_VERSION, RULES_VERSION, STATE_VERSION } from '../state/version.ts'
import { linkInKeyOrder } from '../state/orderedList.ts'
import { WorldState } from '../state/worldState.ts'
import type { StateIndex, StateView } from '../state/worldState.ts'
import { decode } from '../encoding/codec.ts'
import { newerConfigFailure, newerRulesFailure, newerRulesOf } from './newerRules.ts'

/**
 * The treasury of a new room, in thousandths of a unit. It pays ten years of rewards and grants in
 * the largest room. It is below 2⁵³, so that every amount is exact as a number, as scripts get it.
 */
const DEFAULT_TREASURY = 8_000_000_000_000_000n
/**
 * Default amounts, in thousandths of a unit. Balances are integers, and the UI divides them by
 * 1000.
 */
const DEFAULT_GRANT = 100_000n
const DEFAULT_REWARD = 1_000n
const DEFAULT_PENALTY = 100n
/**
 * The block interval of a playground room, in ms. The usual default of ten seconds is too slow for
 * users who are watching.
 */
const PLAYGROUND_INTERVAL_MS = 2000

/** Parameters of networks that were opened under version 3 of the rules. */
export const LEGACY_PARAMETERS = { schemaVersion: STATE_VERSION, epochLength: 4, lookahead: 3 } as const

/**
 * Default parameters of a playground network. Epochs and look-ahead are short, so that a newcomer
 * votes four to six blocks after it registers. If the chain runs out of decided validator sets, the
 * authority restarts it with a recovery checkpoint.
 */
export const DEFAULT_PARAMETERS = {
  schemaVersion: RULES_VERSION,
  epochLength: 2,
  lookahead: 2,
  heartbeatTtl: 16,
  minCommittee: 4,
  leakAfter: 0,
  anchored: 0,
  membership: MEMBERSHIP_OPEN,
  authority: new Uint8Array(32),
  treasury: DEFAULT_TREASURY,
  registrationGrant: DEFAULT_GRANT,
  blockReward: DEFAULT_REWARD,
  missedSlotPenalty: DEFAULT_PENALTY,
  conflictStrategy: STRATEGY_MAJORITY
} as const

export interface Founder {
  publicKey: Uint8Array
  name: string
  /** Initial deposit in thousandths of a unit, in addition to the balance. */
  deposit?: bigint
}

/**
 * The default consensus family (rule for ranking proposers) of a new room. The family named
 * midnight is the simplest to explain.
 */
const DEFAULT_FAMILY = 'midnight'

/**
 * Returns `config` with the playground's block interval. If `config` is omitted, the default
 * consensus configuration is used.
 */
export function playgroundConfig(config?: ChainConfig): ChainConfig {
  const first = FAMILIES.find(({ name }) => name === DEFAULT_FAMILY)
  assert(first !== undefined, 'the default family must be registered')
  return { ...(config ?? first.defaultConfig(0)), blockIntervalMs: PLAYGROUND_INTERVAL_MS }
}

/** Returns the configuration of a room that a person opens without choosing a family. It has backing. */
export const defaultRoomConfig = (): ChainConfig => playgroundConfig(backedConfig())

export type NetworkOptions = {
  name: string
  time: number
  salt: Uint8Array
  founders: readonly Founder[]
  plots?: readonly Plot[]
} & Partial<
  Pick<
    Genesis,
    | 'schemaVersion'
    | 'config'
    | 'epochLength'
    | 'lookahead'
    | 'heartbeatTtl'
    | 'minCommittee'
    | 'committeeSize'
    | 'leakAfter'
    | 'anchored'
    | 'membership'
    | 'authority'
    | 'registrationGrant'
    | 'blockReward'
    | 'missedSlotPenalty'
    | 'conflictStrategy'
  >
>

export function createGenesis(options: NetworkOptions): Genesis {
  const { name, time, salt, founders, plots = [], config = playgroundConfig(), ...parameters } = options
  const agents = founders.map(founder => ({
    publicKey: founder.publicKey,
    name: nameToBytes(founder.name),
    balance: DEFAULT_GRANT,
    deposit: founder.deposit ?? 0n
  }))
  // Rooms that weight votes by stake pay nothing to newly registered agents. Keys are free, so an
  // attacker could otherwise combine the grants of many keys into one deposit.
  const grant = parameters.membership === MEMBERSHIP_STAKE ? { registrationGrant: 0n } : {}
  const chosen = { ...DEFAULT_PARAMETERS, ...grant, ...parameters }
  const isBounded = featuresOf(chosen.schemaVersion).committee && chosen.leakAfter === 0
  return {
    ...chosen,
    committeeSize:
      parameters.committeeSize ??
      (isBounded ? Math.max(DEFAULT_COMMITTEE_SIZE, chosen.minCommittee, agents.length) : 0),
    config,
    name: nameToBytes(name),
    time,
    salt,
    agents,
    plots: [...plots]
  }
}

/**
 * Validates a genesis received from a peer, a link or a file.
 * @returns the genesis, or the failure `bad-genesis` with the reason
 */
export function checkGenesis(genesis: Genesis): Result<Genesis> {
  const reject = (detail: string) => fail('bad-genesis', detail)
  if (genesis.schemaVersion < STATE_VERSION || genesis.schemaVersion > RULES_VERSION)
    return reject(`rules version ${genesis.schemaVersion} is not supported by this release`)
  const configFailure = checkConfig(genesis.config)
  if (configFailure !== null) return reject(configFailure.detail)
  if (genesis.epochLength < 1 || genesis.epochLength > 10_000)
    return reject(`the epoch length must be from 1 to 10,000 blocks (got ${genesis.epochLength})`)
  if (genesis.heartbeatTtl < genesis.epochLength)
    return reject(`the heartbeat lifetime must be at least one epoch (got ${genesis.heartbeatTtl} blocks)`)
  if (genesis.lookahead < 1 || genesis.lookahead > MAX_LOOKAHEAD_EPOCHS)
    return reject(`the look-ahead must be from 1 to ${MAX_LOOKAHEAD_EPOCHS} epochs (got ${genesis.lookahead})`)
  const ruleError =
    checkConfigRules(genesis.config, genesis.schemaVersion) ??
    checkLeak(genesis) ??
    checkCommittee(genesis) ??
    checkAnchor(genesis)
  if (ruleError !== null) return reject(ruleError)
  if (!MEMBERSHIPS.includes(genesis.membership)) return reject(`membership type ${genesis.membership} is unknown`)
  if (genesis.conflictStrategy < STRATEGY_MAJORITY || genesis.conflictStrategy > STRATEGY_SOCIAL)
    return reject(`conflict resolution strategy ${genesis.conflictStrategy} is unknown`)
  if (genesis.agents.length === 0) return reject('the genesis must list at least one agent')
  const keys = new Set(genesis.agents.map(agent => toHex(agent.publicKey)))
  if (keys.size !== genesis.agents.length) return reject('an agent is listed twice')
  if (!genesis.agents.every(agent => isAcceptableKey(agent.publicKey)))
    return reject('the public key of an agent is not a valid Ed25519 key')
  if (!isZeroKey(genesis.authority) && !isAcceptableKey(genesis.authority))
    return reject('the authority key is not a valid Ed25519 key')
  if (!genesis.plots.every(plot => keys.has(toHex(plot.owner)) && plot.registeredAt === 0))
    return reject('every plot must belong to a listed agent and be registered at height 0')
  return ok(genesis)
}

/**
 * Returns the smallest allowed value of `leakAfter`. That parameter is the number of heights
 * without finality before an inactivity leak starts (R12). The minimum gives a silent member enough
 * time to drop out of all validator sets of a branch.
 */
export function minLeakHeights({
  heartbeatTtl,
  epochLength,
  lookahead
}: Pick<Genesis, 'heartbeatTtl' | 'epochLength' | 'lookahead'>): number {
  return heartbeatTtl + (lookahead + 2) * epochLength
}

function checkLeak(genesis: Genesis): string | null {
  const { leakAfter, minCommittee, authority } = genesis
  if (leakAfter === 0) return null
  if (!isZeroKey(authority)) return 'a room can have an authority or a leak, but not both'
  // When fewer than `minCommittee` agents are present, the longest-registered one may validate
  // alone. During an inactivity leak, it could do so on one side of a partition while the other
  // side still forms a quorum. A minimum of 1 rules this out.
  if (minCommittee !== 1) return `a room with a leak needs a minimum committee size of 1 (got ${minCommittee})`
  const minHeights = minLeakHeights(genesis)
  return leakAfter < minHeights || leakAfter > MAX_LEAK_HEIGHTS
    ? `the leak must be from ${minHeights} to ${MAX_LEAK_HEIGHTS} heights (got ${leakAfter})`
    : null
}

function checkCommittee({ committeeSize, leakAfter, minCommittee, schemaVersion }: Genesis): string | null {
  if (committeeSize === 0) return null
  if (!featuresOf(schemaVersion).committee) return `a bounded committee needs rules version ${FIRST_VERSION.committee}`
  // A leak takes its set from tentative blocks, which the members without a seat do not see.
  if (leakAfter > 0) return 'a room can have a bounded committee or a leak, but not both'
  return committeeSize < minCommittee || committeeSize > MAX_VALIDATORS
    ? `the committee must have from ${minCommittee} to ${MAX_VALIDATORS} seats (got ${committeeSize})`
    : null
}

function checkAnchor({ anchored, agents: [founder], authority, schemaVersion }: Genesis): string | null {
  if (anchored === 0) return null
  if (anchored !== 1) return `the field "anchored" must be 0 or 1 (got ${anchored})`
  if (!featuresOf(schemaVersion).anchor) return `an anchor needs rules version ${FIRST_VERSION.anchor}`
  const isFounder = founder !== undefined && equalBytes(founder.publicKey, authority)
  return isFounder ? null : 'the authority of an anchored room must be its first founder'
}

/** Fails with `newer-rules` if a later release created the genesis. */
export function decodeGenesis(bytes: Uint8Array): Result<Genesis> {
  const newerRules = newerRulesOf(bytes)
  if (newerRules !== null) return newerRulesFailure(newerRules)
  const decoded = decode(Genesis, bytes, 32 * 1024)
  if (!decoded.ok) return decoded
  return newerConfigFailure(decoded.value.config) ?? checkGenesis(decoded.value)
}

/**
 * Returns whether the key is all zeros. A zero key in the genesis means that the network has no
 * administrator (authority).
 */
export function isZeroKey(key: Uint8Array): boolean {
  return key.every(byte => byte === 0)
}

/**
 * Caches the state tree of each genesis object, so that all nodes in a process start from one
 * shared tree. Genesis objects are never modified. The cache holds the tree's immutable root node
 * instead of a mutable view.
 */
const genesisTrees = new WeakMap<Genesis, StateView['node']>()

/**
 * Returns the state at height 0. All genesis members count as online. If there are enough of them,
 * they form the first validator set, in which the first ones listed take the seats.
 */
export function genesisState(genesis: Genesis, index: StateIndex): WorldState {
  const tree = genesisTrees.get(genesis)
  if (tree !== undefined) return WorldState.of(State.getViewDU(tree), index)
  const state = makeGenesisState(genesis, index)
  genesisTrees.set(genesis, state.view.node)
  return state
}

function makeGenesisState(genesis: Genesis, index: StateIndex): WorldState {
  const networkId = networkIdOf(genesis)
  const seed = taggedHash('seed', networkId)
  const value = State.defaultValue()
  const records = genesis.agents.map(agent => ({
    ...newAgent(agent.publicKey, agent.name, agent.balance, 0),
    deposit: agent.deposit,
    producer: 1
  }))
  const { first, next } = linkInKeyOrder(records.map(({ publicKey }) => publicKey))
  value.agents = {
    treasury: genesis.treasury,
    first,
    records: records.map((record, agentIndex) => ({ ...record, next: next[agentIndex]! })),
    plots: genesis.plots
  }
  value.blocks.schemaVersion = genesis.schemaVersion
  value.blocks.chain.timestamp = genesis.time
  value.blocks.chain.seed = seed
  // Derive a second beacon value, so that heights 1 and 2 rank their proposers with different
  // values, as all later heights do.
  value.blocks.chain.previousSeed = taggedHash('seed', seed)
  value.blocks.config.active = genesis.config
  const space = featuresOf(genesis.schemaVersion).shares ? { proved: null } : value.agents.plots
  const founders =
    genesis.committeeSize === 0 ? value.agents.records : value.agents.records.slice(0, genesis.committeeSize)
  const validators = [...selectCommittee(founders, space, 0, genesis)]
  value.blocks.validators = { epoch: 0, sets: Array.from({ length: genesis.lookahead + 1 }, () => validators) }
  value.social.relationships = records.map(() => [])
  const state = WorldState.of(State.toViewDU(value), index)
  const memory = createFamilyResolver(genesis)(state).initialMemory(state)
  if (memory.length === 0) return state
  const edit = state.edit()
  edit.memory = memory
  return edit.finish()
}
