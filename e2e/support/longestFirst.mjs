// @ts-check
/** Starts the slowest spec files first, because a slow file that starts last leaves a core idle. */
import { basename } from 'node:path'
import { BaseSequencer } from 'vitest/node'

/**
 * Small files that are slow to run. Vitest orders the others by file size, which predicts their
 * duration well.
 */
const LONGEST = ['mainJob.spec.ts', 'room.spec.ts', 'installed.spec.ts', 'leaving.spec.ts']

export class LongestFirst extends BaseSequencer {
  /** @override @param {import('vitest/node').TestSpecification[]} files */
  async sort(files) {
    const rank = (/** @type {import('vitest/node').TestSpecification} */ { moduleId }) =>
      (LONGEST.indexOf(basename(moduleId)) + LONGEST.length + 1) % (LONGEST.length + 1)
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b))
  }
}
