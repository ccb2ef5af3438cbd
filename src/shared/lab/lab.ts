/**
 * Types and limits for the lab, the screen on which the user can rewind a simulation run and inject
 * faults. The types cover the run, its faults and its trace.
 */
import type { Hex } from '../hex.ts'
import type { FamilyRules, RoomRules } from '../views/room.ts'

/** The message kinds. A trace stores each kind as its index in this list. */
export const LAB_MESSAGE_KINDS = ['block', 'vote', 'final', 'proof'] as const
export type LabMessageKind = (typeof LAB_MESSAGE_KINDS)[number]

/**
 * Identifies a simulated message. A message has the same id in all runs with the same seed,
 * regardless of the injected faults. `nth` counts how often the message was sent before.
 */
export interface LabMessageId {
  kind: LabMessageKind
  height: number
  from: number
  to: number
  nth: number
}

/**
 * The ways in which a node can turn Byzantine during a run. `two` equivocates, `quiet` sends no
 * blocks or votes, and `height` overstates its final height.
 */
export const BYZANTINE_BEHAVIOURS = ['two', 'quiet', 'height'] as const
export type ByzantineBehaviour = (typeof BYZANTINE_BEHAVIOURS)[number]

/**
 * A fault injected by the user. Times are virtual ms since the start. If `until` is null, the fault
 * lasts until the end of the run.
 */
export type LabAction =
  | { do: 'lose' | 'twice' | 'change'; message: LabMessageId }
  | { do: 'late'; message: LabMessageId; ms: number }
  /** Takes the node offline. With `forget`, the node also loses all its stored data. */
  | { do: 'off' | 'forget'; node: number; at: number; until: number | null }
  /** Delays all messages to and from the node by `ms`. */
  | { do: 'slow'; node: number; at: number; until: number | null; ms: number }
  | { do: 'lie'; node: number; at: number; how: ByzantineBehaviour }
  /** Partitions `left` from the other nodes. An equivocating node can still reach both sides. */
  | { do: 'split'; left: readonly number[]; at: number; until: number | null }

/**
 * A script in which the user defines custom consensus rules. It defines at least one of three
 * functions: `rank` for the proposer order, `taste` for the vote delay, and `lie` for Byzantine
 * behaviour.
 */
export interface CustomRules {
  text: string
  /**
   * Whether the user's script replaces the built-in consensus rules. If false, the script controls
   * only Byzantine behaviour, through its `lie` function.
   */
  isRule: boolean
  /**
   * The node names that are passed to the user's script. If omitted, the lab's default names are
   * used.
   */
  names?: readonly string[]
}

/** The first error in a custom rules script, and when it occurred. */
export interface CustomRulesError {
  at: number
  line: number | null
  text: string
}

/**
 * The rules version of a new simulated run or match, unless it has channels. The version enters the network id, so
 * another one gives every seed other proposers. A test checks that a new room differs in nothing but its channels.
 */
export const LAB_RULES_VERSION = 11

/** The complete input of a simulation run. The same input always produces the same run. */
export interface LabScript {
  family: string
  /** The variant (mode) of the consensus family. Null selects the family's first mode. */
  mode: string | null
  seed: number
  nodes: number
  /** The block interval in ms. Defaults to DEFAULT_PACE_MS. */
  pace?: number
  /** Defaults to LAB_RULES_VERSION. */
  rulesVersion?: number
  own?: CustomRules
  acts: readonly LabAction[]
}

/**
 * The display names and avatars of the simulated nodes. Each avatar is selected by the node's
 * position in the joining order. The simulation itself does not use this data.
 */
export interface Cast {
  names: readonly string[]
  places: readonly number[]
}

/**
 * The minimum number of nodes in a run. With fewer, the lab could not show the effect of a missing
 * vote.
 */
export const MIN_LAB_NODES = 3
/**
 * The maximum number of nodes in a run. With more, the ring diagram has no space to show each
 * node's vote count.
 */
export const MAX_LAB_NODES = 50
/**
 * The minimum and maximum block interval. The minimum gives messages time to arrive. The maximum is
 * a minute, because users will not wait longer for a block.
 */
export const MIN_PACE_MS = 1000
export const MAX_PACE_MS = 60_000
/** The maximum length of a custom rules script. A longer one would not fit in a shareable link. */
export const MAX_CUSTOM_RULES_LENGTH = 4000
/**
 * The maximum number of faults that the user can inject into a run. A run with more faults would
 * not fit in a shareable link of 2 kB.
 */
export const MAX_LAB_ACTIONS = 60

/** Whether a message arrived and, if not, the reason. */
export const FATES = ['arrived', 'lost', 'cut', 'off', 'changed'] as const
export type Fate = (typeof FATES)[number]

/**
 * The messages of a trace, stored in columns because a run has hundreds of thousands of them.
 * `kind`, `fate` and `block` are indexes into LAB_MESSAGE_KINDS, FATES and `blocks`. Times are
 * whole ms since the start.
 */
export interface MessageColumns {
  kind: Uint8Array
  height: Uint32Array
  from: Uint8Array
  to: Uint8Array
  nth: Uint8Array
  block: Uint32Array
  fate: Uint8Array
  sentAt: Uint32Array
  /** For a message that never arrives, the time at which it would have arrived. */
  arriveAt: Uint32Array
}

/**
 * The kinds of event that a node records in a trace: a block is notarised (`proved`), a block is
 * final, or the node has evidence of equivocation.
 */
export const TRACE_EVENT_KINDS = ['proved', 'final', 'evidence'] as const
export interface TraceEventColumns {
  mark: Uint8Array
  node: Uint8Array
  height: Uint32Array
  block: Uint32Array
  at: Uint32Array
  /**
   * For an `evidence` event, the index of the node that signed two conflicting blocks or votes. It
   * is 0 for other events.
   */
  offender: Uint8Array
}

export interface LabBlock {
  hash: Hex
  height: number
  /** The index of the node that proposed the block. */
  proposer: number
  rank: number
  madeAt: number
}

/**
 * A block or vote that a node lacked and received in a peer's reply, after it had asked about a
 * late round (R7). `from` is the proposer or voter, and `peer` is the node that replied.
 */
export interface LabFetch {
  kind: Exclude<LabMessageKind, 'proof'>
  /** The index of the block that is proposed or voted for. */
  block: number
  from: number
  peer: number
  to: number
  at: number
}

/** A piece of a run's trace, covering the time from the end of the previous piece to `until`. */
export interface LabPiece {
  until: number
  messages: MessageColumns
  marks: TraceEventColumns
  fetches?: LabFetch[]
  /** The blocks that did not appear in an earlier piece. */
  blocks: LabBlock[]
  /**
   * A hash of the run so far, written as four words. Runs with equal digests are identical, even on
   * different devices.
   */
  digest: string
  /** The first invariant violation, if any. The run may end at that point. */
  broken: LabViolation | null
  /**
   * The first error in the custom rules script, or null if there was none. It is set only in runs
   * with custom rules.
   */
  scriptError?: CustomRulesError | null
}

export interface LabViolation {
  at: number
  /**
   * True if the violation is a fork, meaning that two blocks are final at the same height. For
   * other violations, see `text`.
   */
  isFork: boolean
  text: string
}

/**
 * The simulator delivers a run's trace in pieces of this length, in virtual ms. The hash that
 * identifies a run (its digest) covers at least one such piece after the last injected fault.
 */
export const PIECE_MS = 6000
/** The lab's default block interval, which is also the time until the first block is due. */
export const DEFAULT_PACE_MS = 2000
/**
 * The minimum number of blocks that go into a run's digest (the hash that identifies the run),
 * however long the block interval is.
 */
const MIN_DIGEST_BLOCKS = 5

/**
 * Returns the virtual time up to which a run is hashed for its digest. This time depends only on
 * the run's input. All users therefore see the same digest, whichever moment they are viewing.
 */
export function digestHorizonMs({ acts, pace }: LabScript): number {
  const ends = acts.map(action =>
    'message' in action
      ? action.message.height * (pace ?? DEFAULT_PACE_MS)
      : 'until' in action
        ? (action.until ?? action.at)
        : action.at
  )
  return Math.ceil(Math.max(PIECE_MS, MIN_DIGEST_BLOCKS * (pace ?? 0), ...ends) / PIECE_MS + 1) * PIECE_MS
}

/** The properties of a run that never change. */
export interface LabRoom {
  rules: FamilyRules
  /** All available consensus families (rules for ranking proposers). */
  families: RoomRules['families']
  /** The node names, by node index. */
  names: string[]
  /** The number of votes that form a quorum. */
  quorum: number
  /** The block interval. `wayMs` is the maximum message latency without injected faults. */
  intervalMs: number
  wayMs: number
}
