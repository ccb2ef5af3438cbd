/**
 * Types and limits for the lab: a rewindable simulation run, the faults that the user injects into
 * it and the trace that it produces.
 */
import type { FamilyRules, Hex, RoomRules } from './views'

/** The message kinds. A trace stores each kind as its index in this list. */
export const LAB_MESSAGE_KINDS = ['block', 'vote', 'final', 'proof'] as const
export type LabMessageKind = (typeof LAB_MESSAGE_KINDS)[number]

/**
 * Identifies a simulated message. A message has the same id in all runs with the same seed,
 * whichever faults the user injects. `nth` numbers retransmissions, starting at 0.
 */
export interface LabMessageId {
  kind: LabMessageKind
  height: number
  from: number
  to: number
  nth: number
}

/** The ways in which a node can turn Byzantine during a run. */
export const BYZANTINE_BEHAVIOURS = ['two', 'quiet', 'height'] as const
export type ByzantineBehaviour = (typeof BYZANTINE_BEHAVIOURS)[number]

/**
 * A fault injected by the user. Times are virtual ms since the start. If `until` is null, the fault
 * lasts until the end of the run.
 */
export type LabAction =
  | { do: 'lose' | 'twice' | 'change'; message: LabMessageId }
  | { do: 'late'; message: LabMessageId; ms: number }
  /** Takes the node offline. With `forget`, its storage is empty when it returns. */
  | { do: 'off' | 'forget'; node: number; at: number; until: number | null }
  /** Delays all messages to and from the node by `ms`. */
  | { do: 'slow'; node: number; at: number; until: number | null; ms: number }
  | { do: 'lie'; node: number; at: number; how: ByzantineBehaviour }
  /** Partitions `left` from the other nodes. An equivocating node can still reach both sides. */
  | { do: 'split'; left: readonly number[]; at: number; until: number | null }

/**
 * Rules written by the user as a script. It defines at least one of the functions `rank` (proposer
 * order), `taste` (vote delay) and `lie` (Byzantine behaviour).
 */
export interface CustomRules {
  text: string
  /**
   * Whether the script replaces the consensus family's rules. If false, only its `lie` function
   * (Byzantine behaviour) is used.
   */
  isRule: boolean
  /** The node names that the script sees. Defaults to the lab's names. */
  names?: readonly string[]
}

/** The first error in a custom rules script, and when it occurred. */
export interface CustomRulesError {
  at: number
  line: number | null
  text: string
}

/** The complete input of a run. The same script always produces the same run. */
export interface LabScript {
  family: string
  /** The variant (mode) of the consensus family. Null selects the family's first mode. */
  mode: string | null
  seed: number
  nodes: number
  /** The block interval in ms. Defaults to DEFAULT_PACE_MS. */
  pace?: number
  own?: CustomRules
  acts: readonly LabAction[]
}

/**
 * How the nodes are displayed: their names, and their positions in the joining order, which select
 * their avatars. The simulation itself does not use this.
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
 * Bounds on the block interval. Messages need time to arrive, and users will not wait more than a
 * minute for the next block.
 */
export const MIN_PACE_MS = 1000
export const MAX_PACE_MS = 60_000
/** The maximum length of a custom rules script. A longer one would not fit in a shareable link. */
export const MAX_CUSTOM_RULES_LENGTH = 4000
/** The maximum number of injected faults in a run. More would not fit in a 2 kB link. */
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
 * What a node can observe about a block: it is notarised (`proved`), it is final, or there is
 * evidence of equivocation.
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
  maker: number
  rank: number
  madeAt: number
}

/** A piece of a run's trace, covering the time from the end of the previous piece to `until`. */
export interface LabPiece {
  until: number
  messages: MessageColumns
  marks: TraceEventColumns
  /** The blocks that did not appear in an earlier piece. */
  blocks: LabBlock[]
  /** A four-word digest of the run so far. Equal digests mean identical runs, on any device. */
  digest: string
  /** The first invariant violation, if any. The run may end at that point. */
  broken: LabViolation | null
  /**
   * The first error in the custom rules script, or null if there was none. It is set only in runs
   * with custom rules.
   */
  trouble?: CustomRulesError | null
}

export interface LabViolation {
  at: number
  /**
   * True if two blocks are final at the same height. Other violations are described only by `text`.
   */
  isFork: boolean
  text: string
}

/**
 * The virtual time that one piece of a trace covers. A run's digest also covers at least this much
 * time after the last injected fault.
 */
export const PIECE_MS = 6000
/** The lab's default block interval, which is also the time until the first block is due. */
export const DEFAULT_PACE_MS = 2000
/** The minimum number of blocks that a run's digest covers, however long the block interval is. */
const MIN_DIGEST_BLOCKS = 5

/**
 * Returns the virtual time up to which a run's digest is computed. It depends only on the script,
 * so all users see the same digest whichever moment they are viewing.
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
  /** All available families. */
  families: RoomRules['families']
  /** The node names, by node index. */
  names: string[]
  /** The number of votes that a block needs. */
  quorum: number
  /** The block interval. `wayMs` is the maximum message latency without injected faults. */
  intervalMs: number
  wayMs: number
}
