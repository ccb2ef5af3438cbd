/** Defines the lab's twenty levels: how each starts, what the user may change, and one solution. */
import type { LabAction, LabMessageId, LabScript } from '#shared/lab/lab'
import type { TermId } from '#app/i18n/learn/glossary'
import type { LevelName } from '#app/i18n/lab/levels'
import { LESSONS, type LessonSlug } from '../../session/progress/outline.ts'
import { Progress } from '../../session/progress/progress.svelte.ts'
import { FERN, MOTH, OTTER, QUARTZ, WREN, crash, equivocate, partition, slow } from '../scriptedFaults.ts'
import type { Answer } from './checks/attempt.ts'

type Chapter = 'look' | 'break' | 'repair' | 'design'
type FaultKind = LabAction['do']

export interface Level {
  /** The level's place on the course map. */
  number: number
  name: LevelName
  script: LabScript
  /** The time at which the level opens, in ms since the start of the run. */
  at: number
  /** How far past the current time the run is simulated and checked, in virtual ms. */
  checkedMs: number
  /** What the user submits: a time, a node, changed faults, other rules or a number of nodes. */
  task: 'time' | 'node' | 'faults' | 'rules' | 'size'
  /** The kinds of fault that the user may add. */
  mayAdd: readonly FaultKind[]
  /** The kinds of the level's own faults that the user may end. */
  mayEnd: readonly FaultKind[]
  /** The maximum number of faults that the user adds or ends, or null if there is no limit. */
  maxMoves: number | null
  /** Whether the user has to discover the faulty node, so that nothing on screen may name it. */
  isHidden: boolean
  /** The index of the correct answer to the level's prediction, or null if it asks for none. */
  prediction: number | null
  /** One solution with the fewest moves. */
  solution: { script?: Partial<LabScript>; answer?: Answer }
  /** The standard terms that the level shows, and the lesson that teaches them. */
  terms: readonly TermId[]
  lesson: LessonSlug
}

type LevelSpec = Pick<Level, 'at' | 'solution' | 'terms' | 'lesson'> &
  Partial<Pick<Level, 'checkedMs' | 'task' | 'mayAdd' | 'mayEnd' | 'maxMoves' | 'isHidden' | 'prediction'>> & {
    script?: Partial<LabScript>
  }

/** A level's moments and solution belong to one run, so check them when the rules version changes. */
const ROOM: LabScript = { family: 'midnight', mode: 'lowestHash', seed: 7, nodes: 5, acts: [] }
const DEFAULTS = {
  checkedMs: 15_000,
  task: 'faults',
  mayAdd: [],
  mayEnd: [],
  maxMoves: null,
  isHidden: false,
  prediction: null
} as const

const silence = (node: number): LabAction => ({ do: 'lie', node, at: 2500, how: 'quiet' })
const vote = (from: number, to: number): LabMessageId => ({ kind: 'vote', height: 3, from, to, nth: 0 })
const drop = (from: number, to: number): LabAction => ({ do: 'lose', message: vote(from, to) })
const faults = (...acts: LabAction[]) => ({ script: { acts } })

/** Released links such as `#/lab/level/7` count the levels in this order, so it must not change. */
const LEVEL_SPECS: Record<Chapter, Partial<Record<LevelName, LevelSpec>>> = {
  look: {
    fourthVote: {
      at: 6003,
      task: 'time',
      solution: { answer: { at: 6138 } },
      terms: ['quorum', 'notarisation'],
      lesson: 'own-block'
    },
    lastToKnow: {
      at: 6200,
      task: 'node',
      solution: { answer: { node: OTTER } },
      terms: ['finality'],
      lesson: 'two-phases'
    },
    costlyLoss: {
      ...faults(crash(WREN)),
      at: 6110,
      mayAdd: ['lose'],
      maxMoves: 1,
      solution: faults(crash(WREN), drop(QUARTZ, FERN)),
      terms: ['quorum', 'timeout'],
      lesson: 'quorum-size'
    },
    freeLoss: {
      at: 6110,
      mayAdd: ['lose'],
      maxMoves: 1,
      solution: faults(drop(FERN, MOTH)),
      terms: ['quorum'],
      lesson: 'quorum-size'
    },
    inTime: {
      ...faults(crash(WREN)),
      at: 8400,
      mayEnd: ['off'],
      maxMoves: 1,
      solution: faults(crash(WREN, 4500, 6500)),
      terms: ['crash-fault', 'state-machine-replication'],
      lesson: 'slow-or-dead'
    }
  },
  break: {
    oneMove: {
      at: 5900,
      mayAdd: ['lose', 'late', 'twice', 'change', 'off', 'forget', 'slow', 'lie', 'split'],
      maxMoves: 1,
      prediction: 2,
      solution: faults(partition([MOTH, FERN], 5900)),
      terms: ['partition', 'liveness', 'safety'],
      lesson: 'partition'
    },
    fewestOut: {
      at: 5900,
      mayAdd: ['off'],
      prediction: 1,
      solution: faults(crash(MOTH, 5900), crash(FERN, 5900)),
      terms: ['crash-fault', 'liveness'],
      lesson: 'fault-threshold'
    },
    oneHalf: {
      at: 5900,
      mayAdd: ['split'],
      prediction: 1,
      solution: faults(partition([MOTH], 5900)),
      terms: ['partition', 'quorum-intersection'],
      lesson: 'partition'
    },
    stolenTurn: {
      at: 7900,
      mayAdd: ['lose', 'late', 'twice', 'change', 'slow', 'split'],
      solution: faults(partition([QUARTZ], 7900)),
      terms: ['timeout', 'view-change'],
      lesson: 'leader-failure'
    },
    twoTruths: {
      at: 5900,
      mayAdd: ['lie'],
      maxMoves: 1,
      solution: faults(equivocate(MOTH, 5900)),
      terms: ['equivocation', 'byzantine-fault'],
      lesson: 'quorum-overlap'
    }
  },
  repair: {
    repair: {
      ...faults(partition([MOTH, FERN], 4500), crash(OTTER)),
      at: 6600,
      mayEnd: ['split', 'off'],
      solution: faults(partition([MOTH, FERN], 4500, 6600), crash(OTTER, 4500, 6600)),
      terms: ['liveness', 'partial-synchrony'],
      lesson: 'slow-or-dead'
    },
    sentTwice: {
      ...faults(crash(WREN), drop(MOTH, FERN)),
      at: 6050,
      mayAdd: ['twice'],
      maxMoves: 1,
      solution: faults(crash(WREN), drop(MOTH, FERN), { do: 'twice', message: vote(MOTH, FERN) }),
      terms: ['quorum', 'liveness'],
      lesson: 'quorum-size'
    },
    liar: {
      ...faults(equivocate(QUARTZ, 3000)),
      // The round is over by then. During it, the culprit's extra votes would stand out.
      at: 5000,
      task: 'node',
      isHidden: true,
      solution: { answer: { node: QUARTZ } },
      terms: ['equivocation', 'slashing'],
      lesson: 'accountability'
    },
    slowLink: {
      ...faults(crash(WREN, 2500), slow(OTTER, 600, 2500)),
      at: 6750,
      task: 'node',
      mayEnd: ['slow'],
      isHidden: true,
      solution: faults(crash(WREN, 2500), slow(OTTER, 600, 2500, 6750)),
      terms: ['quorum', 'partial-synchrony'],
      lesson: 'slow-or-dead'
    },
    fewBack: {
      ...faults(crash(MOTH), crash(FERN), crash(OTTER)),
      at: 7000,
      mayEnd: ['off'],
      prediction: 1,
      solution: faults(crash(MOTH, 4500, 7000), crash(FERN, 4500, 7000), crash(OTTER)),
      terms: ['quorum', 'liveness'],
      lesson: 'quorum-size'
    }
  },
  design: {
    fewMessages: {
      at: 6100,
      task: 'rules',
      prediction: 0,
      solution: { script: { family: 'chaos', mode: null } },
      terms: ['message-complexity', 'proposer'],
      lesson: 'leader-or-lottery'
    },
    noWaiting: {
      // Spacetime waits for Fern only if nobody else has a proof in its slot. With this seed, that happens at block #13.
      script: { family: 'spacetime', mode: null, seed: 25, acts: [crash(FERN, 2500)] },
      at: 29_500,
      // Every draw that still includes Fern ranks it first within this time.
      checkedMs: 17_500,
      task: 'rules',
      solution: { script: { family: 'vision', mode: null } },
      terms: ['leader-election', 'timeout'],
      lesson: 'leader-failure'
    },
    slowWins: {
      script: { mode: 'firstToQuorum', acts: [slow(OTTER, 300, 0)] },
      at: 6100,
      // Every rule that ranks the proposers finalises ten blocks within this time.
      checkedMs: 17_000,
      task: 'rules',
      solution: { script: { family: 'chaos', mode: null } },
      terms: ['fairness', 'leader-election'],
      lesson: 'fairness'
    },
    biggerRoom: {
      script: { nodes: 4, acts: [silence(OTTER), silence(WREN)] },
      at: 6100,
      task: 'size',
      prediction: 2,
      solution: { script: { nodes: 7 } },
      terms: ['fault-threshold', 'bft'],
      lesson: 'fault-threshold'
    },
    twoFinals: {
      script: { nodes: 4, seed: 3 },
      at: 4500,
      mayAdd: ['lie', 'split'],
      solution: faults(equivocate(OTTER, 4500), equivocate(WREN, 4500), partition([MOTH], 4500)),
      terms: ['safety', 'quorum-intersection'],
      lesson: 'quorum-overlap'
    }
  }
}

const SPECS = Object.values(LEVEL_SPECS).flatMap(specs => Object.entries(specs))

export const LEVELS: readonly Level[] = LESSONS.flatMap(({ slug }) =>
  SPECS.filter(([, { lesson }]) => lesson === slug)
).map(([name, spec], i) => ({
  ...DEFAULTS,
  ...spec,
  number: i + 1,
  name: name as LevelName,
  script: { ...ROOM, ...spec.script }
}))

const slugOf = ({ name }: Level): string => name.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)

export const levelHref = (level: Level): string => `#/lab/level/${slugOf(level)}`

/** @param id the last part of a level's address: its slug, or one of the released numbers */
export const findLevel = (id: string): Level | undefined =>
  LEVELS.find(level => (/^\d{1,2}$/.test(id) ? level.name === SPECS[Number(id) - 1]?.[0] : slugOf(level) === id))

/** The browser storage key for the solved levels. */
const LEVELS_KEY = 'quorumble.levels'

export const loadSolvedLevels = (): Progress =>
  new Progress(
    LEVELS_KEY,
    LEVELS.map(({ name }) => name)
  )
