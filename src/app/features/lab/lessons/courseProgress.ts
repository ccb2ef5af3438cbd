/** Which lessons and exercises the student has done in this browser, and which comes next. */
import { browserStorage, loadFields, saveFields } from '#app/session/browserStorage'
import { Progress } from '../progress.svelte'
import { EXERCISE_PART, FIRST_HOUR, LESSONS, type CourseEntry, type LessonEntry } from './outline'

const LESSONS_KEY = 'quorumble.lessons'
const ENTRIES: readonly CourseEntry[] = [...LESSONS, ...EXERCISE_PART.exercises]

export const loadCourseProgress = (): Progress =>
  new Progress(
    LESSONS_KEY,
    ENTRIES.map(({ storedName }) => storedName)
  )

export const saveLatestLesson = ({ storedName, isInFirstHour }: LessonEntry): void =>
  saveFields(browserStorage(), LESSONS_KEY, {
    latest: storedName,
    isInFirstHour,
    ...(isInFirstHour && { hasBegunFirstHour: true })
  })

/** The first hour's last step is no lesson, so it has a field of its own. */
export const saveFirstHourEnd = (): void => saveFields(browserStorage(), LESSONS_KEY, { hasEndedFirstHour: true })
export const hasEndedFirstHour = (): boolean => loadFields(browserStorage(), LESSONS_KEY)['hasEndedFirstHour'] === true

const hasBegunFirstHour = (): boolean => loadFields(browserStorage(), LESSONS_KEY)['hasBegunFirstHour'] === true

/** Returns the lesson that the student opened last, if any, on the path that they opened it from. */
export function latestLesson(): LessonEntry | undefined {
  const { latest, isInFirstHour } = loadFields(browserStorage(), LESSONS_KEY)
  return (isInFirstHour === true ? FIRST_HOUR : LESSONS).find(({ storedName }) => storedName === latest)
}

/**
 * Returns the latest lesson if it is unfinished, or else the first entry that is. A newcomer finishes the first hour
 * before the rest, also after a detour. Null if the course is complete.
 */
export function nextEntry(done: Pick<Progress, 'has' | 'size'>, latest = latestLesson()): CourseEntry | null {
  const takesFirstHour = hasBegunFirstHour() || (latest?.isInFirstHour ?? done.size === 0)
  const candidates = [latest, ...(takesFirstHour ? FIRST_HOUR : []), ...ENTRIES]
  return candidates.find(entry => entry !== undefined && !done.has(entry.storedName)) ?? null
}
