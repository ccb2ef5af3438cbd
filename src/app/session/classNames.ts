/** Gives agents the names by which their class knows them, which may differ from those on the chain. */
import type { ClassBoard } from '#shared/classroom/classroom'

/**
 * Leaves out the keys that students have replaced, which would look like a second student of the same
 * name. The board of a large class lists few students, and the others keep the chain's names.
 */
export function withClassNames<T extends { publicKey: string; name: string }>(
  agents: readonly T[],
  board: Pick<ClassBoard, 'pupils'> | null
): T[] {
  const students = board?.pupils ?? []
  const names = new Map(students.map(({ name, publicKey }) => [publicKey, name]))
  const replaced = new Set(students.flatMap(({ otherKeys = [] }) => otherKeys))
  return agents
    .filter(({ publicKey }) => !replaced.has(publicKey))
    .map(agent => ({ ...agent, name: names.get(agent.publicKey) ?? agent.name }))
}
