/**
 * The schemas of what a page receives from the host of a class, or reads from a saved class. A field
 * that some saved classes lack must be optional.
 */
import * as v from 'valibot'
import type { Headcount } from './hall.ts'
import type { Obstacle } from './readiness.ts'
import type { ShownApp } from '../apps/apps.ts'
import type { Campaign, Candidate, Favourite } from './campaign.ts'
import type { AddressChoice, AddressKind, ClassAddress } from './classAddress.ts'
import { unpackFrames } from './classFrames.ts'
import { AnsweredQuestionSchema, AskedQuestion } from './classQuestions.ts'
import { ExperimentNameSchema, OwnQuestion, WebSocketBlockSchema } from './classRequests.ts'
import type * as Class from './classroom.ts'
import type { ClassArrival, ClassInvitation, GroupView, OwnLesson, TermResults } from './group.ts'
import { HalfActions } from './halfActions.ts'
import { Finite, Integer, objectOf, oneOf } from '../parse.ts'
import { PastClass } from './pastClass.ts'
import type { SimulationView } from './simulatedStudents.ts'

const Text = v.string()
const Texts = v.array(Text)
const Flag = v.optional(v.boolean())
const Count = v.optional(Finite)

const Named = v.object({ publicKey: Text, name: Text })

const Student = objectOf<Class.ClassStudent>({
  ...Named.entries,
  place: Finite,
  face: Count,
  state: oneOf<Class.ClassStudent['state']>({ here: true, asleep: true, gone: true }),
  votes: v.boolean(),
  weight: Count,
  votesSoon: Flag,
  isWaiting: Flag,
  seatFrom: Count,
  seatUntil: Count,
  isExcluded: Flag,
  voted: Flag,
  answered: v.boolean(),
  part: v.nullable(
    oneOf<NonNullable<Class.ClassStudent['part']>>({ left: true, right: true, out: true, slow: true, liar: true })
  ),
  isSimulated: Flag,
  lacksNode: Flag,
  otherKeys: v.optional(Texts),
  isSameDevice: Flag,
  blocked: v.optional(WebSocketBlockSchema),
  campaignBlocks: Count
})

const Blocks = v.array(objectOf<Class.ClassBlock>({ height: Finite, hash: Text, maker: Text, final: v.boolean() }))

const Tally = objectOf<Class.ClassTally>({
  height: Finite,
  status: oneOf<Class.ClassTally['status']>({ final: true, checkpoint: true, waiting: true }),
  votes: Finite,
  total: Finite,
  needed: Finite,
  excluded: Count
})

const Side = objectOf<Class.PartitionSide>({
  voters: Finite,
  hasServer: Flag,
  sharedHeight: Count,
  blocks: Blocks,
  finals: Finite,
  dropped: v.nullable(Finite)
})
const Halves = v.nullable(v.tuple([Side, Side]))

const OBSTACLES: Record<Obstacle, true> = {
  paused: true,
  'too-few-voters': true,
  'voters-joining': true,
  'seats-absent': true,
  'no-turns': true,
  'no-vote': true,
  'empty-half': true,
  'needs-anchor': true,
  'quorum-kept': true,
  'quorum-lost': true
}

const CampaignSchema = objectOf<Campaign>({
  leaders: v.array(objectOf<Candidate>({ ...Named.entries, face: Integer, tickets: Finite, blocks: Finite })),
  candidates: Finite,
  proposers: Finite,
  lenders: Finite,
  tickets: Finite,
  blocks: Finite,
  lentBlocks: Finite,
  favourite: v.optional(
    objectOf<Favourite>({
      name: v.optional(Text),
      peakChance: Finite,
      blocks: Finite,
      example: v.object({ height: Finite, isOwn: v.boolean(), votes: Finite })
    })
  )
})

const Experiment = objectOf<Class.Experiment>({
  name: ExperimentNameSchema,
  since: Finite,
  until: Finite,
  halves: Halves,
  hadCheckpoint: Flag,
  validatorsLeft: Count,
  lostTurns: Count,
  convicted: Count,
  hasResult: Flag,
  obstacle: v.optional(oneOf(OBSTACLES)),
  campaign: v.optional(CampaignSchema)
})

const Finding = oneOf<Class.Finding>({
  'bigger-half': true,
  'both-halves': true,
  'neither-half': true,
  continued: true,
  recovered: true,
  halted: true,
  'waited-on-turn': true,
  caught: true,
  resumed: true,
  'needed-quorum': true
})

const InconclusiveReason = oneOf<Class.InconclusiveReason>({
  ...OBSTACLES,
  'opted-out': true,
  asleep: true,
  'not-applied': true,
  'too-short': true,
  'others-missing': true,
  'not-recovered': true,
  'no-progress': true,
  'turn-not-reached': true,
  'seat-ended': true,
  'no-volunteer': true,
  'not-caught': true,
  unchecked: true,
  'no-favourite': true,
  'own-quorum': true
})

const Verdict = v.variant('state', [
  v.looseObject({ state: v.literal('checking') }),
  v.looseObject({ state: v.literal('inconclusive'), reason: InconclusiveReason }),
  v.looseObject({ state: v.literal('conclusive'), finding: Finding, answer: v.nullable(Integer) })
])

const Outcome = objectOf<Class.Outcome>({
  name: ExperimentNameSchema,
  verdict: v.optional(Verdict),
  halves: Halves,
  hit: Finite,
  hitVotes: Count,
  finals: Finite,
  lastedMs: Finite,
  usualMs: v.nullable(Finite),
  longestMs: Finite,
  afterMs: v.nullable(Finite),
  afterVotes: Count,
  convicted: Finite,
  equivocation: v.optional(v.object({ signer: Text, height: Finite, hashes: Texts })),
  cast: v.optional(v.object({ affected: v.array(v.object({ name: Text, face: Integer })), others: v.array(Integer) })),
  hadCheckpoint: Flag,
  resumedByCheckpoint: Flag,
  validatorsLeft: Count,
  lostTurns: Count,
  campaign: v.optional(CampaignSchema),
  voters: Finite,
  needed: Finite
})

const Question = objectOf<Class.ClassQuestion>({
  ...AskedQuestion.entries,
  answers: Finite,
  counts: v.nullable(v.array(Finite)),
  correct: v.optional(Integer)
})

const Simulation = objectOf<SimulationView>({
  count: Finite,
  max: Finite,
  obstacle: v.nullable(
    oneOf<NonNullable<SimulationView['obstacle']>>({
      'no-server': true,
      invited: true,
      stake: true,
      space: true,
      'no-recovery': true
    })
  ),
  failure: v.nullable(Text),
  isSociable: Flag,
  isServerBusy: Flag
})

const Committee = objectOf<Class.ClassCommittee>({
  seats: Finite,
  members: Finite,
  rotationBlocks: Finite,
  holders: v.array(v.nullable(Text)),
  change: v.optional(v.object({ from: v.nullable(Text), to: Text }))
})

const App = objectOf<Omit<ShownApp, 'replaces'>>({
  id: Text,
  title: Text,
  author: v.nullable(Text),
  authorKey: v.optional(Text),
  launch: Text,
  waiting: v.optional(v.object({ left: Finite, right: Finite, neither: Finite, revision: Count })),
  halves: v.optional(v.tuple([HalfActions, HalfActions]))
})

const Match = objectOf<Class.MatchView>({
  phase: oneOf<Class.MatchView['phase']>({ open: true, playing: true, replay: true, podium: true }),
  isShown: v.boolean(),
  level: v.optional(v.picklist([1, 2])),
  round: Finite,
  entries: Finite,
  percent: Finite,
  serial: Finite
})

const Board = objectOf<Class.ClassBoard>({
  networkId: Text,
  serial: Finite,
  at: Finite,
  address: Text,
  pupils: v.array(Student),
  namesSerial: Count,
  excerpt: v.optional(objectOf<Headcount>({ here: Finite, asked: Finite, awakeVotes: v.tuple([Finite, Finite]) })),
  isFilling: Flag,
  isOverloaded: Flag,
  showsJoinCode: Flag,
  committee: v.optional(Committee),
  everyoneVotes: Flag,
  removed: v.array(Named),
  isClosed: Flag,
  server: objectOf<Class.ClassBoard['server']>({ ...Named.entries, place: Finite, face: Count, voted: Flag }),
  formerProposers: v.optional(v.array(v.object({ ...Named.entries, place: Finite, face: Count }))),
  voters: Finite,
  needed: Finite,
  otherVotes: Count,
  serverVotes: Count,
  anchor: v.optional(oneOf<NonNullable<Class.ClassBoard['anchor']>>({ seated: true, 'handed-over': true })),
  hasTurns: Flag,
  blockIntervalMs: Finite,
  family: Text,
  blocks: Blocks,
  tentative: v.optional(Blocks),
  tally: v.optional(Tally),
  paused: v.nullish(
    objectOf<Class.ClassPause>({
      missing: Texts,
      cause: v.optional(
        oneOf<NonNullable<Class.ClassPause['cause']>>({ recovering: true, anchor: true, restored: true })
      ),
      returned: v.optional(Texts),
      votesToResume: v.optional(Finite),
      isDiskFull: v.optional(v.literal(true))
    })
  ),
  simulated: v.optional(Simulation),
  app: v.optional(App),
  match: v.optional(Match),
  experiment: v.nullable(Experiment),
  outcome: v.nullable(Outcome),
  question: v.nullable(Question),
  hidden: Texts,
  studioLocked: v.boolean(),
  namesHidden: v.boolean(),
  isOver: v.boolean(),
  rewoundTo: v.nullable(Finite)
})

const Runs = v.array(v.object({ from: Integer, to: Integer, count: Integer }))

/** Accepts whole and packed frames, and returns whole ones. */
export const ClassFrames = v.pipe(
  v.array(objectOf<Class.ClassFrame>({ at: Finite, board: Board, unchanged: v.optional(Runs) })),
  v.rawTransform(({ addIssue, dataset, NEVER }) => {
    const frames = unpackFrames(dataset.value)
    if (frames === null) addIssue({ message: 'refers to students that the previous frame does not have' })
    return frames ?? NEVER
  })
)

const Kind = oneOf<AddressKind>({ network: true, 'link-local': true, vpn: true, virtual: true, loopback: true })

const Address = objectOf<ClassAddress>({
  address: Text,
  kind: Kind,
  source: oneOf<ClassAddress['source']>({ automatic: true, teacher: true, 'public-url': true, page: true }),
  offline: v.optional(oneOf<NonNullable<ClassAddress['offline']>>({ 'no-network': true, 'ipv6-only': true })),
  localUrl: v.optional(Text),
  choices: v.optional(v.array(objectOf<AddressChoice>({ address: Text, adapter: Text, kind: Kind })))
})

const Group = objectOf<GroupView>({
  serial: Text,
  students: v.array(v.object({ ...Named.entries, isAbsent: v.boolean(), formerKeys: Finite })),
  asked: v.array(v.object({ id: Finite, text: Text, isWithdrawn: v.boolean() }))
})

const Arrival = objectOf<ClassArrival>({
  code: oneOf<ClassArrival['code']>({ accepted: true, missing: true, wrong: true, rationed: true }),
  student: v.optional(v.object({ name: Text, isPresent: v.boolean() }))
})

const Lesson = objectOf<OwnLesson>({
  startedAt: Finite,
  questions: v.array(
    v.object({ text: Text, options: Texts, chosen: v.nullable(Integer), correct: v.nullable(Integer) })
  ),
  rounds: v.array(v.object({ round: Finite, rank: Finite, score: Finite }))
})

export const ClassUpdateSchema = objectOf<Class.ClassUpdate>({
  now: Finite,
  board: v.nullable(Board),
  signedCommand: v.nullable(objectOf<Class.SignedPayload>({ text: Text, publicKey: Text, signature: Text })),
  token: v.optional(Text),
  results: v.optional(
    objectOf<Class.ClassResults>({
      students: v.array(Named),
      questions: v.array(AnsweredQuestionSchema),
      rounds: v.optional(v.array(v.array(v.object({ ...Named.entries, rank: Finite, score: Finite }))))
    })
  ),
  term: v.optional(objectOf<TermResults>({ students: v.array(Named), lessons: v.array(PastClass) })),
  group: v.optional(Group),
  invitation: v.optional(objectOf<ClassInvitation>({ code: Text, secret: Text, isRationed: Flag })),
  arrival: v.optional(Arrival),
  ownResults: v.optional(v.array(Lesson)),
  past: v.optional(
    v.object({
      serial: Finite,
      classes: v.array(v.object({ id: Text, startedAt: Finite, students: Finite, questions: Finite, rounds: Count }))
    })
  ),
  returns: v.optional(v.array(v.object({ ...Named.entries, device: Text, places: Texts }))),
  projectorKey: v.optional(Text),
  prepared: v.optional(
    objectOf<Class.PreparedList>({
      serial: Finite,
      revision: v.optional(Text),
      questions: v.array(v.object({ ...OwnQuestion.entries, isAsked: v.boolean() }))
    })
  ),
  advertised: v.optional(Address),
  score: v.optional(objectOf<Class.ClassScore>({ right: Finite, all: Finite, missed: Count })),
  saveFailure: v.optional(Text),
  hasBacking: Flag,
  lacksAnchor: Flag,
  appErrors: v.optional(v.object({ devices: Finite, first: Text })),
  answer: v.optional(v.object({ question: Finite, option: Integer })),
  follows: Flag,
  lacksName: Flag,
  ownReturn: v.optional(v.picklist(['offered', 'waiting', 'refused'])),
  ownEntry: v.optional(objectOf<Class.OwnEntry>({ label: Text, isTried: v.boolean(), problem: v.optional(Text) })),
  matchReply: v.optional(Text),
  otherDevice: v.optional(v.object({ publicKey: Text, device: Text }))
})

/** The body of a reply that refuses a request. */
export const ClassRefusal = v.looseObject({ code: Text, message: Text })
