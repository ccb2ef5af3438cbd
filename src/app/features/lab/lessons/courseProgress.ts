/** Which lessons and exercises the student has done in this browser, and which comes next. */
import { browserStorage, loadFields, saveFields } from '#app/session/browserStorage'
import { Progress } from '../progress.svelte'
import { EXERCISE_PART, LESSONS, type CourseEntry } from './outline'

const LESSONS_KEY = 'quorumble.lessons'
const ENTRIES: readonly CourseEntry[] = [...LESSONS, ...EXERCISE_PART.exercises]

export const loadCourseProgress = (): Progress =>
  new Progress(
    LESSONS_KEY,
    ENTRIES.map(({ storedName }) => storedName)
  )

export const saveLatestLesson = ({ storedName }: CourseEntry): void =>
  saveFields(browserStorage(), LESSONS_KEY, { latest: storedName })

/** Returns the lesson that the student opened last, if any. */
export function latestLesson(): CourseEntry | undefined {
  const { latest } = loadFields(browserStorage(), LESSONS_KEY)
  return LESSONS.find(({ storedName }) => storedName === latest)
}

/** Returns the latest lesson if it is unfinished, or else the first entry that is. Null if the course is complete. */
export const nextEntry = (done: Pick<Progress, 'has'>): CourseEntry | null =>
  [latestLesson(), ...ENTRIES].find(entry => entry !== undefined && !done.has(entry.storedName)) ?? null
