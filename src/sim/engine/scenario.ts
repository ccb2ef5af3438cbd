/**
 * Defines the parameters of a simulated run and their common presets. A scenario, including its
 * seed, determines the whole run.
 */
import { LAB_RULES_VERSION } from '#shared/lab/lab'
import { MEMBERSHIP_INVITED, MEMBERSHIP_SPACE, MEMBERSHIP_STAKE } from '#core/consensus/validatorSet'
import type { RankedRounds } from '#core/consensus/rankedRounds'
import type { ChainRules } from '#core/chain/execute'
import type { Signer } from '#core/crypto/ed25519'
import type { FamilyOf } from '#core/families/registry'
import { DEFAULT_PARAMETERS } from '#core/chain/genesis'
import type { NetworkOptions } from '#core/chain/genesis'
import { familyModule } from '#core/families/registry'
import { isBacked } from '#core/families/midnight/rules'
import type { Genesis, Header } from '#core/schema'
import type { Personality } from '#core/opinions/personalities'
import { featuresOf, RULES_VERSION } from '#core/state/version'
import type { NodeOptions } from '#node/full/nodeOptions'
import type { CommitBatch } from '#node/ports'
import type { Invariant } from '../checkers/violation.ts'

/**
 * The ways in which a Byzantine node alters the output of a real node:
 * - `equivocate` proposes two blocks, sends each to half of the nodes, and votes for both.
 * - `twoFaces` does the same but never votes, so neither half has a quorum.
 * - `doubleVote` signs every block and every finalisation that it receives.
 * - `withhold` sends each message to only some nodes.
 * - `forge` sends a corrupted copy of each message.
 * - `silent` never proposes or votes.
 * - `height` overstates its final height.
 * - `replay` resends old messages.
 * - `grind` builds many variants of its block and publishes the one with the lowest hash.
 * - `sybil` registers as many agents as the network accepts.
 * - `ahead` proposes blocks with future timestamps.
 * - `impostor` proposes in other nodes' turns, using their claims or its own old ones.
 * - `foreign` sends heartbeats that reference blocks of another chain.
 * - `flood` sends orphan blocks and transactions that cannot be included yet.
 * - `lyingSnapshot` serves corrupted snapshot chunks and sometimes a corrupted manifest.
 * - `stalledServer` never sends the snapshot chunks that peers request.
 * - `clone` runs the honest program on two nodes with the same key.
 * - `gate` is honest but forwards no messages from other nodes.
 *
 * The behaviours from `lateShow` onwards are strategic. They time their messages, exclude other
 * nodes, or pose as several nodes. See src/sim/adversaries/.
 */
export const ADVERSARY_KINDS = [
  'equivocate',
  'twoFaces',
  'doubleVote',
  'withhold',
  'forge',
  'silent',
  'height',
  'replay',
  'grind',
  'sybil',
  'ahead',
  'impostor',
  'foreign',
  'flood',
  'lyingSnapshot',
  'stalledServer',
  'lateShow',
  'heldVote',
  'censor',
  'starve',
  'upstart',
  'phantom',
  'echo',
  'clone',
  'gate',
  'claimant'
] as const
/** `lender` attacks backing (R22), so only the behaviours above apply to every room. */
export const ALL_ADVERSARY_KINDS = [...ADVERSARY_KINDS, 'lender'] as const
export type AdversaryKind = (typeof ALL_ADVERSARY_KINDS)[number]

/**
 * The Byzantine behaviours used in a standard run. Snapshot attacks are left to stateSync.test.ts,
 * because a standard run is too short for a node to fall 128 blocks behind and request a snapshot.
 * The strategic behaviours need their own scenarios (adversaries/attacks.ts).
 */
const STANDARD_ADVERSARIES = ADVERSARY_KINDS.slice(0, ADVERSARY_KINDS.indexOf('lyingSnapshot'))

/** A deliberate bug that the checkers must catch, to show that they work. */
export interface Mutant {
  name: string
  /** A one-line description of the bug. */
  breaks: string
  /** The run must violate one of these invariants. */
  finds: readonly Invariant[]
  rounds?: typeof RankedRounds
  coordinator?: NodeOptions['coordinator']
  /** Replaces block, transaction and election rules on every node. */
  rules?: (rules: ChainRules) => Partial<Pick<ChainRules, 'familyOf' | 'transactions' | 'elect'>>
  /**
   * Makes the checkers use the same faulty rules as the nodes, as would happen with a real, unknown
   * bug. Only checks that do not rely on those rules can then detect the bug.
   */
  everywhere?: boolean
  /** Replaces the node's resource limits. */
  limits?: NodeOptions['limits']
  /** Alters each batch before it is stored. */
  commit?: (batch: CommitBatch) => CommitBatch
  /**
   * Makes the store accept every vote record without checking it against earlier ones. That check
   * is a second line of defence, which would otherwise hide a bug in the voting rules.
   */
  blindStore?: boolean
  /** The store acknowledges a vote record before writing it. */
  hastyStore?: boolean
  /** The store loses all vote records in a crash. */
  forgetVotes?: boolean
  /**
   * Makes the signing watermark (simStore.ts) wrongly record the final height. It should record the
   * greatest height at which the node has signed.
   */
  laggingWatermark?: boolean
  /** Makes nodes omit certificates from their replies about unfinalised rounds. */
  withholdProofs?: boolean
  taste?: (node: number, header: Header) => number
  /** The scenario overrides that expose the bug soonest. */
  scenario?: Partial<Scenario>
  /** The number of seeds that is enough to catch the bug. */
  seeds?: number
  /** The seed that last caught the bug, which is tried first. Defaults to 1. */
  seenWith?: number
}

export interface Scenario {
  seed: number
  /**
   * How long the authority waits before it forces a restart of a paused room. It is passed on to
   * `NodeOptions`, as are the next three fields.
   */
  anchorAfterMs?: number | null
  /** Defaults to `anchored` in a `visitors` room whose rules allow it, and to `proven` in any other. */
  recovery?: NodeOptions['recovery']
  renewsRules?: boolean
  isTab?: boolean
  /**
   * The version of the chain rules. Defaults to that of a new room. Version 3, the oldest, also selects the
   * epoch length and lookahead in `LEGACY_PARAMETERS`.
   */
  rules?: number
  family: string
  /** The index of the mode, which is a variant of the consensus family. */
  mode: number
  nodes: number
  /** The number of Byzantine nodes. They have the highest indices. */
  byzantine: number
  /** The behaviours that a Byzantine node may be given. */
  liars: readonly AdversaryKind[]
  /**
   * The probability, in permille, that a Byzantine node behaves honestly until a random time. Late
   * starts are needed because most misbehaviour is detected and punished. A node that misbehaves
   * from the start has lost its voting rights by height 30.
   */
  lateLiarMilli: number
  virtualMs: number
  /** The global stabilisation time. Faults end here, and liveness is required afterwards. */
  healAtMs: number
  blockIntervalMs: number
  slotMs: number
  epochLength: number
  lookahead: number
  /**
   * The number of blocks without a heartbeat after which an agent is considered absent and leaves
   * the validator set. The default is long. With a short value, delayed heartbeats could shrink the
   * set until Byzantine nodes make up a third of it, which voids the guarantees. Membership
   * scenarios use a short value and no Byzantine nodes.
   */
  heartbeatTtl: number
  /**
   * The minimum number of members for a full validator set. With fewer members, the
   * longest-registered member is the only validator. The default of 1 avoids that case, because a
   * single validator would leave no consensus to test.
   */
  minCommittee: number
  /**
   * The number of members that vote at once (R20), or 0 if all do. Defaults to that of a new room,
   * which seats every founder.
   */
  committeeSize?: number
  /**
   * The number of heights without finality after which the remaining validators continue without
   * the absent ones (the inactivity leak, R12). If 0, there is no leak, and node 0 is the authority
   * that recovers the room instead.
   */
  leakAfter: number
  latencyMs: readonly [number, number]
  /**
   * faultPlan.ts derives the faults from the seed and the rates below. Every kind with a rate above
   * 0 occurs at least once in the fault phase.
   */
  /**
   * Probabilities per message, in permille, of loss, duplication, a delay of up to `extraDelayMs`,
   * and reordering. They apply throughout the fault phase.
   */
  lossMilli: number
  duplicateMilli: number
  delayMilli: number
  extraDelayMs: number
  reorderMilli: number
  /**
   * The probability per virtual second, in permille, that a partition starts. The following fault
   * rates use the same unit.
   */
  partitionMilli: number
  /**
   * The rate of clogs, in which one link or every link of a node holds messages back and then
   * delivers them in a burst.
   */
  clogMilli: number
  /** The rate of power failures. A crashed node's latest writes may be kept or lost. */
  crashMilli: number
  /**
   * The rate of wipes, in which a node's database is deleted or replaced by a backup but its key
   * survives. Wipes affect only as many honest nodes as the bound f < n/3 allows (faultPlan.ts).
   */
  wipeMilli: number
  freezeMilli: number
  /**
   * The rate of clock faults, in which a clock runs up to 10 % fast or slow for a while and is then
   * resynchronised.
   */
  clockMilli: number
  /**
   * The rate of breaks, in which several users close their tabs and later reopen them together.
   * Node 0 stays online. If it is the authority, its operator may force a recovery checkpoint while
   * the remaining nodes lack a quorum.
   */
  breakMilli: number
  diskMs: readonly [number, number]
  /**
   * The time that a node needs after each start to open its signing watermark, the record of the
   * greatest height at which it has signed. The node cannot store votes or proposals until then.
   * Defaults to 0.
   */
  openMarkMs?: number
  /**
   * The maximum permanent offset of each node's clock. `clockDriftMilli` is the maximum permanent
   * drift, in permille.
   */
  clockOffsetMs: number
  clockDriftMilli: number
  transfersPerMinute: number
  /** The rate of memes, reactions, alliances and similar transactions, summed over all nodes. */
  socialPerMinute: number
  /** If true, each agent acts according to its personality (society.ts) instead of at random. */
  society: boolean
  /**
   * The membership policy in the genesis. With open registration a Sybil attacker can outvote the
   * others, so f < n/3 no longer holds. A `visitors` room is open unless this names stake or space.
   */
  membership: number
  taste: boolean
  /**
   * Registers the founders' proof-of-space plots in the genesis, for runs that would end before a
   * newly registered plot becomes usable.
   */
  plots: boolean
  /**
   * Simulates a room as a server opens it, with the default parameters and the server as the only
   * founder. The other nodes are online only during their visits in the fault plan.
   */
  visitors: boolean
  /**
   * The number of nodes that act as servers and archive every block. They have the lowest indices,
   * and only node 0 is the authority. Used only if `visitors` is set.
   */
  servers: number
  /**
   * Simulates a lecture hall (hallMix.ts), where any part of the committee may be cut off or leave for
   * good. The room must then make progress only while enough validators can reach the server.
   */
  hall: boolean
  /**
   * Ends the run without final checks once Byzantine nodes hold a third of a validator set, because
   * no guarantee applies then.
   */
  stopsAtBound: boolean
  /**
   * Makes every node forward the gossip that it receives, so a message that a Byzantine node sends
   * to one node soon reaches all of them.
   */
  handsOn: boolean
  /**
   * The size of each Byzantine node's proof-of-space plot, in leaves. It must be a power of two, or
   * 0 for the same size as the other nodes' plots.
   */
  liarLeaves: number
  /**
   * The number of Byzantine keys that run on two nodes with separate databases. The last `clones`
   * nodes reuse the keys of the `clones` nodes before them.
   */
  clones: number
  /** The number of nodes that are not in the genesis. They have the highest indices. */
  newcomers: number
  /** The number of light nodes that visit, if `LightArrivals` drives the run. Defaults to 0. */
  lightNodes?: number
  /** How often users act on what their node's head shows (userRequests.ts). Defaults to 0. */
  requestsPerMinute?: number
  /** How often users post to a channel, if `LightArrivals` drives the run. Defaults to 0. */
  postsPerMinute?: number
  /**
   * The limit on consecutive heights that are finalised late (L5). This field and the next three
   * configure the checks in roomWatch.ts. A value of 0 or false disables a check.
   */
  rowLimit: number
  singleProposal: boolean
  pauseLimitMs: number
  keepsSeats: boolean
  mutant: Mutant | null
  /** Replaces the real consensus families. The lab uses this for flawed rules. */
  familyOf?: (genesis: Genesis) => FamilyOf
  /** Gives each node its personality, instead of assigning them in rotation. */
  personalityOf?: (index: number, publicKey: Uint8Array) => Personality
  /** Overrides genesis options, given the nodes' signers. */
  genesis?: (signers: readonly Signer[]) => Partial<NetworkOptions>
}

export const STANDARD: Omit<Scenario, 'seed' | 'nodes' | 'byzantine'> = {
  rules: LAB_RULES_VERSION,
  family: 'midnight',
  mode: 0,
  liars: STANDARD_ADVERSARIES,
  lateLiarMilli: 750,
  virtualMs: 600_000,
  healAtMs: 420_000,
  blockIntervalMs: 2000,
  slotMs: 1200,
  epochLength: 2,
  lookahead: 2,
  heartbeatTtl: 100_000,
  minCommittee: 1,
  leakAfter: 0,
  latencyMs: [10, 150],
  lossMilli: 80,
  duplicateMilli: 30,
  delayMilli: 100,
  extraDelayMs: 2500,
  reorderMilli: 50,
  partitionMilli: 25,
  clogMilli: 15,
  crashMilli: 20,
  wipeMilli: 4,
  freezeMilli: 10,
  clockMilli: 8,
  breakMilli: 0,
  diskMs: [1, 12],
  clockOffsetMs: 100,
  clockDriftMilli: 2,
  transfersPerMinute: 12,
  socialPerMinute: 12,
  society: false,
  membership: MEMBERSHIP_INVITED,
  taste: true,
  plots: false,
  visitors: false,
  servers: 1,
  hall: false,
  stopsAtBound: false,
  handsOn: false,
  liarLeaves: 0,
  clones: 0,
  newcomers: 0,
  rowLimit: 0,
  singleProposal: false,
  pauseLimitMs: 0,
  keepsSeats: false,
  mutant: null
}

/** A network without an authority. Nodes that lack a quorum must wait for the others. */
export const NO_AUTHORITY = { genesis: (): Partial<NetworkOptions> => ({ authority: new Uint8Array(32) }) }

/**
 * Settings with no faults, exact clocks and no deliberately delayed votes, so that the protocol
 * runs at its natural pace.
 */
export const FAULT_FREE = {
  byzantine: 0,
  lateLiarMilli: 0,
  healAtMs: 0,
  lossMilli: 0,
  duplicateMilli: 0,
  delayMilli: 0,
  reorderMilli: 0,
  partitionMilli: 0,
  clogMilli: 0,
  crashMilli: 0,
  wipeMilli: 0,
  freezeMilli: 0,
  clockMilli: 0,
  breakMilli: 0,
  clockOffsetMs: 0,
  clockDriftMilli: 0,
  taste: false
} as const satisfies Partial<Scenario>

/**
 * Settings in which the only faults are users who leave and later return. An operator restarts the
 * chain while they are away. Partitions are excluded: if the missing nodes were still running, a
 * recovery checkpoint or an inactivity leak would unavoidably fork the room.
 */
export const BREAKS = {
  ...FAULT_FREE,
  clockOffsetMs: 100,
  clockDriftMilli: 2,
  taste: true,
  breakMilli: 25,
  heartbeatTtl: 16,
  minCommittee: 4
} as const satisfies Partial<Scenario>

/** Like `BREAKS`, but the room has no authority and relies on the inactivity leak. */
export const LEAKS = { ...BREAKS, minCommittee: 1, leakAfter: 40 } as const satisfies Partial<Scenario>

/** Whether votes are weighted by stake or by space. */
export const isWeighted = ({ membership }: Partial<Pick<Scenario, 'membership'>>): boolean =>
  membership === MEMBERSHIP_STAKE || membership === MEMBERSHIP_SPACE

type Rules = Pick<Scenario, 'family' | 'mode'>

/** Whether members can lend tickets (R22). */
export const hasBacking = ({ family, mode }: Rules): boolean =>
  isBacked({ family: familyModule(family)?.id ?? -1, mode })

type Anchoring = Partial<Pick<Scenario, 'visitors' | 'recovery' | 'leakAfter' | 'rules'>>

/** Whether node 0 is the room's anchor (R23). */
export function isAnchored({ visitors, recovery, leakAfter = 0, rules = RULES_VERSION }: Anchoring): boolean {
  const isWanted = recovery === undefined ? visitors === true : recovery === 'anchored'
  return isWanted && leakAfter === 0 && featuresOf(rules).anchor
}

/** The fields of a scenario that a `visitors` room takes from the server's defaults instead. */
const SERVER_PARAMETERS = ['epochLength', 'lookahead', 'heartbeatTtl', 'minCommittee', 'membership'] as const

/**
 * Builds a scenario from the defaults, with either the standard fault rates or no faults.
 * @throws Error if an override would have no effect, because the run would not test what it names
 */
export function createScenario(
  faults: 'standard' | 'fault-free',
  overrides: Partial<Scenario> & Pick<Scenario, 'seed' | 'nodes'>
): Scenario {
  const ignored = SERVER_PARAMETERS.filter(name => name !== 'membership' || !isWeighted(overrides)).find(
    name => name in overrides && overrides[name] !== DEFAULT_PARAMETERS[name]
  )
  if (overrides.visitors === true && ignored !== undefined)
    throw new Error(`A room with visitors ignores the scenario field "${ignored}". Set it through "genesis" instead.`)
  const scenario = { ...STANDARD, byzantine: 0, ...(faults === 'fault-free' ? FAULT_FREE : {}), ...overrides }
  // The later rules differ only in their channels, so the seed of any other run keeps its history.
  const hasChannels = (scenario.postsPerMinute ?? 0) > 0
  return { ...scenario, rules: overrides.rules ?? (hasChannels ? RULES_VERSION : LAB_RULES_VERSION) }
}
