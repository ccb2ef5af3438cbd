/** Maps the usual topics of a consensus syllabus to lessons, exercises, levels and class experiments. */
import type { ExperimentName } from '../../../../bridge/classroom'
import type { ExerciseId } from '../../../../bridge/exercises'
import type { LevelName } from '../../../i18n/levels'
import type { syllabusText } from '../../../i18n/syllabus'
import type { LessonSlug } from '../../lab/lessons/outline'

interface SyllabusRow {
  topic: keyof typeof syllabusText.topics
  lessons: readonly LessonSlug[]
  exercises?: readonly ExerciseId[]
  levels?: readonly LevelName[]
  experiments?: readonly ExperimentName[]
}

/** Each lesson appears exactly once, so that the minutes add up to the course's length. */
export const SYLLABUS: readonly SyllabusRow[] = [
  {
    topic: 'consensus',
    lessons: ['double-spending', 'own-block'],
    exercises: ['leader', 'log'],
    levels: ['fourthVote', 'freeLoss']
  },
  { topic: 'validity', lessons: ['validity'] },
  {
    topic: 'partitions',
    lessons: ['partition', 'longest-chain-partition'],
    levels: ['oneMove', 'oneHalf', 'repair'],
    experiments: ['split']
  },
  { topic: 'safety', lessons: ['quorum-size', 'quorum-overlap'], exercises: ['majority'], levels: ['twoFinals'] },
  { topic: 'phases', lessons: ['two-phases'], exercises: ['second-phase', 'lock'], levels: ['lastToKnow'] },
  {
    topic: 'accountability',
    lessons: ['accountability'],
    exercises: ['equivocation'],
    levels: ['twoTruths', 'liar'],
    experiments: ['lie']
  },
  {
    topic: 'liveness',
    lessons: ['leader-failure', 'veto'],
    exercises: ['backup'],
    levels: ['inTime', 'stolenTurn'],
    experiments: ['out']
  },
  { topic: 'complexity', lessons: ['leader-or-lottery'], levels: ['fewMessages', 'noWaiting'] },
  {
    topic: 'threshold',
    lessons: ['fault-threshold'],
    exercises: ['restart'],
    levels: ['fewestOut', 'fewBack', 'biggerRoom'],
    experiments: ['out', 'third']
  },
  {
    topic: 'timing',
    lessons: ['slow-or-dead'],
    levels: ['costlyLoss', 'sentTwice', 'slowLink'],
    experiments: ['slow']
  },
  { topic: 'election', lessons: ['same-leader', 'grinding', 'fairness'], levels: ['slowWins'] },
  { topic: 'sybil', lessons: ['sybil', 'proof-of-space'] },
  { topic: 'longestChain', lessons: ['forks'] },
  { topic: 'attacks', lessons: ['confirmations', 'selfish-mining'] },
  { topic: 'lightClients', lessons: ['light-clients'] },
  { topic: 'reconfiguration', lessons: ['forced-recovery'], experiments: ['third'] },
  { topic: 'protocols', lessons: ['real-protocols'] }
]
