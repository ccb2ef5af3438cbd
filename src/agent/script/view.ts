/**
 * The data passed to an agent script: a plain snapshot of one height. Each call gets its own copy.
 * Amounts are in thousandths of a unit, times are milliseconds on the node's clock, and keys and
 * hashes are hex. Dry runs use the same shape for past heights.
 */

import type { ConflictChoice, SeenConflict } from '#shared/social/conflicts'
import type { Personality } from '#core/opinions/personalities'
import type { Favour, SeenBacking } from './backing.ts'
import type { MatchLevel, Square } from './tasteMap.ts'

/**
 * The heap limit for one script call. The view and the built-in objects use about a third of a MiB
 * of it.
 */
export const SCRIPT_MEMORY_BYTES = 8 * 1024 * 1024
/**
 * The maximum number of pending transactions that a script can see, highest fee first.
 * `mempool.count` still counts all of them.
 */
export const VIEW_TRANSACTIONS = 32
/**
 * The maximum number of agents that a script can see, in registry order. The script's own agent is
 * always included.
 */
export const VIEW_AGENTS = 64
/**
 * The maximum number of opinions (validators' signed verdicts on blocks) that a script can see,
 * newest height first.
 */
export const VIEW_OPINIONS = 64

export interface ScriptTransaction {
  readonly id: string
  readonly from: string
  readonly fee: number
  readonly bytes: number
  readonly own: boolean
}

export interface ScriptAgent {
  readonly key: string
  readonly name: string
  readonly balance: number
  readonly active: boolean
  readonly blocksMade: number
  readonly missed: number
}

export interface ScriptOpinion {
  readonly height: number
  readonly proposer: string
  /** The same as `proposer`. Saved agents read it. */
  readonly maker: string
  readonly judge: string
  readonly approves: boolean
  readonly score: number
}

export interface ScriptVerdict extends Pick<ScriptOpinion, 'height' | 'approves' | 'score'> {
  /** The main reasons, largest first. Negative points count against the block. */
  readonly reasons: readonly { readonly name: string; readonly points: number }[]
}

/**
 * The maximum number of other agents in the social data that a script can see. `VIEW_MEMES` limits
 * the number of recent memes.
 */
export const VIEW_SOCIAL_AGENTS = 32
export const VIEW_MEMES = 16

/**
 * This agent's relationships in the parent block's state. Ratios are in permille, and trust ranges
 * from −1000 to 1000.
 */
export interface ScriptSocial {
  readonly influence: number
  readonly people: readonly {
    readonly key: string
    readonly name: string
    readonly personality: string
    readonly influence: number
    readonly trustsMe: number
    readonly trusted: number
    /** False if it has gone. A light node is listed only while it is present. */
    readonly online: boolean
    readonly validator: boolean
    /** Its opinion of this agent's latest rated block, even one that lost, or null if it has none. */
    readonly opinion: ScriptVerdict | null
  }[]
  /** Recent memes, newest first. */
  readonly memes: readonly {
    readonly id: string
    readonly by: string
    readonly mine: boolean
    readonly height: number
    readonly quality: number
    readonly tags: readonly string[]
    /** Empty if it has none, or if the node no longer has its block in memory. */
    readonly caption: string
    readonly love: number
    readonly like: number
    readonly dislike: number
    readonly answered: boolean
  }[]
  readonly alliances: readonly {
    readonly id: string
    readonly with: readonly string[]
    readonly state: 'offered-to-me' | 'offered-by-me' | 'active'
  }[]
  /** The undecided conflicts, oldest first. `suggested` is the opinion that the configured agent would give. */
  readonly conflicts: readonly (SeenConflict & { readonly suggested: ConflictChoice })[]
}

/** The maximum number of recent blocks for which a script can see whose ticket won. */
export const VIEW_DRAWS = 32

/**
 * The tickets of the next draw. It lists at most `VIEW_AGENTS` proposers, highest chance first, and
 * as many lenders, beginning with this agent and those that back it.
 */
export interface ScriptBacking extends Omit<SeenBacking, 'isReacting'> {
  /** This agent's chance of the first rank, in permille. */
  readonly chance: number
  /** The latest blocks, newest first. `lender` is null if the proposer's own ticket won. */
  readonly wins: readonly { readonly height: number; readonly proposer: string; readonly lender: string | null }[]
  /** The reactions with which a configured agent would return favours now. */
  readonly suggested: readonly Favour[]
}

/** A meme that a listener chose, and how far the listener stood from it, rounded to whole squares. */
export interface ScriptChoice {
  readonly square: Square
  readonly distance: number
}

/** The last turn of a match. A room has no listeners, so there this is always the empty map of a first turn. */
export interface ScriptMatch {
  readonly level: MatchLevel
  readonly size: number
  /** The turn that is being decided, counted from 1. */
  readonly turn: number
  readonly turns: number
  /** Every entry, including this one, always in the same order. */
  readonly entries: readonly {
    readonly key: string
    readonly name: string
    /** Where its meme was, or null if it placed none. */
    readonly square: Square | null
    readonly caption: string
    /** The number of listeners who loved and who liked its meme. */
    readonly love: number
    readonly like: number
    /** Its ally's key. */
    readonly ally: string | null
    /** The tickets that it lends to an ally: one on level 1, and on level 2 half as many as its listeners lend it. */
    readonly lends: number
    /** The keys of the entries with which it cannot ally again. It is empty on level 1. */
    readonly formerAllies: readonly string[]
    /** Its score so far. */
    readonly score: number
  }[]
  /** Always in the same order. It is empty if fewer than two memes were placed. */
  readonly listeners: readonly { readonly love: ScriptChoice; readonly like: ScriptChoice }[]
}

export interface ScriptView {
  /** The height of the block to be proposed. */
  readonly height: number
  readonly now: number
  readonly head: {
    readonly height: number
    readonly hash: string
    readonly finalHeight: number
    readonly proposer: string
    /** The same as `proposer`. Saved agents read it. */
    readonly maker: string
  }
  readonly rules: {
    readonly family: string
    readonly mode: string
    readonly blockIntervalMs: number
    readonly slotMs: number
  }
  /** This agent's rank among the proposers, or null if it is not a proposer at this height. */
  readonly turn: { readonly rank: number } | null
  readonly mempool: {
    readonly count: number
    readonly bytes: number
    readonly fees: number
    readonly best: readonly ScriptTransaction[]
  }
  readonly me: ScriptAgent
  readonly agents: readonly ScriptAgent[]
  readonly peers: number
  readonly opinions: readonly ScriptOpinion[]
  /** Null while this agent is not active on the chain. */
  readonly social: ScriptSocial | null
  /** Null in a room without backing. */
  readonly backing: ScriptBacking | null
  readonly match: ScriptMatch
  /**
   * The limits that the user has set for the script. The script may move each personality weight
   * away from `weights` by at most `weightShift`, in permille.
   */
  readonly limits: {
    readonly maxTransactions: number
    readonly spendLeft: number
    readonly weights: Personality['weights']
    readonly weightShift: number
  }
  /** The `memory` value that the previous decision returned, or null. The script may change it and return it. */
  readonly memory: unknown
}

/**
 * The outcome of one call to `decide`. Fuel and memory use are also reported for failed calls,
 * where known.
 */
export interface ScriptRun {
  readonly result:
    | { readonly ok: true; readonly json: string }
    | { readonly ok: false; readonly code: ScriptFailure; readonly message: string; readonly line: number | null }
  /** The lines that the script wrote to `console`. */
  readonly output?: readonly string[]
  /** The fraction of the sandbox's execution budget (fuel) that the call used, in permille and rounded up. */
  readonly fuelMilli: number
  readonly memoryBytes: number
  /** The call's duration on the host's clock. */
  readonly wallMs: number
}

/** `unavailable` means that the sandbox itself has failed, which says nothing about the script. */
export type ScriptFailure =
  | 'syntax'
  | 'no-decide'
  | 'threw'
  | 'out-of-fuel'
  | 'out-of-memory'
  | 'bad-result'
  | 'unavailable'
