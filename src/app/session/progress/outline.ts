/** The order of the course, and the addresses and stored names of its lessons and exercises. */
import { EXERCISES, type ExerciseId } from '#shared/workbench/exercises'
import { outlineText } from '#app/i18n/course/outline'
import { FIRST_HOUR_QUERY } from '../navigation/firstHourQuery.ts'

export type LessonSlug = keyof typeof outlineText.lessons
export type PartName = keyof typeof outlineText.parts

/** A lesson or an exercise. */
export interface CourseEntry {
  href: string
  /** The part's number and the entry's number within it, for example `2.3`. */
  label: string
  title: string
  /** The standard topics that it covers. */
  topic: string
  /** The name under which the browser stores that it is complete. */
  storedName: string
}

/** A lesson, an exercise or the end of the first hour, which has no number. */
export type CourseStep = Pick<CourseEntry, 'href' | 'title'> & { label?: string }

export interface LessonEntry extends CourseEntry {
  slug: LessonSlug
  part: PartName
  /** The estimated time for a student who works alone. docs/guides/course.md gives the method. */
  minutes: number
  /** Whether the lesson is taken as a step of the first hour, whose order differs from the whole course's. */
  isInFirstHour: boolean
}

export const lessonHref = (slug: LessonSlug): string => `#/lab/lesson/${slug}`

/** The lessons of each part in order, with their estimated minutes. */
const PARTS: Record<PartName, Partial<Record<LessonSlug, number>>> = {
  agreement: { 'double-spending': 10, 'own-block': 10, validity: 10 },
  safety: { partition: 9, 'quorum-size': 9, 'quorum-overlap': 9, 'two-phases': 12, accountability: 9 },
  liveness: { 'leader-failure': 9, 'leader-or-lottery': 9, 'fault-threshold': 10, 'slow-or-dead': 10, veto: 9 },
  proposers: { 'same-leader': 9, grinding: 9, fairness: 9, sybil: 9, 'proof-of-space': 9 },
  longestChain: { forks: 10, 'longest-chain-partition': 9, confirmations: 10, 'selfish-mining': 10 },
  realSystems: { 'light-clients': 10, 'forced-recovery': 10, 'real-protocols': 10 }
}

/**
 * The lessons that `#/lab/lesson/1` to `#/lab/lesson/12` open, with their stored names. Released
 * links and saved progress depend on this list, so it must not change.
 */
const NUMBERED_LESSONS: readonly (readonly [LessonSlug, string])[] = [
  ['leader-or-lottery', 'leader'],
  ['own-block', 'ownBlock'],
  ['fairness', 'speed'],
  ['grinding', 'grinding'],
  ['partition', 'tear'],
  ['quorum-size', 'ofWhom'],
  ['leader-failure', 'backup'],
  ['same-leader', 'sameWinner'],
  ['fault-threshold', 'cheats'],
  ['proof-of-space', 'space'],
  ['veto', 'moods'],
  ['validity', 'influence']
]
const STORED_NAMES = new Map(NUMBERED_LESSONS)

export const COURSE: readonly { name: PartName; title: string; summary: string; lessons: readonly LessonEntry[] }[] = (
  Object.keys(PARTS) as PartName[]
).map((part, partIndex) => ({
  name: part,
  ...outlineText.parts[part],
  lessons: (Object.entries(PARTS[part]) as [LessonSlug, number][]).map(([slug, minutes], index) => ({
    slug,
    part,
    href: lessonHref(slug),
    label: `${partIndex + 1}.${index + 1}`,
    ...outlineText.lessons[slug],
    minutes,
    isInFirstHour: false,
    storedName: STORED_NAMES.get(slug) ?? slug
  }))
}))

export const LESSONS: readonly LessonEntry[] = COURSE.flatMap(({ lessons }) => lessons)

export interface ExerciseEntry extends CourseEntry {
  id: ExerciseId
}

/** The last part of the course, which has workbench exercises instead of lessons. */
export const EXERCISE_PART = {
  ...outlineText.exercisePart,
  number: COURSE.length + 1,
  exercises: EXERCISES.map(({ id }, index): ExerciseEntry => ({
    id,
    href: `#/lab/exercise/${id}`,
    label: `${COURSE.length + 1}.${index + 1}`,
    ...outlineText.exercises[id],
    storedName: `exercise-${id}`
  }))
}

export const minutesOf = (lessons: readonly LessonEntry[]): number =>
  lessons.reduce((sum, { minutes }) => sum + minutes, 0)

export const lessonEntry = (slug: LessonSlug): LessonEntry => LESSONS.find(lesson => lesson.slug === slug)!

/** The first hour ends in a testnet, which the learner splits. */
export const FIRST_HOUR_END: CourseStep = { href: `#/testnet?${FIRST_HOUR_QUERY}`, title: outlineText.firstHourEnd }

const FIRST_HOUR_SLUGS: readonly LessonSlug[] = [
  'double-spending',
  'partition',
  'quorum-overlap',
  'fault-threshold',
  'forks',
  'longest-chain-partition'
]

/** The lessons that a newcomer is offered first. */
export const FIRST_HOUR: readonly LessonEntry[] = FIRST_HOUR_SLUGS.map(slug => ({
  ...lessonEntry(slug),
  href: `${lessonHref(slug)}?${FIRST_HOUR_QUERY}`,
  isInFirstHour: true
}))

/** Returns the lesson as its address opens it: on the path of the first hour, or in the whole course. */
export function lessonAt(slug: LessonSlug, query: string): LessonEntry {
  const step = query.split('&').includes(FIRST_HOUR_QUERY) ? FIRST_HOUR.find(each => each.slug === slug) : undefined
  return step ?? lessonEntry(slug)
}

/** @returns undefined at the end of the lesson's path */
export function lessonAfter(entry: LessonEntry): LessonEntry | undefined {
  const path = entry.isInFirstHour ? FIRST_HOUR : LESSONS
  return path[path.indexOf(entry) + 1]
}

/** @param id the last part of a lesson's address: its slug, or one of the released numbers */
export function findLesson(id: string): LessonSlug | null {
  if (/^\d{1,2}$/.test(id)) return NUMBERED_LESSONS[Number(id) - 1]?.[0] ?? null
  return LESSONS.find(({ slug }) => slug === id)?.slug ?? null
}
