/** Which lessons and exercises the student has done in this browser, and which comes next. */
import { browserStorage, loadFields, saveFields } from '#app/session/browserStorage'
import { Progress } from './progress.svelte.ts'
import {
  EXERCISE_PART,
  FIRST_HOUR,
  FIRST_HOUR_END,
  LESSONS,
  type CourseEntry,
  type CourseStep,
  type LessonEntry
} from './outline.ts'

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
 * Returns the latest lesson if it is unfinished, or else the first step that is. A newcomer finishes the first hour
 * before the rest, also after a detour. Null if the course is complete.
 */
export function nextEntry(done: Pick<Progress, 'has' | 'size'>, latest = latestLesson()): CourseStep | null {
  const isOpen = ({ storedName }: CourseEntry) => !done.has(storedName)
  if (latest !== undefined && isOpen(latest)) return latest
  const hasDoneJustItsLessons = done.size === FIRST_HOUR.length && !FIRST_HOUR.some(isOpen)
  const takesFirstHour = hasBegunFirstHour() || hasDoneJustItsLessons || (latest?.isInFirstHour ?? done.size === 0)
  if (takesFirstHour) {
    const lesson = FIRST_HOUR.find(isOpen)
    if (lesson !== undefined) return lesson
    if (!hasEndedFirstHour()) return FIRST_HOUR_END
  }
  return ENTRIES.find(isOpen) ?? null
}
