/**
 * Keeps the databases of simulated students whose nodes have stopped, for as long as the room may
 * need their votes. If a crash or a lost goodbye leaves the room without a quorum, only these keys
 * can resume it safely.
 */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Hex } from '#shared/hex'
import { removeWithRetry } from '#platform/server/lockedFiles'

/**
 * A database is deleted once the room has finalised this many blocks without its student. This is
 * twice the number of blocks for which validator sets are decided in advance (R9).
 */
export const RETAINED_BLOCKS = 12

export class DepartedStudents {
  readonly folder: string
  /** The room's height when each student stopped. */
  readonly #heights = new Map<Hex, number>()

  /** Finds the students that an earlier run of the server left in `folder`. */
  constructor(folder: string, height: number) {
    this.folder = folder
    for (const publicKey of storedKeys(folder)) this.add(publicKey, height)
  }

  get keys(): Hex[] {
    return [...this.#heights.keys()]
  }

  add(publicKey: Hex, height: number): void {
    this.#heights.set(publicKey, height)
  }

  /** Records that the student's node runs again. */
  take(publicKey: Hex): void {
    this.#heights.delete(publicKey)
  }

  /**
   * Deletes the databases that the room no longer needs. The next start retries any failure.
   * @param isKept whether a database stays, because its node will run again
   */
  async prune(finalHeight: number, isKept: (publicKey: Hex) => boolean): Promise<void> {
    const expired = this.keys.filter(key => finalHeight >= this.#heights.get(key)! + RETAINED_BLOCKS)
    if (expired.length === 0) return
    for (const publicKey of expired) this.take(publicKey)
    await Promise.allSettled(expired.filter(key => !isKept(key)).map(key => removeWithRetry(join(this.folder, key))))
  }
}

function storedKeys(folder: string): Hex[] {
  try {
    return readdirSync(folder).filter(name => /^[0-9a-f]{64}$/.test(name))
  } catch {
    // Most rooms have never had a simulated student.
    return []
  }
}
