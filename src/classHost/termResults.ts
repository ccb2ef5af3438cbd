/**
 * Reads the results of a group's lessons through its roster. A lesson lists its students under the keys and the names
 * that they had then, and both can have changed since.
 */
import type { OwnLesson, TermResults } from '#shared/classroom/group'
import type { PastClass } from '#shared/classroom/pastClass'
import type { Hex } from '#shared/hex'
import type { Roster } from './roster.ts'

type Student = PastClass['students'][number]

export function onlyStudents(lesson: PastClass, isKept: (student: Student) => boolean): PastClass {
  const rows = [...lesson.students.keys()].filter(row => isKept(lesson.students[row]!))
  const students = rows.map(row => lesson.students[row]!)
  const keys = new Set(students.map(({ publicKey }) => publicKey))
  return {
    ...lesson,
    students,
    questions: lesson.questions.map(each => ({ ...each, choices: rows.map(row => each.choices[row] ?? null) })),
    rounds: lesson.rounds?.map(places => places.filter(({ publicKey }) => keys.has(publicKey)))
  }
}

export const withoutRemoved = (lesson: PastClass): PastClass =>
  onlyStudents(lesson, ({ isRemoved }) => isRemoved !== true)

/** Takes the names and the removals from the roster. It leaves the keys, so that a merge can still be undone. */
export function withPresentNames(lesson: PastClass, roster: Roster): PastClass {
  const students = lesson.students.map(student => {
    const { publicKey } = student
    const holder = roster.holderOf(publicKey)
    if (holder === undefined) return student
    const name = roster.typedNameOf(holder) ?? student.name
    return { publicKey, name, ...(roster.isRemoved(holder) && { isRemoved: true }) }
  })
  return { ...lesson, students }
}

/** Lists each student once, under their present key and name. Of two entries that are now one, the later answer counts. */
export function withPresentKeys(lesson: PastClass, roster: Roster): PastClass {
  const presentKeyOf = (key: Hex): Hex => roster.holderOf(key) ?? key
  const { students } = withPresentNames(lesson, roster)
  const rowsByKey = new Map<Hex, number[]>()
  for (const [row, { publicKey }] of students.entries()) {
    const key = presentKeyOf(publicKey)
    rowsByKey.set(key, [...(rowsByKey.get(key) ?? []), row])
  }
  const merged = [...rowsByKey]
  return {
    ...lesson,
    students: merged.map(([publicKey, rows]) => ({ ...students[rows[0]!]!, publicKey })),
    questions: lesson.questions.map(question => ({
      ...question,
      choices: merged.map(([, rows]) => rows.flatMap(row => question.choices[row] ?? []).at(-1) ?? null)
    })),
    rounds: lesson.rounds?.map(places => places.map(place => ({ ...place, publicKey: presentKeyOf(place.publicKey) })))
  }
}

/**
 * @param lessons oldest first, under the students' present keys
 * @param members the group, which may have students who have answered nothing
 */
export function termOf(lessons: PastClass[], members: TermResults['students']): TermResults {
  const attendees = lessons.flatMap(({ students }) => students).filter(({ isRemoved }) => isRemoved !== true)
  const everyone = [...members, ...attendees]
  const names = new Map(everyone.map(({ name, publicKey }) => [publicKey, name]))
  return { students: [...names].map(([publicKey, name]) => ({ publicKey, name })), lessons }
}

/** Returns one member's results in those of the lessons that they attended. */
export function ownLessonsOf(student: Hex, lessons: readonly PastClass[], roster: Roster): OwnLesson[] {
  const keys = new Set(roster.allKeysOf(student))
  return lessons.flatMap(lesson => {
    const ownRows = onlyStudents(lesson, ({ publicKey }) => keys.has(publicKey))
    const { questions, rounds = [], startedAt, students } = withPresentKeys(ownRows, roster)
    if (students.length === 0) return []
    return {
      startedAt,
      questions: questions.map(({ choices, correct, options, text }) => ({
        text,
        options,
        chosen: choices[0]!,
        correct
      })),
      rounds: rounds.flatMap((places, i) => places.slice(-1).map(({ rank, score }) => ({ round: i + 1, rank, score })))
    }
  })
}
