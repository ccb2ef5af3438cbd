/** The oldest supported rules version, with R1 to R12. All later versions use the same state encoding. */
export const STATE_VERSION = 3
/**
 * The latest version of the rules. A network starts with the version in its genesis and upgrades by
 * transaction. Every block is therefore validated by the rules under which it was built.
 */
export const RULES_VERSION = 12
/**
 * The newest version to which an older room upgrades. Version 8 needs a committee size in the
 * genesis. For a feature of a later version, the genesis and every state of a room therefore give the same answer.
 */
export const HIGHEST_UPGRADE = 7

/** Everything in which the versions of the rules differ: each feature, with the first version that has it. */
export const FIRST_VERSION = {
  /** Validators abstain when they leave, and the authority replaces them with a checkpoint (R13 to R15). */
  recovery: 4,
  /** A proposer that has built on a notarised parent builds no other block at that height (R16). */
  oneBlockPerRound: 4,
  /** A censored heartbeat cannot remove a validator, and the last set stays while too few are present (R17). */
  guardedExpiry: 4,
  /** A leak needs a majority of the weight that has not left, instead of a third of all weight. */
  majorityLeak: 4,
  /** A node aligns its clock with those of the validators. */
  sharedClock: 4,

  /** New plots are made of pages of eight leaves, of which a challenge selects one. */
  pagedPlots: 5,
  /** A shorter block interval applies once it is scheduled, and the next block need not wait a whole one (R10). */
  promptPace: 5,
  /** A sole validator waits at most two slots for better-ranked proposers (R3). */
  shortLoneWait: 5,

  /** Plot owners regularly submit small proofs of their space (shares), and only proved space gives weight. */
  shares: 6,
  /** An alliance for block production divides its rewards by proved space. */
  miningPools: 6,
  /** A plot may exceed `MAX_PLOT_LEAVES`, and eight times as many of an owner's leaves count for proposing. */
  largePlots: 6,

  /** The state lists the agents that may be present, so that a block need not read the others (attendance.ts). */
  attendanceList: 7,

  /** The genesis may limit how many members vote at once (R20). */
  committee: 8,
  /** A light node registers as a non-voter in one marked transaction, with no leave after it. */
  markedRegistration: 8,
  /** In a large room few nodes propose, repeats back off, and a node sends only what its peers lack. */
  lessTraffic: 8,
  /** A full node retains only the state headers that a light node cannot skip. */
  thinnedHeaders: 8,
  /** A light node gets a whole path of headers in one reply, or steps back to one that links to the genesis. */
  headerPaths: 8,
  /** A custom action is rejected if it would overfill a list in its kind's memory. */
  customListLimits: 8,
  /** The custom kind `lease`. */
  leases: 8,

  /** A member that is away keeps its place in the queue for seats, which no new or weightless key delays (R20). */
  fairQueue: 9,
  /** Agents post messages to channels (R21). */
  channels: 9,

  /** The state records recent loves and likes, and the midnight family has the mode `backed` (R22). */
  backing: 10,

  /** The genesis may make the authority the room's anchor, without whose vote nothing is final (R23). */
  anchor: 11,
  /** An agent's second reaction to a meme is refused even within the block of its first. */
  singleReactions: 11,
  /** An answer that names a poll counts for no other. */
  namedPolls: 11,

  /** A new channel replaces only one that holds nothing but its own opener's messages (R21). */
  lastingChannels: 12
} as const

/** Which features a version of the rules has. */
export type Features = { readonly [Name in keyof typeof FIRST_VERSION]: boolean }

const listFeatures = (version: number): Features =>
  Object.fromEntries(Object.entries(FIRST_VERSION).map(([name, first]) => [name, version >= first])) as Features

/** Built once, because a node asks for every message and every transaction. */
const FEATURES = Array.from({ length: RULES_VERSION + 1 }, (_, version) => listFeatures(version))

export const featuresOf = (version: number): Features => FEATURES[version] ?? listFeatures(version)
