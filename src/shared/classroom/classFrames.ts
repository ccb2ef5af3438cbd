/**
 * Packs the history of a class. Few students change from one second to the next, so a packed frame
 * lists only those, and refers to the previous frame for the others.
 */
import type { ClassFrame, ClassStudent } from './classroom.ts'

/** Bounds what a saved file can make the page allocate per frame. It is above the size of any class. */
const MAX_UNPACKED_STUDENTS = 1024

export function isSameStudent(a: ClassStudent, b: ClassStudent): boolean {
  if (a === b) return true
  const fields = Object.keys({ ...a, ...b }) as (keyof ClassStudent)[]
  return fields.every(field => (field === 'otherKeys' ? String(a[field]) === String(b[field]) : a[field] === b[field]))
}

export function packFrame(frame: ClassFrame, previous: ClassFrame | undefined): ClassFrame {
  if (previous === undefined) return frame
  const earlier = previous.board.pupils
  const positions = new Map(earlier.map(({ publicKey }, position) => [publicKey, position]))
  const pupils: ClassStudent[] = []
  const unchanged: NonNullable<ClassFrame['unchanged']> = []
  for (const [to, student] of frame.board.pupils.entries()) {
    const from = positions.get(student.publicKey)
    const run = unchanged.at(-1)
    if (from === undefined || !isSameStudent(student, earlier[from]!)) pupils.push(student)
    else if (run !== undefined && run.to + run.count === to && run.from + run.count === from) run.count++
    else unchanged.push({ from, to, count: 1 })
  }
  return { at: frame.at, board: { ...frame.board, pupils }, unchanged }
}

/**
 * Restores whole frames, which share their unchanged students. Frames that are not packed stay as they are.
 * @returns null if a frame refers to students that the previous one does not have
 */
export function unpackFrames(packed: readonly ClassFrame[]): ClassFrame[] | null {
  const frames: ClassFrame[] = []
  for (const { unchanged = [], ...frame } of packed) {
    const earlier = frames.at(-1)?.board.pupils ?? []
    const pupils = [...frame.board.pupils]
    for (const { from, to, count } of unchanged) {
      const isInRange = from >= 0 && count > 0 && from + count <= earlier.length && to >= 0 && to <= pupils.length
      if (!isInRange || pupils.length + count > MAX_UNPACKED_STUDENTS) return null
      pupils.splice(to, 0, ...earlier.slice(from, from + count))
    }
    frames.push({ ...frame, board: { ...frame.board, pupils } })
  }
  return frames
}
