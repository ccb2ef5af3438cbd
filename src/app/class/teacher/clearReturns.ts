import type { ReturnRequest } from '#shared/classroom/classroom'
import type { Hex } from '#shared/hex'
import { isConnected } from './studentRows.ts'
import type { StudentRow } from './studentRows.ts'

/** Returns the requests that leave no choice: one student has that name, is absent, and nobody else asks for the place. */
export function clearReturns(
  requests: readonly ReturnRequest[],
  students: readonly Pick<StudentRow, 'publicKey' | 'student'>[]
): { who: Hex; into: Hex }[] {
  const absent = new Set(students.filter(row => !isConnected(row)).map(({ publicKey }) => publicKey))
  const demand = new Map<Hex, number>()
  for (const place of requests.flatMap(({ places }) => places)) demand.set(place, (demand.get(place) ?? 0) + 1)
  return requests.flatMap(({ places: [into, ...others], publicKey }) =>
    into !== undefined && others.length === 0 && absent.has(into) && demand.get(into) === 1
      ? { who: publicKey, into }
      : []
  )
}
