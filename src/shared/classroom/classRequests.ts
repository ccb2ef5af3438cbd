/**
 * The schemas of the messages that change a class or a student's node. They check the form of a
 * message, and the class then decides whether it can be carried out. Unknown fields are dropped.
 */
import * as v from 'valibot'
import type { ExperimentName } from './readiness.ts'
import { MAX_APP_ERROR_LENGTH, MAX_APP_PENDING_ACTIONS } from '../apps/apps.ts'
import { AppId } from '../apps/appSchemas.ts'
import { Finite, hexOf, Integer, oneOf, RequestId } from '../parse.ts'
import { ActionReport } from './halfActions.ts'

/** A public key or a hash. Upper-case digits must not make one key look like two. */
const Id = v.pipe(hexOf(32), v.toLowerCase())
/** The `serial` of the board that the page already has. */
const Since = v.optional(Finite, 0)
/** Whether an excerpt of the board is enough if the class is large. */
const Brief = v.optional(v.boolean())
/** Whether to undo the command. */
const Back = v.optional(v.boolean(), false)

export const ExperimentNameSchema = oneOf<ExperimentName>({
  split: true,
  out: true,
  third: true,
  slow: true,
  pause: true,
  lie: true,
  campaign: true
})

export const WebSocketBlockSchema = v.picklist(['refused', 'dropped', 'cut'])

/** A student's first message. `text` is a `Greeting` in JSON, signed with the node's key. */
export const SignedGreeting = v.object({ text: v.string(), publicKey: Id, signature: hexOf(64), brief: Brief })
export type SignedGreeting = v.InferOutput<typeof SignedGreeting>

export const Greeting = v.object({
  /** The time by the host's clock. */
  at: Finite,
  name: v.optional(v.string()),
  /** Asks for the place of the student with this name. */
  isReturning: v.optional(v.boolean()),
  /** The session token of the student's earlier page, with which the place passes on without approval. */
  formerToken: v.optional(v.string()),
  /** Asks for the place of the student whom the browser's cookie identifies. */
  usesCookie: v.optional(v.boolean()),
  /** The class's code in either form, which a key needs until it has a place. */
  code: v.optional(v.string())
})

/** The status that a student's page reports periodically. */
const StudentReport = v.object({
  finalHeight: Integer,
  /** During a partition, the blocks above the node's final block, oldest first. */
  blocks: v.array(v.object({ height: Integer, hash: Id, maker: Id, final: v.boolean() })),
  /** During a partition, the node's final block: its encoded header and certificate, in hex. */
  proof: v.optional(v.object({ header: v.string(), certificate: v.string() }))
})
export type StudentReport = v.InferOutput<typeof StudentReport>

const command = <const Kind extends string, Fields extends v.ObjectEntries>(kind: Kind, fields: Fields) =>
  v.object({ kind: v.literal(kind), ...fields })

const StudentCommand = v.variant('kind', [
  command('answer', { question: Finite, option: Integer }),
  command('name', { name: v.string() }),
  // Whether the student's node takes part in the teacher's current fault experiment.
  command('follow', { follows: v.boolean() }),
  // Whether the student asks for the place of a namesake, or says that this is someone else.
  command('claim', { isReturning: v.boolean() }),
  // Whether the page that asks for the student's place is theirs.
  command('vouch', { who: Id, isOwn: v.boolean() })
])
export type StudentCommand = v.InferOutput<typeof StudentCommand>

/**
 * A message from a student's page, authenticated by the token in the reply to its greeting. It reports the page's
 * presence, and can carry one command.
 */
export const StudentMessage = v.object({
  token: v.string(),
  since: Since,
  brief: Brief,
  report: v.optional(StudentReport),
  /** The number of the student's actions in the application on show that are not final yet. */
  pendingActions: v.optional(v.pipe(Integer, v.toMaxValue(MAX_APP_PENDING_ACTIONS))),
  /** During a split, the student's actions in the application on show, for the projector. */
  appActions: v.optional(ActionReport),
  /** The first error of the application on show. */
  appError: v.optional(v.object({ launch: AppId, text: v.pipe(v.string(), v.maxLength(MAX_APP_ERROR_LENGTH)) })),
  /** Set if the node has just been away for a reason of its own, such as a locked phone or a reloaded page. */
  wasAway: v.optional(v.boolean()),
  /** Set while a phone's page is hidden, so that its student sees no question and its node does not vote. */
  isAway: v.optional(v.boolean()),
  /** Sent in every message while the student's node cannot connect to the room. */
  blocked: v.optional(WebSocketBlockSchema),
  do: v.optional(StudentCommand)
})
export type StudentMessage = v.InferOutput<typeof StudentMessage>

/** A question that the teacher has written. `correct` is the index of the correct option, if there is one. */
export const OwnQuestion = v.object({ text: v.string(), options: v.array(v.string()), correct: v.nullable(Integer) })
export type OwnQuestion = v.InferOutput<typeof OwnQuestion>

const TeacherCommand = v.variant('kind', [
  command('begin', { name: ExperimentNameSchema, who: v.optional(v.array(Id)) }),
  command('normal', {}),
  command('ask', {
    about: v.optional(v.nullable(ExperimentNameSchema), null),
    text: v.string(),
    options: v.array(v.string()),
    // The correct option of the teacher's own question, which stays secret until `reveal`.
    correct: v.nullish(Integer),
    // If the same question is still open, it stays so with its answers, and only takes this `correct`.
    keepsAnswers: v.optional(v.boolean())
  }),
  // Saves `total` questions, whole or not at all. A long list takes several requests with the same `upload`.
  // They replace the list whose revision is `replaces`. Without that, they are added to the current one.
  command('save', {
    upload: RequestId,
    from: Integer,
    total: Integer,
    questions: v.array(OwnQuestion),
    replaces: v.optional(v.string())
  }),
  command('reveal', {}),
  command('clear', {}),
  // Withdraws a question of this lesson, which then counts for nobody.
  command('withdraw-question', { question: Finite, back: Back }),
  // Requests every student's answers, which come in the reply's `results`. `id` names a past lesson.
  command('results', { id: v.optional(v.string()) }),
  // Requests the results of all lessons in a room, which come in `term`. `id` names one of them, if it is another room.
  command('term', { id: v.optional(v.string()) }),
  // Deletes a past lesson.
  command('delete', { id: v.string() }),
  command('rename', { who: Id, name: v.string() }),
  // A removed student is cut off and in no results, but keeps their name and answers.
  command('remove', { who: Id, back: Back }),
  // Deletes all that the host keeps of a student, in every lesson.
  command('erase', { who: Id }),
  // Makes a student's devices from earlier lessons, other than the latest, need approval again.
  command('forget-keys', { who: Id }),
  // Draws a new code and a new link. Students who have a place keep it.
  command('replace-code', {}),
  // Gives each page `who` that has asked for a place the place `into`.
  command('approve', { returns: v.array(v.object({ who: Id, into: Id })) }),
  command('refuse', { who: v.array(Id) }),
  // Makes the entry `who` the continuation of the entry `into`, whose name and answers it takes.
  command('merge', { who: Id, into: Id }),
  // Undoes the latest return or merge of this entry.
  command('separate', { who: Id }),
  // Closes the class to new students.
  command('close', { back: Back }),
  // Removes all students who have no node.
  command('prune', {}),
  command('hide', { meme: Id, back: Back }),
  command('order', { studioLocked: v.optional(v.boolean()), namesHidden: v.optional(v.boolean()) }),
  // Enlarges the QR code on the projector.
  command('invite', { back: Back }),
  command('wind', { to: v.optional(v.nullable(Finite), null) }),
  command('end', { back: Back }),
  command('rules', { family: v.optional(v.string()), blockIntervalMs: v.optional(Finite) }),
  // Adds or removes simulated students until there are `count`.
  command('simulate', { count: Finite }),
  // Lets the simulated students publish memes, react and seek allies, or stops them.
  command('sociable', { on: v.boolean() }),
  // Makes a simulated student volunteer for the running Byzantine experiment.
  command('volunteer', {}),
  // Chooses one of the server's addresses for the class. Null leaves the choice to the server.
  command('address', { address: v.nullable(v.string()) }),
  // `open` also starts a further round, or gives up one that is being played. `close` draws the seeds.
  // `level` counts only with `open`, and stays as it is if omitted.
  command('match', {
    step: v.picklist(['open', 'close', 'replay', 'podium', 'hide']),
    level: v.optional(v.picklist([1, 2]))
  }),
  // Takes an entry out of the match.
  command('withdraw', { entry: Integer }),
  // Starts the group's next lesson, once this one has ended.
  command('lesson', {}),
  // Replaces the chain, and with it the group. A server's page offers it only for a paused room.
  command('next', {}),
  // Forces a restart of a paused room.
  command('restart', {})
])
export type TeacherCommand = v.InferOutput<typeof TeacherCommand>

/** A message from the teacher's screen. `teacher` is the secret in the teacher's link. */
export const TeacherMessage = v.object({
  teacher: v.string(),
  since: Since,
  /** The `serial` of the prepared questions that the page already has. */
  preparedSince: v.optional(Finite),
  /** The `serial` of the past classes that the page already has. */
  pastSince: v.optional(Finite),
  /** The `serial` of the group's lists that the page already has. */
  groupSince: v.optional(v.string()),
  do: v.optional(TeacherCommand),
  /** A message that repeats this id gets the first one's verdict, and its command is not carried out again. */
  requestId: v.optional(RequestId),
  /** The screen that has sent the command, and the command's number there. A network can deliver an older one later. */
  sequence: v.optional(v.object({ screen: RequestId, number: Integer }))
})
export type TeacherMessage = v.InferOutput<typeof TeacherMessage>

/**
 * The contents of a signed network command, which is sent as JSON. It lists the faults that each
 * node must apply to its own traffic for `forMs`.
 */
export const NetworkCommand = v.object({
  networkId: v.string(),
  serial: Finite,
  forMs: Finite,
  /**
   * The groups of a network partition. Each node receives messages only from its own group. Empty
   * if there is no partition.
   */
  groups: v.array(v.array(v.string())),
  /** Nodes that neither send nor receive messages. */
  out: v.array(v.string()),
  /** Nodes whose outgoing messages are delayed by `slowMs`. */
  slow: v.array(v.string()),
  slowMs: Finite,
  /** Nodes that sign two blocks at the same height when it is their turn to propose. */
  liars: v.array(v.string()),
  /** Whether all nodes are paused. */
  pause: v.boolean()
})
export type NetworkCommand = v.InferOutput<typeof NetworkCommand>
