/** Which lessons and exercises the student has done in this browser, and which comes next. */
import { Progress } from '../progress.svelte'
import { EXERCISE_PART, LESSONS, type CourseEntry } from './outline'

const ENTRIES: readonly CourseEntry[] = [...LESSONS, ...EXERCISE_PART.exercises]

export const loadCourseProgress = (): Progress =>
  new Progress(
    'quorumble.lessons',
    ENTRIES.map(({ storedName }) => storedName)
  )

/** Returns the first lesson or exercise that is not done, or null if the course is complete. */
export const nextEntry = (done: Pick<Progress, 'has'>): CourseEntry | null =>
  ENTRIES.find(({ storedName }) => !done.has(storedName)) ?? null
