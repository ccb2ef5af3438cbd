/** What the jobs of the benchmark have in common. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** The milliseconds that each operation took, by its description. */
export type Times = Record<string, number>

/** Operations that share their input. A job throws if a result is wrong. */
export interface Job {
  /** The usual size of the input, and what it counts. Without it, the input has only one size. */
  readonly usual?: readonly [size: number, unit: string]
  measure(size: number): Promise<Times>
}

export async function timed<T>(work: () => Promise<T>): Promise<[ms: number, result: T]> {
  const start = performance.now()
  const result = await work()
  return [performance.now() - start, result]
}

export const listOf = <T>(length: number, itemAt: (index: number) => T): T[] =>
  Array.from({ length }, (_, index) => itemAt(index))

export async function withFolder<T>(work: (folder: string) => Promise<T>): Promise<T> {
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-tenfold-'))
  try {
    return await work(folder)
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 5 })
  }
}
