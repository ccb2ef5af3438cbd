/** What one simulated run is made of. A scenario and a seed are one history. */
import { MEMBERSHIP_INVITED } from '../core/consensus/validatorSet'
import type { RankedRounds } from '../core/consensus/rankedRounds'
import type { ChainRules } from '../core/chain/execute'
import type { Signer } from '../core/crypto/ed25519'
import type { FamilyOf } from '../core/families/registry'
import type { NetworkOptions } from '../core/genesis'
import type { Genesis, Header } from '../core/schema'
import type { NodeOptions } from '../node/nodeCore'
import type { CommitBatch } from '../node/ports'
import type { Invariant } from './violation'

/**
 * What a liar does with the real node's output. `equivocate`: two blocks at its turn, one per half, and votes for both. `twoFaces`: the same, but it never
 * votes, so that no half has a quorum. `doubleVote`: signs every block and every finalisation it hears of. `withhold`: each message reaches some. `forge`: a damaged
 * copy of each message. `silent`: makes and votes for nothing. `height`: boasts of final blocks. `replay`: says again what it heard long ago. `grind`: makes many
 * variants of its block and shows the one with the lowest hash. `sybil`: registers as many agents as the network takes. `ahead`: its blocks carry times to come.
 * `impostor`: makes blocks at the turns of others, with their claims or with old ones of its own. `foreign`: its heartbeats name blocks of another chain. `flood`: blocks
 * without parents, and transactions that wait for others. `lyingSnapshot`: honest but for the states that it serves: damaged parts, and now and then a damaged manifest.
 * `stalledServer`: honest but for parts of states, which it never sends.
 *
 * Those from `lateShow` on think (src/sim/liars/): they time what they say, leave others out, or seem to be more than one. `clone`: the honest program, run by two nodes with one key.
 * `gate`: honest, but hands nothing on that others have said.
 */
export const LIAR_KINDS = [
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
export type LiarKind = (typeof LIAR_KINDS)[number]

/**
 * Those of a standard run. A node asks for a state when it is 128 blocks behind, which such a run has no time for, so who lies about states is left to stateSync.test.ts; those who think
 * need a stage of their own (liars/attacks.ts).
 */
const STANDARD_LIARS = LIAR_KINDS.slice(0, LIAR_KINDS.indexOf('lyingSnapshot'))

/** Deliberate bugs. Each must be caught by the checkers, or the simulator proves nothing. */
export interface Mutant {
  name: string
  /** What it breaks, in a line. */
  breaks: string
  /** Invariants of which one has to break. */
  finds: readonly Invariant[]
  rounds?: typeof RankedRounds
  coordinator?: NodeOptions['coordinator']
  /** Other rules of blocks and transactions, on every node. */
  rules?: (rules: ChainRules) => Partial<Pick<ChainRules, 'familyOf' | 'transactions'>>
  /** The checkers compute by the same wrong rules, as they would with a bug that nobody knows of: only what they judge by themselves can find it. */
  everywhere?: boolean
  /** Other bounds of a node. */
  limits?: NodeOptions['limits']
  /** What goes to the disk instead. */
  commit?: (batch: CommitBatch) => CommitBatch
  /** The disk accepts every promise, whatever it has promised before: without it the second line of defence would hide the bug. */
  blindStore?: boolean
  /** The disk answers before anything is written. */
  hastyStore?: boolean
  /** The disk forgets all promises in a crash. */
  forgetVotes?: boolean
  /** The mark beside the database (storage.ts) follows final blocks only, not promises. */
  lowMark?: boolean
  /** Answers about unfinalised rounds leave out certificates. */
  withholdProofs?: boolean
  taste?: (node: number, header: Header) => number
  /** What brings it to light soonest. */
  scenario?: Partial<Scenario>
  /** Seeds that suffice to kill it. */
  seeds?: number
  /** The one of them that did so last, to be tried first; left out: 1. */
  seenWith?: number
}

export interface Scenario {
  seed: number
  /** As NodeOptions has them. */
  anchorAfterMs?: number | null
  recovery?: NodeOptions['recovery']
  renewsRules?: boolean
  /** Version of the rules; left out: the newest. Version 3 brings its epochs along. */
  rules?: number
  family: string
  /** Number of the family's mode. */
  mode: number
  nodes: number
  /** The last `byzantine` of the nodes lie. */
  byzantine: number
  /** Which lies they may choose from. */
  liars: readonly LiarKind[]
  /** Chance in 1000 that a liar is honest up to some time of the run. Most lies convict whoever tells them: a liar that begins at the start has no vote at height 30. */
  lateLiarMilli: number
  virtualMs: number
  /** Faults stop here (global stabilisation time); afterwards liveness is demanded. */
  healAtMs: number
  blockIntervalMs: number
  slotMs: number
  epochLength: number
  lookahead: number
  /**
   * Long by default: f < n/3 is promised for every validator set, and a set that shrinks because honest heartbeats are held up can hold a third of liars.
   * Scenarios about membership set it short and have no liars.
   */
  heartbeatTtl: number
  /** 1 here: a committee that falls back to its senior would leave nothing to break. */
  minCommittee: number
  /** Of the genesis (R12). 0: no leak, and the first node is the room's authority. */
  leakAfter: number
  latencyMs: readonly [number, number]
  /** Faults are planned from these by the seed (faultPlan.ts); each kind whose figure is above 0 happens at least once in the faulty phase. */
  /** Chances per message in 1000, all through the faulty phase: lost, doubled, held up for up to `extraDelayMs`, overtaken. */
  lossMilli: number
  duplicateMilli: number
  delayMilli: number
  extraDelayMs: number
  reorderMilli: number
  /** Chances per virtual second in 1000. */
  partitionMilli: number
  /** A link, or all links of a node, holds everything back and then delivers in a burst. */
  clogMilli: number
  /** Power off, with the last writes there, torn or lost. */
  crashMilli: number
  /** The database is gone or replaced by a backup, the key is kept. Hits only as many honest nodes as the third of the weight that may fail has room for (faultPlan.ts). */
  wipeMilli: number
  freezeMilli: number
  /** A clock that runs up to a tenth too fast or slow for a while, and is then set right. */
  clockMilli: number
  /** A break: some close their tabs and open them again together; node 0 stays, and anchors the room anew when there is no quorum (R12). */
  breakMilli: number
  diskMs: readonly [number, number]
  /** In each life the first promise waits so long for the mark beside the database, and all that follow with it; left out: not at all. */
  openMarkMs?: number
  /** Lasting clock error of each node: offset up to so many ms, rate up to so many parts in 1000. */
  clockOffsetMs: number
  clockDriftMilli: number
  transfersPerMinute: number
  /** Memes, reactions, alliances and the like, all nodes together. */
  socialPerMinute: number
  /** Each does what its personality would (society.ts), in the place of whatever chance picks. */
  society: boolean
  /** Of the genesis. Where anybody may register, a sybil outvotes the others: f < n/3 is no longer given. */
  membership: number
  taste: boolean
  /** The founders have registered their space before the first block: for runs that would be over before space counts. */
  plots: boolean
  /** A room as a server opens it: its genesis has no other agent and the parameters of every new room. The others are there while the plan has them visit. */
  visitors: boolean
  /** With `visitors`: so many nodes, the first, keep every block as servers do. Only node 0 is the authority. */
  servers: number
  /** The run ends unjudged once the liars hold a third of a validator set, where no guarantee applies. */
  stopsAtBound: boolean
  /** Whoever hears a gossip message hands it on to all others, as gossip does: what a liar shows to one, everybody has a moment later. */
  handsOn: boolean
  /** Where space decides, the liars' plots have so many leaves, a power of two; 0: as many as everybody's. */
  liarLeaves: number
  /** So many liars run two nodes with one key, each with a database of its own: the last nodes have the keys of as many before them. */
  clones: number
  /** So many nodes, the last, are not in the genesis. */
  newcomers: number
  /** Bounds of the room's life (roomWatch.ts); 0 and false: not judged. */
  rowLimit: number
  singleProposal: boolean
  pauseLimitMs: number
  keepsSeats: boolean
  mutant: Mutant | null
  /** Other families in the place of the real ones: the lab's unsound rules. */
  familyOf?: (genesis: Genesis) => FamilyOf
  /** Other parts of the genesis, made from the nodes' keys. */
  genesis?: (signers: readonly Signer[]) => Partial<NetworkOptions>
}

export const STANDARD: Omit<Scenario, 'seed' | 'nodes' | 'byzantine'> = {
  family: 'midnight',
  mode: 0,
  liars: STANDARD_LIARS,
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

/** No fault at all, exact clocks, no tastes: what is left is the protocol at its own pace. */
/** A network in which nobody may anchor: who has no quorum waits for the others. */
export const NO_AUTHORITY = { genesis: (): Partial<NetworkOptions> => ({ authority: new Uint8Array(32) }) }

export const CALM = {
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
 * People who come and go and a person who lets the room go on without them, nothing else: where those who are missing are merely cut off, an anchor or a leak makes two rooms of one,
 * and no rule can mend that.
 */
export const BREAKS = {
  ...CALM,
  clockOffsetMs: 100,
  clockDriftMilli: 2,
  taste: true,
  breakMilli: 25,
  heartbeatTtl: 16,
  minCommittee: 4
} as const satisfies Partial<Scenario>

/** The same in a room that has no authority and leaks instead. */
export const LEAKS = { ...BREAKS, minCommittee: 1, leakAfter: 40 } as const satisfies Partial<Scenario>
