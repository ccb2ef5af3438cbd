/** Selects and orders the rows of the teacher's list of students. */
import type { ClassBoard, ClassStudent } from '#shared/classroom/classroom'
import type { GroupStudent } from '#shared/classroom/group'
import type { Hex } from '#shared/hex'
import { isHall, MAX_LISTED_STUDENTS } from '#shared/classroom/hall'
import { searchByName } from '#app/ui/nameSearch'

export interface StudentRow {
  publicKey: Hex
  name: string
  /** Null if the student has not been in this lesson, or has been removed. */
  student: ClassStudent | null
  isRemoved: boolean
  /** The number of earlier devices that can take the place without approval. */
  formerKeys: number
}

export type StudentFilter = 'all' | 'voters' | 'absent'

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

/** A large group needs a search field also before its students have arrived. */
export const needsSearch = (board: ClassBoard, rows: readonly StudentRow[]): boolean =>
  isHall(board) || rows.filter(({ isRemoved }) => !isRemoved).length > MAX_LISTED_STUDENTS

/**
 * Lists those who have been in this lesson, then the absent and then the removed students. A list with a search field is
 * in alphabetical order instead, because an order by need would change all the time.
 */
export function allRows(board: ClassBoard, group: readonly GroupStudent[]): StudentRow[] {
  const formerKeys = new Map(group.map(member => [member.publicKey, member.formerKeys]))
  const rowOf = ({ name, publicKey }: Pick<StudentRow, 'name' | 'publicKey'>): StudentRow => ({
    publicKey,
    name,
    student: null,
    isRemoved: false,
    formerKeys: formerKeys.get(publicKey) ?? 0
  })
  const onBoard = new Set([...board.pupils, ...board.removed].map(({ publicKey }) => publicKey))
  const absent = group.filter(({ isAbsent, publicKey }) => isAbsent && !onBoard.has(publicKey))
  const rows = [
    ...byNeed(board).map(student => ({ ...rowOf(student), student })),
    ...absent.map(rowOf).sort(byName),
    ...board.removed.map(member => ({ ...rowOf(member), isRemoved: true }))
  ]
  return needsSearch(board, rows) ? rows.sort(byName) : rows
}

/** Returns the rows whose place another device can be given. */
export const placesIn = (rows: readonly StudentRow[]): StudentRow[] =>
  rows.filter(({ isRemoved, student }) => !isRemoved && student?.isSimulated !== true)

export const isConnected = ({ student }: Pick<StudentRow, 'student'>): boolean => student?.state === 'here'

/** A merge keeps the name of the older entry, so a student who is in this lesson is not offered a later arrival. */
export function mergeTargets({ publicKey, student }: StudentRow, rows: readonly StudentRow[]): StudentRow[] {
  const arrivedLater = (other: StudentRow): boolean =>
    student !== null && other.student !== null && other.student.place > student.place
  return placesIn(rows)
    .filter(other => other.publicKey !== publicKey && !arrivedLater(other))
    .sort(byName)
}

/** A typed name is searched for in the whole class, whichever filter is chosen. */
export function selectRows(rows: readonly StudentRow[], filter: StudentFilter, typed: string): StudentRow[] {
  if (typed.trim() !== '') return searchByName(typed, rows)
  if (filter === 'voters') return rows.filter(({ student }) => student?.votes === true)
  if (filter === 'all') return [...rows]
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
