/**
 * The JSON protocol between a class and its server. This file defines the shared class state (the
 * board), and classCall.ts the pages' requests. None of this is part of consensus.
 * When the teacher orders a network fault, each tab applies the fault in its own network layer.
 */
import type { Headcount } from './hall.ts'
import type { ExperimentName, Obstacle } from './readiness.ts'
import type { AppErrors, ShownApp } from '../apps/apps.ts'
import type { Campaign } from './campaign.ts'
import type { ClassAddress } from './classAddress.ts'
import type { OwnQuestion } from './classRequests.ts'
import type { ClassArrival, ClassInvitation, GroupView, OwnLesson, TermResults } from './group.ts'
import type { Hex } from '../hex.ts'
import type { SimulationView } from './simulatedStudents.ts'

export type { Campaign, Candidate, Favourite } from './campaign.ts'
export type { ExperimentName } from './readiness.ts'
export type { ClassCall, ClassReply } from './classCall.ts'
export type {
  NetworkCommand,
  OwnQuestion,
  StudentCommand,
  StudentMessage,
  StudentReport,
  TeacherCommand
} from './classRequests.ts'

/**
 * How a network blocks the WebSocket to a server that answers plain requests: it refuses the
 * handshake, drops it silently, or cuts the connection after it has opened.
 */
export type WebSocketBlock = 'refused' | 'dropped' | 'cut'

export interface ClassStudent {
  publicKey: Hex
  /**
   * Unique within the class. The teacher, the teacher's projector and the students get the name that was typed,
   * and everyone else gets the name on the chain.
   */
  name: string
  /** The student's position in the order of joining the room. It stays when the student returns with a new key. */
  place: number
  /**
   * The number of the avatar of the student's present key. A class saved by release 0.4.0 or earlier has
   * none, and `place` selects the avatar.
   */
  face?: number
  state: 'here' | 'asleep' | 'gone'
  votes: boolean
  /** The student's voting weight, if it is more than one vote. */
  weight?: number
  /** Set if the student is not a validator yet, but has been elected, or will be once the room has enough members. */
  votesSoon?: boolean
  /** Set if the student is a member that waits for a seat on the committee. */
  isWaiting?: boolean
  /** The first height at which a waiting student is expected to vote. Set only for the next few. */
  seatFrom?: number
  /** The last height at which a student on the committee is expected to vote, if the seat rotates. */
  seatUntil?: number
  /** Set once a final block has penalised the student's node. `votes` is then false. */
  isExcluded?: boolean
  /** Whether the student has voted for the block of the board's `tally`. Unset for a non-voter. */
  voted?: boolean
  /** Whether the student has answered the teacher's current question. */
  answered: boolean
  /**
   * How the teacher's current fault experiment affects the student's node, or null if the node is
   * unaffected.
   */
  part: 'left' | 'right' | 'out' | 'slow' | 'liar' | null
  /** Set if the host of the class runs this student's node. */
  isSimulated?: boolean
  /**
   * Set if the student's key has neither registered in the room nor connected to the host's node,
   * although it has had time to. A script can create such entries in any number.
   */
  lacksNode?: boolean
  /** The other keys that have held this place since the lesson began, if the student has returned with a new one. */
  otherKeys?: Hex[]
  /** Set if the student's own page has replaced these keys, as the Byzantine volunteer's does. */
  isSameDevice?: boolean
  /** Set while the student's page reports that its node cannot connect. `state` is then `asleep`. */
  blocked?: WebSocketBlock
  /** The blocks that the student has won in the running campaign, if any. */
  campaignBlocks?: number
}

/** A summary of a block for the class views. */
export interface ClassBlock {
  height: number
  hash: Hex
  maker: Hex
  final: boolean
}

/** The votes for one block that the host's node has verified, by weight. */
export interface ClassTally {
  height: number
  /** `checkpoint` means that a recovery checkpoint made the block final, without a quorum. */
  status: 'final' | 'checkpoint' | 'waiting'
  votes: number
  total: number
  needed: number
  /** The votes of penalised nodes, which stay in the sets decided before their conviction (R9). */
  excluded?: number
}

/** One side of a network partition. */
export interface PartitionSide {
  /** The number of votes on this side, including the server's. */
  voters: number
  /** Set if the class's server votes on this side, which it does as the room's anchor. */
  hasServer?: boolean
  /** The height of the last final block that both sides share. Classes saved by older versions lack it. */
  sharedHeight?: number
  /**
   * The blocks that this side has produced since the partition began, oldest first. `finals` is the
   * number of them that became final, according to certificates that the host has verified. The
   * other blocks are only reported by the side's voters.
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
  /**
   * The two sides of the network partition, left side first. Null if the experiment is not a
   * partition.
   */
  halves: [PartitionSide, PartitionSide] | null
  /** These four fields have the same meaning as in `Outcome`, for the time so far. */
  hadCheckpoint?: boolean
  validatorsLeft?: number
  lostTurns?: number
  convicted?: number
  /** Whether the experiment has run for long enough to have a result. */
  hasResult?: boolean
  /** Set if the experiment was started although it cannot show its point. */
  obstacle?: Obstacle
  /** Set in a campaign, except in an excerpt. */
  campaign?: Campaign
}

/** What an experiment has shown. */
export type Finding =
  | 'bigger-half'
  | 'both-halves'
  | 'neither-half'
  | 'continued'
  | 'recovered'
  | 'halted'
  | 'waited-on-turn'
  | 'caught'
  | 'resumed'
  | 'needed-quorum'

/** Why an experiment has shown nothing. An `Obstacle` was known before it began. */
export type InconclusiveReason =
  | Obstacle
  | 'opted-out'
  | 'asleep'
  | 'not-applied'
  | 'too-short'
  | 'others-missing'
  | 'not-recovered'
  | 'no-progress'
  | 'turn-not-reached'
  | 'seat-ended'
  | 'no-volunteer'
  | 'not-caught'
  | 'unchecked'
  | 'no-favourite'
  | 'own-quorum'

export type Verdict =
  /** The host has not yet verified the blocks of the experiment. */
  | { state: 'checking' }
  | { state: 'inconclusive'; reason: InconclusiveReason }
  /** `answer` is the index of the correct option, or null if the experiment has no question. */
  | { state: 'conclusive'; finding: Finding; answer: number | null }

/** Two blocks of one height that one node has signed, according to the proof in a final block. */
export interface Equivocation {
  signer: Hex
  height: number
  hashes: Hex[]
}

/** Who took part in an experiment, for its picture. A student's page in a hall does not know the others. */
export interface Cast {
  affected: { name: string; face: number }[]
  /** The faces of the other validators. */
  others: number[]
}

/**
 * The observed result of a classroom fault experiment, such as a partition. It comes from blocks and
 * certificates that the host has verified.
 */
export interface Outcome {
  name: ExperimentName
  /** Classes saved by older versions do not have this field, and their outcomes are unverified. */
  verdict?: Verdict
  halves: [PartitionSide, PartitionSide] | null
  /** The number of nodes that were taken offline, slowed down or made Byzantine. */
  hit: number
  /** The number of votes that these nodes held, without those of students who opted out. */
  hitVotes?: number
  /** The number of blocks finalised during the experiment, which lasted `lastedMs`. */
  finals: number
  lastedMs: number
  /**
   * `usualMs` is the typical time between final blocks before the experiment. `longestMs` is the
   * longest such time during the experiment.
   */
  usualMs: number | null
  longestMs: number
  /**
   * The time from the end of the experiment to the next final block, or null if there is none yet.
   */
  afterMs: number | null
  /** The votes for that block, or unset if a checkpoint came first. */
  afterVotes?: number
  /** The number of Byzantine nodes that the chain has penalised. */
  convicted: number
  /** The proof against the Byzantine node, if it consists of two blocks. */
  equivocation?: Equivocation
  /** Classes saved by release 0.6.0 or earlier do not have this field. */
  cast?: Cast
  /** Whether a recovery checkpoint replaced the validator set during the experiment. */
  hadCheckpoint?: boolean
  /** Set if the room resumed only by a checkpoint, as when too few nodes reconnect after a split. */
  resumedByCheckpoint?: boolean
  /** The number of validators that the checkpoint named, if there was one. */
  validatorsLeft?: number
  /** The number of the slow node's turns in which a lower-ranked block became final. */
  lostTurns?: number
  /** Set for a campaign. `hitVotes`, `voters` and `needed` then refer to its favourite and the example block. */
  campaign?: Campaign
  /** The number of votes in the validator set that the fault acted on, and its quorum. */
  voters: number
  needed: number
}

export interface ClassQuestion {
  id: number
  /**
   * The fault experiment that this quiz question asks about. Null if the teacher wrote the
   * question.
   */
  about: ExperimentName | null
  text: string
  options: string[]
  answers: number
  /**
   * The number of students who chose each answer option. Null until the teacher reveals the
   * results.
   */
  counts: number[] | null
  /** The option that the teacher has marked as correct. Unset until the teacher reveals the results. */
  correct?: number
}

/** The questions that the teacher has prepared, which only the teacher can read. */
export interface PreparedList {
  /** Changes whenever `questions` do. */
  serial: number
  /** Depends only on the questions' contents. A save names the revision that it replaces. */
  revision?: string
  /** `isAsked` says whether this class has been asked the question. */
  questions: (OwnQuestion & { isAsked: boolean })[]
}

/** A question with its individual answers, which only the teacher can read. */
export interface AnsweredQuestion extends Pick<ClassQuestion, 'id' | 'text' | 'options'> {
  /** The option that the teacher has marked or an experiment has shown to be correct, if any. */
  correct: number | null
  /** Set if it asked for the result of an experiment. */
  isPrediction?: boolean
  /** In the results, its number among the prepared questions, if it is one. */
  number?: number
  /** Each student who answered, with the chosen option. */
  answers: [Hex, number][]
}

/** A student's result in one round of the class's match. */
export interface MatchPlace {
  publicKey: Hex
  /** The name under which the entry played. */
  name: string
  rank: number
  score: number
}

/** The state of the class's match. Its entries and results are requested separately. */
export interface MatchView {
  /** Entries are taken while it is `open`. After `playing`, the projector shows the `replay` or the `podium`. */
  phase: 'open' | 'playing' | 'replay' | 'podium'
  /** False once the teacher has taken the match off the screens. */
  isShown: boolean
  /** The level of this round. A class that 0.10.0 saved has none, and played level 1. */
  level?: 1 | 2
  /** Counts from 1. */
  round: number
  entries: number
  /** How much of the round the teacher's page has played. */
  percent: number
  /** Changes whenever the entries or the phase do. */
  serial: number
}

/** What a student has handed in for the match. */
export interface OwnEntry {
  label: string
  /** Whether the teacher's page has played a few turns with it. */
  isTried: boolean
  /** Why it failed in those turns. */
  problem?: string
}

export interface ClassResults {
  students: { publicKey: Hex; name: string; isRemoved?: boolean }[]
  /** Oldest first. */
  questions: AnsweredQuestion[]
  /** The places in each round of the match, if the class has played one. */
  rounds?: MatchPlace[][]
}

/** A lesson that is over, and whose results the host keeps. */
export interface PastClassSummary {
  id: string
  /** Unix time in ms. */
  startedAt: number
  students: number
  questions: number
  /** The rounds of its match, if it has played one. */
  rounds?: number
}

/** A page with a new key that asks for a student's place. */
export interface ReturnRequest {
  publicKey: Hex
  /** The name that was typed on it. */
  name: string
  /** Its name on the chain, which it shows too. */
  device: string
  /** The students of that name. */
  places: Hex[]
}

export interface ClassPause {
  /** The names of the missing validators. */
  missing: string[]
  /**
   * Unset if the room waits for the missing validators.
   * - `recovering`: the room's anchor is about to replace them.
   * - `anchor`: the anchor is another server than the class's, and is silent.
   * - `restored`: the server runs from a backup, and signs nothing until its operator has decided.
   */
  cause?: 'recovering' | 'anchor' | 'restored'
  /** Those of `missing` who are back in the class with a new key, which has no vote yet. */
  returned?: string[]
  /** The votes that must be present for the room to resume by itself. */
  votesToResume?: number
  /** Set while the server cannot vote because its disk is full. A forced restart would not help. */
  isDiskFull?: true
}

/** The committee of a room that has more members than seats. */
export interface ClassCommittee {
  seats: number
  /** The number of members, with or without a seat. */
  members: number
  /** The number of blocks between two changes of a seat. */
  rotationBlocks: number
  /** Who holds each seat, or null if it is empty. A holder keeps its position in this list. */
  holders: (Hex | null)[]
  /** The latest change of a seat. `from` is null if the seat was empty. */
  change?: { from: Hex | null; to: Hex }
}

export interface ClassBoard {
  networkId: Hex
  /** The version number of the shared class state. It increases with every change. */
  serial: number
  /** The time of the last change, by the server's clock. */
  at: number
  /** The address of the page, in the form that a user would type. */
  address: string
  /** The students who have been in this lesson. */
  pupils: ClassStudent[]
  /** Changes whenever a typed name does. */
  namesSerial?: number
  /**
   * Set if a page has asked for a `brief` board of a large class. `pupils` then lists only the
   * students who concern that page, and the blocks, the votes and the seats' holders are left out.
   */
  excerpt?: Headcount
  /** Set while students are joining a large class in quick succession. */
  isFilling?: boolean
  /** Set while the room keeps dropping validators whose pages are in contact with the class. */
  isOverloaded?: boolean
  /** Set while the teacher has enlarged the QR code for latecomers. A question or an experiment ends this. */
  showsJoinCode?: boolean
  /** Set while only a committee votes. */
  committee?: ClassCommittee
  /** Set if the room's rules have no committee, so that every member votes however many join. */
  everyoneVotes?: boolean
  /** The students that the teacher has removed from the class and not yet readmitted. */
  removed: Pick<ClassStudent, 'publicKey' | 'name'>[]
  /** Whether the teacher has closed the class to new students. */
  isClosed?: boolean
  /** The server's own node, which proposes blocks like any other node. */
  server: Pick<ClassStudent, 'publicKey' | 'name' | 'place' | 'face' | 'voted'>
  /** The simulated students who have left the class, but proposed one of `blocks`. */
  formerProposers?: Pick<ClassStudent, 'publicKey' | 'name' | 'place' | 'face'>[]
  /**
   * `voters` is the number of votes in the room, which is one per validator unless the room weights
   * them. `needed` is the number of votes required to finalise a block.
   */
  voters: number
  needed: number
  /** The votes of the validators that are online but are not students, such as the server. */
  otherVotes?: number
  /** The server's votes, while it is the room's anchor. It then votes in one half of a split. */
  serverVotes?: number
  /**
   * The state of an anchor that a split leaves in neither half. While another server is `seated`, no block is final
   * without its vote. A room that release 0.10.0 has `handed-over` needs none until its server has the seat again.
   */
  anchor?: 'seated' | 'handed-over'
  /** Whether the room's rules name a first proposer, whose block the validators wait for. */
  hasTurns?: boolean
  blockIntervalMs: number
  family: string
  /** The latest final blocks of the host's node, oldest first. */
  blocks: ClassBlock[]
  /** The next blocks above them, while the room is waiting for a quorum. */
  tentative?: ClassBlock[]
  /** Unset during a split or a pause. */
  tally?: ClassTally
  /**
   * Set while the room is paused for lack of a quorum. Classes saved by older versions do not have
   * this field.
   */
  paused?: ClassPause | null
  /** Classes saved by older versions do not have this field. */
  simulated?: SimulationView
  /** Set while the teacher shows an application on the students' devices and the projector. */
  app?: ShownApp
  /** Set once the teacher has opened a match. */
  match?: MatchView
  experiment: Experiment | null
  outcome: Outcome | null
  question: ClassQuestion | null
  /** The memes that the teacher has hidden from the whole class. */
  hidden: Hex[]
  studioLocked: boolean
  namesHidden: boolean
  /**
   * Whether the lesson has ended. After the end, each student sees a summary of their own activity.
   */
  isOver: boolean
  /**
   * The time to which the teacher has rewound the projector view, by the server's clock. Null if
   * the projector shows the present.
   */
  rewoundTo: number | null
}

/** A snapshot of the shared class state at time `at`, by the server's clock. */
export interface ClassFrame {
  at: number
  board: ClassBoard
  /**
   * Set in a packed frame, whose `pupils` lack the students who have not changed. Each run of `count`
   * students is at position `from` in the previous frame, and belongs at `to` in this one.
   */
  unchanged?: { from: number; to: number; count: number }[]
}

/**
 * A text with its author's signature. Students sign their join requests, and the server signs its
 * commands to inject network faults.
 */
export interface SignedPayload {
  text: string
  publicKey: Hex
  signature: Hex
}

export interface ClassUpdate {
  /** The current time by the server's clock. */
  now: number
  /** The shared class state, or null if the client already has its latest version. */
  board: ClassBoard | null
  /**
   * The server's signed command that lists the network faults to apply now. Null if no command is
   * in force.
   */
  signedCommand: SignedPayload | null
  /**
   * The token that authenticates the student's later messages. The server sends it only in reply to
   * the student's first message.
   */
  token?: string
  /** Sent only in reply to the teacher's `results` command. */
  results?: ClassResults
  /** Sent only in reply to the teacher's `term` command. */
  term?: TermResults
  /** Sent only to the teacher, unless the page already has these lists. */
  group?: GroupView
  /** Sent only by a server, to the teacher and the teacher's projector view. */
  invitation?: ClassInvitation
  /** Sent only to a page that asks whether it would be admitted. */
  arrival?: ClassArrival
  /** Sent only to a student who asks for them. The newest lesson comes first. */
  ownResults?: OwnLesson[]
  /** Sent only to the teacher, unless the page already has this list. The newest lesson comes first. */
  past?: { serial: number; classes: PastClassSummary[] }
  /** Sent only to the teacher, while any wait for approval. */
  returns?: ReturnRequest[]
  /** Sent only by a server, to the teacher. A projector view that has it gets the typed names. */
  projectorKey?: string
  /** Sent only to the teacher, unless the page already has this list. */
  prepared?: PreparedList
  /** Sent only by a server, to the projector view and the teacher's screen. */
  advertised?: ClassAddress
  /** The student's own score. It is sent once the class has ended. */
  score?: ClassScore
  /** Sent only to the teacher, while the host cannot save the class. It gives the cause and a remedy. */
  saveFailure?: string
  /** Sent only to the teacher, while the room has backing, which a campaign needs. */
  hasBacking?: boolean
  /** Sent only to the teacher, by a server whose room pauses when many vanish, because it has no anchor. */
  lacksAnchor?: boolean
  /** Sent only to the teacher, once the application on show has raised an error on a student's device. */
  appErrors?: AppErrors
  /** The student's own answer to the current question, once the host has stored it. */
  answer?: { question: number; option: number }
  /** Whether the student takes part in the current experiment, as the class has recorded it. */
  follows?: boolean
  /** Set if the class has no typed name for the student, so that the page sends it again. */
  lacksName?: boolean
  /** Set if the student has typed another's name: whether they may ask for that place, have asked, or were refused. */
  ownReturn?: 'offered' | 'waiting' | 'refused'
  /** The student's entry in the match. */
  ownEntry?: OwnEntry
  /** The reply to a request about the match, as JSON. */
  matchReply?: string
  /** A page that asks for the student's place. */
  otherDevice?: Pick<ReturnRequest, 'publicKey' | 'device'>
}

/** How many questions with a correct answer a student has answered, and how many of them correctly. */
export interface ClassScore {
  right: number
  all: number
  /** The number of such questions that the student did not answer, if there are any. */
  missed?: number
}

/** The name of the channel that a browser's tabs use to reach the tab that created their room. */
export const CLASS_CHANNEL = 'quorumble.class'
/**
 * Stands in for the teacher's secret when the whole class runs in one browser. No real secret is
 * needed there, because the user already controls all nodes.
 */
export const LOCAL_TEACHER_SECRET = 'here'
