/** Selects and orders the rows of the teacher's list of students. */
import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { isHall } from '#core/classroom/hall'
import { removedNameOf } from './removedNames'
import { searchByName } from './nameSearch'

export interface StudentRow {
  publicKey: Hex
  name: string
  /** Null if the teacher has removed the student. */
  student: ClassStudent | null
}

export type StudentGroup = 'all' | 'voters' | 'absent'

const collator = new Intl.Collator(undefined, { numeric: true })
export const byName = (a: { name: string }, b: { name: string }): number => collator.compare(a.name, b.name)

/** Students who are asleep come first, because the teacher may need to wake them. */
const STATE_ORDER = { asleep: 0, here: 1, gone: 2 } as const

/** Puts those who may need help first, and entries without a node last. */
function byNeed({ pupils, question }: ClassBoard): ClassStudent[] {
  const hasYetToAnswer = ({ answered }: ClassStudent): boolean => question?.counts === null && !answered
  return [...pupils].sort(
    (a, b) =>
      Number(b.blocked !== undefined) - Number(a.blocked !== undefined) ||
      Number(a.lacksNode === true) - Number(b.lacksNode === true) ||
      Number(a.isSimulated === true) - Number(b.isSimulated === true) ||
      STATE_ORDER[a.state] - STATE_ORDER[b.state] ||
      Number(hasYetToAnswer(b)) - Number(hasYetToAnswer(a)) ||
      a.place - b.place
  )
}

const rowOf = (student: ClassStudent): StudentRow => ({ publicKey: student.publicKey, name: student.name, student })

/** A hall is in alphabetical order, because an order by need would change all the time. */
export function allRows(board: ClassBoard): StudentRow[] {
  const removed = board.removed.map(({ name, publicKey }) => ({
    publicKey,
    name: removedNameOf(publicKey) ?? name,
    student: null
  }))
  return isHall(board)
    ? [...board.pupils.map(rowOf), ...removed].sort(byName)
    : [...byNeed(board).map(rowOf), ...removed]
}

/** A typed name is searched for in the whole class, whichever group is chosen. */
export function selectRows(rows: readonly StudentRow[], group: StudentGroup, typed: string): StudentRow[] {
  if (typed.trim() !== '') return searchByName(typed, rows)
  if (group === 'voters') return rows.filter(({ student }) => student?.votes === true)
  if (group === 'all') return [...rows]
  return rows.filter(({ student }) => student === null || student.state !== 'here' || student.lacksNode === true)
}

/**
 * Keeps rows where they are while the teacher points at the list. New rows go to the end.
 * @param held the keys of the rows that were shown, in order
 */
export function holdRows(
  held: readonly Hex[],
  selected: readonly StudentRow[],
  all: readonly StudentRow[]
): StudentRow[] {
  const byKey = new Map(all.map(row => [row.publicKey, row]))
  const heldKeys = new Set(held)
  return [...held.flatMap(key => byKey.get(key) ?? []), ...selected.filter(({ publicKey }) => !heldKeys.has(publicKey))]
}
