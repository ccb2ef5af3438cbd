/** Sorts the past lessons by the group that had them. */
import type { PastClassSummary } from '#shared/classroom/classroom'
import type { TermResults } from '#shared/classroom/group'
import { roomOf } from '#shared/classroom/pastClass'
import { byName } from './studentRows.ts'

export interface PastGroup {
  room: string
  /** Whether it is the group of the present room. */
  isPresent: boolean
  /** Newest first, and never empty. */
  lessons: PastClassSummary[]
}

/**
 * @param lessons newest first
 * @returns the present group first, and then the others by their latest lesson
 */
export function pastGroupsOf(lessons: readonly PastClassSummary[], networkId: string): PastGroup[] {
  const rooms = new Set(lessons.map(({ id }) => roomOf(id)))
  const groups = [...rooms].map(room => ({
    room,
    isPresent: room === roomOf(networkId),
    lessons: lessons.filter(({ id }) => roomOf(id) === room)
  }))
  return groups.sort((a, b) => Number(b.isPresent) - Number(a.isPresent))
}

/** Returns everyone whose name a term holds, in alphabetical order. That includes the removed students. */
export function everyoneIn({ lessons, students }: TermResults): TermResults['students'] {
  const named = [...lessons.flatMap(lesson => lesson.students), ...students]
  const names = new Map(named.map(({ name, publicKey }) => [publicKey, name]))
  return [...names].map(([publicKey, name]) => ({ publicKey, name })).sort(byName)
}
