/**
 * Keeps the number of an authority's vote records in the user's state folder, which a restore of the data folder
 * leaves alone. A server works without it.
 */
import { mkdir, readdir, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { describeWriteFailure } from '#platform/server/atomicFile'
import { readStamped, writeStamped } from '#platform/server/stampedFile'
import { StartError } from '../../startError.ts'
import { refuseUnreadable } from '../permissions.ts'
import type { OutsideCount } from './restoreEvidence.ts'

/** The most chains whose counts are kept, which is twice as many as a server has rooms. Those that ran longest ago go first. */
export const MAX_OUTSIDE_COUNTS = 10_000

export class OutsideCounts {
  readonly #folder: string

  constructor(stateDirectory: string) {
    this.#folder = join(stateDirectory, 'watermarks')
  }

  /**
   * @param name the name of the key's watermark file
   * @throws StartError if there is a count that cannot be read
   */
  async read(name: string): Promise<OutsideCount | null> {
    const file = await readStamped(join(this.#folder, name)).catch(refuseUnreadable)
    const { votes, isExact, branch } = file?.fields ?? {}
    if (file === null || typeof votes !== 'number') return null
    // A restore of the whole home folder brings back an old count.
    return { votes, isExact: file.isOriginal && isExact === true, branch: typeof branch === 'number' ? branch : 0 }
  }

  /** @throws StartError if the count cannot be written */
  async write(name: string, count: OutsideCount): Promise<void> {
    const path = join(this.#folder, name)
    try {
      await mkdir(this.#folder, { recursive: true, mode: 0o700 })
      await writeStamped(path, { ...count })
    } catch (error) {
      throw new StartError(describeWriteFailure(path, error, "Give the server's user access to its folder."), {
        cause: error
      })
    }
  }

  async prune(): Promise<void> {
    try {
      const paths = (await readdir(this.#folder)).map(name => join(this.#folder, name))
      if (paths.length <= MAX_OUTSIDE_COUNTS) return
      const files = await Promise.all(paths.map(async path => ({ path, at: (await stat(path)).mtimeMs })))
      for (const { path } of files.sort((a, b) => b.at - a.at).slice(MAX_OUTSIDE_COUNTS)) await rm(path)
    } catch {
      // The folder is missing, or another server is pruning it.
    }
  }
}
