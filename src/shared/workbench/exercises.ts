/** The exercises of the protocol workbench: how each is judged, and where its code is. */
import { MODEL_ATTACKS, type Attack, type CheckOptions, type ProtocolSettings } from './workbench.ts'

export type ExerciseId =
  | 'leader'
  | 'backup'
  | 'majority'
  | 'restart'
  | 'equivocation'
  | 'second-phase'
  | 'lock'
  | 'log'
  | 'once'
  | 'replicate'

export interface Exercise {
  id: ExerciseId
  settings: ProtocolSettings
  attacks: readonly Attack[]
  /** The runs that a protocol must survive. */
  runs: number
  /** The exercise whose solution is the starter code, or null if it has a starter of its own. */
  startsFrom: ExerciseId | null
  /** As in `CheckOptions`. */
  checks?: string
}

const CRASH: ProtocolSettings = { model: 'crash', nodes: 3, goal: 'value' }
const BYZANTINE: ProtocolSettings = { model: 'byzantine', nodes: 4, goal: 'value' }
const STORE: ProtocolSettings = { ...CRASH, goal: 'store' }
/** A Byzantine node that equivocates, forgets and falls silent, but sends only what the protocol's code can send. */
const UNALTERED: readonly Attack[] = ['delay', 'crash', 'twins']

/** In the order of the course. */
export const EXERCISES: readonly Exercise[] = [
  { id: 'leader', settings: CRASH, attacks: ['delay'], runs: 500, startsFrom: null },
  {
    id: 'backup',
    settings: CRASH,
    attacks: ['crash'],
    runs: 500,
    startsFrom: 'leader',
    // On a reliable network, waiting long enough would do the work of replacing the leader.
    checks: 'export const deadline = 10_000'
  },
  { id: 'majority', settings: CRASH, attacks: ['delay', 'crash'], runs: 2000, startsFrom: 'backup' },
  { id: 'restart', settings: CRASH, attacks: MODEL_ATTACKS.crash, runs: 2000, startsFrom: 'majority' },
  { id: 'equivocation', settings: { ...BYZANTINE, nodes: 6 }, attacks: UNALTERED, runs: 1000, startsFrom: 'majority' },
  { id: 'second-phase', settings: BYZANTINE, attacks: UNALTERED, runs: 1000, startsFrom: 'equivocation' },
  { id: 'lock', settings: BYZANTINE, attacks: MODEL_ATTACKS.byzantine, runs: 1000, startsFrom: 'second-phase' },
  {
    id: 'log',
    settings: { ...BYZANTINE, goal: 'log' },
    attacks: MODEL_ATTACKS.byzantine,
    runs: 1000,
    startsFrom: 'lock'
  },
  {
    id: 'once',
    settings: { ...STORE, nodes: 1 },
    attacks: ['delay', 'loss', 'restart', 'duplicate'],
    runs: 1000,
    startsFrom: null
  },
  { id: 'replicate', settings: STORE, attacks: MODEL_ATTACKS.crash, runs: 1000, startsFrom: null }
]

export const findExercise = (id: string): Exercise | undefined => EXERCISES.find(exercise => exercise.id === id)

export const exerciseOptions = ({ settings, attacks, runs, checks }: Exercise): CheckOptions => ({
  require: settings,
  attacks,
  runs,
  ...(checks !== undefined && { checks })
})
