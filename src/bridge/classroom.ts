/**
 * The JSON protocol between a class and its server: the shared class state (the board), the
 * messages from students' pages and the teacher's commands. None of this is part of consensus. When
 * the teacher orders a network fault, each tab applies it in its own network layer, without the
 * chain's rules being involved.
 */
import type { Hex } from './hex'

/**
 * The faults that a teacher can demonstrate. `out` takes one node offline and `third` takes a third
 * of the nodes offline. `lie` makes a node equivocate by signing two blocks at the same height.
 */
export type ExperimentName = 'split' | 'out' | 'third' | 'slow' | 'pause' | 'lie'

export interface ClassStudent {
  publicKey: Hex
  /** The display name, set by the student or the teacher. It is unique within the class. */
  name: string
  /**
   * The student's position in the order of joining the room. It selects the student's avatar, which
   * is therefore the same on every screen.
   */
  place: number
  state: 'here' | 'asleep' | 'gone'
  votes: boolean
  /** Whether the student has answered the open question. */
  answered: boolean
  /** The role of the student's node in the current experiment. */
  part: 'left' | 'right' | 'out' | 'slow' | 'liar' | null
}

/** A summary of a block for the class views. */
export interface ClassBlock {
  height: number
  hash: Hex
  maker: Hex
  final: boolean
}

/** One side of a network partition. */
export interface PartitionSide {
  /** The number of validators on this side. */
  voters: number
  /**
   * The blocks produced since the partition began, oldest first. `finals` counts those that became
   * final.
   */
  blocks: ClassBlock[]
  finals: number
  /**
   * The number of this side's blocks discarded after the partition healed, or null if not yet
   * known.
   */
  dropped: number | null
}

export interface Experiment {
  name: ExperimentName
  /** Unix time in ms by the server's clock. */
  since: number
  until: number
  /** The two sides of a partition, left first. Null in other experiments. */
  halves: [PartitionSide, PartitionSide] | null
}

/** The observed result of an experiment, read from the chains that the nodes hold. */
export interface Outcome {
  name: ExperimentName
  halves: [PartitionSide, PartitionSide] | null
  /** The number of nodes that were taken offline, slowed down or made Byzantine. */
  hit: number
  /** The number of blocks finalised during the experiment, which lasted `lastedMs`. */
  finals: number
  lastedMs: number
  /**
   * The typical gap between final blocks before the experiment. `longestMs` is the longest gap
   * during it.
   */
  usualMs: number | null
  longestMs: number
  /**
   * The time from the end of the experiment to the next final block, or null if there is none yet.
   */
  afterMs: number | null
  /** The number of Byzantine nodes that the chain has penalised. */
  convicted: number
  /** Whether a checkpoint replaced the validators during the experiment. */
  hadCheckpoint?: boolean
  voters: number
  needed: number
}

export interface ClassQuestion {
  id: number
  /**
   * The experiment that a built-in question is about, or null if the teacher wrote the question.
   */
  about: ExperimentName | null
  text: string
  options: string[]
  answers: number
  /** The number of answers for each option, or null until the teacher reveals them. */
  counts: number[] | null
}

export interface ClassBoard {
  networkId: Hex
  /** The board's version number, which increases with every change. */
  serial: number
  /** The time of the last change, by the server's clock. */
  at: number
  /**
   * The code that students type to join. A code without vowels encodes the server's address, so it
   * works wherever the page is hosted. Other codes only distinguish one room from another.
   */
  letters: string
  /** The address of the page, in the form that a user would type. */
  address: string
  pupils: ClassStudent[]
  /** The students that the teacher has removed from the class and not yet readmitted. */
  removed: Pick<ClassStudent, 'publicKey' | 'name'>[]
  /** The server's own node, which proposes blocks like any other node. */
  server: Pick<ClassStudent, 'publicKey' | 'name' | 'place'>
  /**
   * The number of validators in the room. `needed` is the number of votes that finalises a block.
   */
  voters: number
  needed: number
  blockIntervalMs: number
  family: string
  /** The latest final blocks, oldest first. */
  blocks: ClassBlock[]
  /**
   * Set while the room is paused, with the names of the missing validators. Older saved classes
   * lack it.
   */
  paused?: { missing: string[] } | null
  experiment: Experiment | null
  outcome: Outcome | null
  question: ClassQuestion | null
  /** The memes that the teacher has hidden from the whole class. */
  hidden: Hex[]
  studioLocked: boolean
  namesHidden: boolean
  /** Whether the class has ended, in which case each student sees a summary of their activity. */
  isOver: boolean
  /** The past moment shown on the projector, by the server's clock, or null for the present. */
  woundTo: number | null
}

/** A snapshot of the board at time `at`, by the server's clock. */
export interface ClassFrame {
  at: number
  board: ClassBoard
}

/**
 * A text with its author's signature. A student signs one to join the class, and the server signs
 * one for each network command.
 */
export interface SignedPayload {
  text: string
  publicKey: Hex
  signature: Hex
}

/**
 * The contents of a signed network command, which is sent as JSON. It lists the faults that each
 * node must apply to its own traffic for `forMs`.
 */
export interface NetworkCommand {
  networkId: Hex
  serial: number
  forMs: number
  /** A partition: each node receives messages only from its own group. Empty if there is none. */
  groups: Hex[][]
  /** Nodes that neither send nor receive messages. */
  out: Hex[]
  /** Nodes whose outgoing messages are delayed by `slowMs`. */
  slow: Hex[]
  slowMs: number
  /** Nodes that sign two blocks at the same height when it is their turn to propose. */
  liars: Hex[]
  /** Whether all nodes are paused. */
  pause: boolean
}

/** The status that a student's page reports periodically. */
export interface StudentReport {
  finalHeight: number
  /** The latest blocks of the chain that the student's node builds on, oldest first. */
  blocks: ClassBlock[]
}

/** A message from a student's page, authenticated by the token from the server's first reply. */
export interface StudentMessage {
  token: string
  /** The version number (`serial`) of the board that the page already has. */
  since: number
  report?: StudentReport
  name?: string
  answer?: { question: number; option: number }
  /** Whether the student's node takes part in the current experiment. */
  follows?: boolean
}

export type TeacherCommand =
  | { kind: 'begin'; name: ExperimentName; who?: Hex[] }
  | { kind: 'normal' }
  | { kind: 'ask'; about: ExperimentName | null; text: string; options: string[] }
  | { kind: 'reveal' }
  | { kind: 'clear' }
  | { kind: 'rename'; who: Hex; name: string }
  | { kind: 'remove'; who: Hex; back: boolean }
  | { kind: 'hide'; meme: Hex; back: boolean }
  | { kind: 'order'; studioLocked?: boolean; namesHidden?: boolean }
  | { kind: 'wind'; to: number | null }
  | { kind: 'end'; back: boolean }
  | { kind: 'rules'; family?: string; blockIntervalMs?: number }
  | { kind: 'next' }
  /** Forces a restart of a paused room. */
  | { kind: 'restart' }

export interface ClassUpdate {
  /** The current time by the server's clock. */
  now: number
  /** Null if the client already has the latest board. */
  board: ClassBoard | null
  /** The signed network command in force, or null if there is none. */
  wish: SignedPayload | null
  /** Sent only in reply to a student's first message. */
  token?: string
}

/** A request from a page to the class, independent of the transport. */
export type ClassCall =
  | { ask: 'board'; since: number; wall: boolean }
  | { ask: 'past'; after: number }
  /**
   * `text` is JSON: a `SignedPayload` or `StudentMessage` from a student's page, or the teacher's
   * secret with a `TeacherCommand`.
   */
  | { ask: 'words'; text: string }

/** The channel over which pages in one browser reach the tab that founded their room. */
export const CLASS_CHANNEL = 'quorumble.class'
/**
 * Stands in for the teacher's secret when the whole class runs in one browser. No real secret is
 * needed there, because the user already controls all nodes.
 */
export const LOCAL_TEACHER_SECRET = 'here'

/** A message on CLASS_CHANNEL. `next` announces that a new room has replaced this one. */
export type ClassChannelMessage =
  | { say: 'ask'; id: string; call: ClassCall }
  | { say: 'answer'; id: string; reply: ClassReply }
  | { say: 'open' | 'next' }

/**
 * A reply with an HTTP status. Below 300, the body is a `ClassUpdate` or a list of `ClassFrame`.
 * Otherwise it has an error code and a message.
 */
export interface ClassReply {
  status: number
  body: unknown
}
