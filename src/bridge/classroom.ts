/**
 * What a class and its server agree on: the board that everybody reads, what a student's page tells, and what the teacher may ask for. Plain JSON. Nothing of it is consensus: a tab
 * follows a wish at its network port, and the rules of the chain know nothing of that.
 */
import type { Hex } from './hex'

/** `out`: one node; `third`: a third of them; `lie`: somebody signs two blocks of one height. */
export type ExperimentName = 'split' | 'out' | 'third' | 'slow' | 'pause' | 'lie'

export interface Pupil {
  publicKey: Hex
  /** As the class calls it: given by its owner or the teacher, and nobody else has it. */
  name: string
  /** In the order of joining the room: whoever has the same mark everywhere. */
  place: number
  state: 'here' | 'asleep' | 'gone'
  votes: boolean
  /** Has answered the question that is open. */
  answered: boolean
  /** What an experiment makes of its node. */
  part: 'left' | 'right' | 'out' | 'slow' | 'liar' | null
}

/** A block as a class sees it. */
export interface ClassBlock {
  height: number
  hash: Hex
  maker: Hex
  final: boolean
}

/** One half of a room that is split. */
export interface Half {
  /** Of those who vote. */
  voters: number
  /** Made since the split, the oldest first, and how many of them became final. */
  blocks: ClassBlock[]
  finals: number
  /** Blocks that the others did not take over, once the halves are together again; null: not known yet. */
  dropped: number | null
}

export interface Experiment {
  name: ExperimentName
  /** The server's clock, milliseconds since 1970. */
  since: number
  until: number
  /** Of a split: the left one first. */
  halves: [Half, Half] | null
}

/** What the room really did, read from the chain as its nodes have it. */
export interface Outcome {
  name: ExperimentName
  halves: [Half, Half] | null
  /** Nodes that were out, slow, or asked to lie. */
  hit: number
  /** Blocks that became final while it lasted, and how long that was. */
  finals: number
  lastedMs: number
  /** The usual time between two final blocks before it, and the longest while it lasted. */
  usualMs: number | null
  longestMs: number
  /** From its end to the next final block; null: none has come yet. */
  afterMs: number | null
  /** Liars that the chain has convicted. */
  convicted: number
  /** Whether a checkpoint replaced the validators during the experiment. */
  hadCheckpoint?: boolean
  voters: number
  needed: number
}

export interface ClassQuestion {
  id: number
  /** One of the set, by the experiment that it is about; null: the teacher's own words. */
  about: ExperimentName | null
  text: string
  options: string[]
  answers: number
  /** By option, once they are shown. */
  counts: number[] | null
}

export interface ClassBoard {
  networkId: Hex
  /** Rises with every change. */
  serial: number
  /** The server's clock when it last changed. */
  at: number
  /** Those without vowels lead to the address, on any copy of the page; others only tell one room from another. */
  letters: string
  /** Where the page is, as people type it. */
  address: string
  pupils: Pupil[]
  /** Whom the teacher has taken out of the class, until they are brought back. */
  removed: Pick<Pupil, 'publicKey' | 'name'>[]
  /** The server's own node, which makes blocks like any other. */
  server: Pick<Pupil, 'publicKey' | 'name' | 'place'>
  /** Votes of the room, and how many make a block final. */
  voters: number
  needed: number
  blockIntervalMs: number
  family: string
  /** The newest final blocks, the oldest first. */
  blocks: ClassBlock[]
  /** Set while the room is paused, with the names of the missing validators. Older saved classes lack it. */
  paused?: { missing: string[] } | null
  experiment: Experiment | null
  outcome: Outcome | null
  question: ClassQuestion | null
  /** Memes that the teacher has hidden for all; whether nobody makes new ones, and names are not shown. */
  hidden: Hex[]
  studioLocked: boolean
  namesHidden: boolean
  /** The class is at its end: everybody sees what they did. */
  isOver: boolean
  /** The moment that the wall shows, the server's clock; null: now. */
  woundTo: number | null
}

/** The board as it was at a moment of the server's clock. */
export interface ClassFrame {
  at: number
  board: ClassBoard
}

/** Words and who has said them. Of a student to begin with; of the server whenever ports are to do something. */
export interface SignedWords {
  text: string
  publicKey: Hex
  signature: Hex
}

/** The text of a signed wish, as JSON: what each port is to do for so long. */
export interface PortWish {
  networkId: Hex
  serial: number
  forMs: number
  /** Who hears whom: a node hears those of its own group alone. Empty: everybody hears everybody. */
  groups: Hex[][]
  /** Hear nobody, and are not heard. */
  out: Hex[]
  /** What they say arrives so much later, ms. */
  slow: Hex[]
  slowMs: number
  /** Sign two blocks of one height when their turn comes. */
  liars: Hex[]
  /** All stand still. */
  pause: boolean
}

/** What a student's page tells now and then. */
export interface PupilReport {
  finalHeight: number
  /** The newest of the chain that its node builds on, the oldest first. */
  blocks: ClassBlock[]
}

/** A page that the server knows by the token of its first answer. */
export interface PupilWords {
  token: string
  /** Of the board that it has. */
  since: number
  report?: PupilReport
  name?: string
  answer?: { question: number; option: number }
  /** Whether its node follows the experiment that goes on. */
  follows?: boolean
}

export type TeacherWish =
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

export interface ClassNews {
  /** The server's clock. */
  now: number
  /** Null: the one that the asker has is the newest. */
  board: ClassBoard | null
  /** Null: no port has anything to do. */
  wish: SignedWords | null
  /** To a student's first words. */
  token?: string
}

/** What a page asks of a class, whoever carries it. */
export type ClassCall =
  | { ask: 'board'; since: number; wall: boolean }
  | { ask: 'past'; after: number }
  /** In JSON: `SignedWords` or `PupilWords` of a student's page, or a teacher's secret with a `TeacherWish`. */
  | { ask: 'words'; text: string }

/** Where the pages of one browser speak to the tab that has founded their room. */
export const CLASS_CHANNEL = 'quorumble.class'
/** In the place of a secret: whoever has the browser has all its nodes. */
export const TEACHER_HERE = 'here'

/** `next`: the room has given way to a new one. */
export type ChannelWords = { say: 'ask'; id: string; call: ClassCall } | { say: 'answer'; id: string; reply: ClassReply } | { say: 'open' | 'next' }

/** As in HTTP. Below 300 the body is `ClassNews` or a list of `ClassFrame`, and else a code with a message. */
export interface ClassReply {
  status: number
  body: unknown
}
