/** The exercises of the protocol workbench: how each is judged, and where its code is. */
import { MODEL_ATTACKS, type Attack, type CheckOptions, type ProtocolSettings } from './workbench'

export type ExerciseId = 'leader' | 'backup' | 'majority' | 'restart' | 'equivocation' | 'second-phase' | 'lock' | 'log'

export interface Exercise {
  id: ExerciseId
  settings: ProtocolSettings
  attacks: readonly Attack[]
  /** The runs that a protocol must survive. */
  runs: number
  /** The exercise whose solution is the starter code, or null if the starter has a file of its own. */
  startsFrom: ExerciseId | null
}

const CRASH: ProtocolSettings = { model: 'crash', nodes: 3, goal: 'value' }
const BYZANTINE: ProtocolSettings = { model: 'byzantine', nodes: 4, goal: 'value' }
/** A Byzantine node that equivocates, forgets and falls silent, but sends only what the protocol's code can send. */
const UNALTERED: readonly Attack[] = ['delay', 'crash', 'twins']

/** In the order of the course. */
export const EXERCISES: readonly Exercise[] = [
  { id: 'leader', settings: CRASH, attacks: ['delay'], runs: 500, startsFrom: null },
  { id: 'backup', settings: CRASH, attacks: ['crash'], runs: 500, startsFrom: 'leader' },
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
  }
]

export const findExercise = (id: string): Exercise | undefined => EXERCISES.find(exercise => exercise.id === id)

export const exerciseOptions = ({ settings, attacks, runs }: Exercise): CheckOptions => ({
  require: settings,
  attacks,
  runs
})
