// @ts-check
/** Which specifications begin first: a long one that begins last leaves a processor idle. */
import { basename } from 'node:path'
import { BaseSequencer } from 'vitest/node'

/** Short files that take long. Of all others the longer file takes longer, which is what Vitest goes by. */
const LONGEST = ['mainJob.spec.ts', 'room.spec.ts', 'installed.spec.ts', 'leaving.spec.ts']

export class LongestFirst extends BaseSequencer {
  /** @override @param {import('vitest/node').TestSpecification[]} files */
  async sort(files) {
    const place = (/** @type {import('vitest/node').TestSpecification} */ { moduleId }) =>
      (LONGEST.indexOf(basename(moduleId)) + LONGEST.length + 1) % (LONGEST.length + 1)
    return (await super.sort(files)).sort((a, b) => place(a) - place(b))
  }
}
