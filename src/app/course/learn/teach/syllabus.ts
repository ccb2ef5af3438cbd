/** Maps the usual topics of a consensus syllabus to lessons, exercises and class experiments. */
import type { ExperimentName } from '#shared/classroom/classroom'
import type { ExerciseId } from '#shared/workbench/exercises'
import type { syllabusText } from '#app/i18n/learn/teach'
import type { LessonSlug } from '#app/session/progress/outline'

interface SyllabusRow {
  topic: keyof typeof syllabusText.topics
  lessons: readonly LessonSlug[]
  exercises?: readonly ExerciseId[]
  experiments?: readonly ExperimentName[]
}

/** Each lesson appears exactly once, so that the minutes add up to the course's length. */
export const SYLLABUS: readonly SyllabusRow[] = [
  { topic: 'consensus', lessons: ['double-spending', 'own-block'], exercises: ['leader', 'log', 'once'] },
  { topic: 'validity', lessons: ['validity'] },
  {
    topic: 'partitions',
    lessons: ['partition', 'longest-chain-partition'],
    exercises: ['replicate'],
    experiments: ['split']
  },
  { topic: 'safety', lessons: ['quorum-size', 'quorum-overlap'], exercises: ['majority'] },
  { topic: 'phases', lessons: ['two-phases'], exercises: ['second-phase', 'lock'] },
  { topic: 'accountability', lessons: ['accountability'], exercises: ['equivocation'], experiments: ['lie'] },
  { topic: 'liveness', lessons: ['leader-failure', 'veto'], exercises: ['backup'], experiments: ['out'] },
  { topic: 'complexity', lessons: ['leader-or-lottery'] },
  { topic: 'threshold', lessons: ['fault-threshold'], exercises: ['restart'], experiments: ['out', 'third'] },
  { topic: 'timing', lessons: ['slow-or-dead'], experiments: ['slow'] },
  { topic: 'election', lessons: ['same-leader', 'grinding', 'fairness'] },
  { topic: 'sybil', lessons: ['sybil', 'proof-of-space'] },
  { topic: 'longestChain', lessons: ['forks'] },
  { topic: 'attacks', lessons: ['confirmations', 'selfish-mining'] },
  { topic: 'lightClients', lessons: ['light-clients'] },
  { topic: 'reconfiguration', lessons: ['forced-recovery'], experiments: ['third'] },
  { topic: 'protocols', lessons: ['real-protocols'] }
]
