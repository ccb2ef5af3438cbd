// @ts-check
/** Orders and divides Vitest's files by their recorded durations. */
import { BaseSequencer } from 'vitest/node'
import { balancedShards, secondsIn } from './durations.mjs'
import { portableRelative } from '../build/portablePath.mjs'
import { root } from '../build/runCommand.mjs'

/** @typedef {import('vitest/node').TestSpecification} File */

/** @param {File} file */
const pathOf = ({ moduleId }) => portableRelative(root, moduleId)

const currentTier = () => (process.env.QUORUMBLE_TESTS === 'quick' ? 'quick' : 'all')

export class ByDuration extends BaseSequencer {
  /** @override @param {File[]} files */
  async shard(files) {
    const { index = 1, count = 1 } = this.ctx.config.shard ?? {}
    const shards = balancedShards(files.map(pathOf), count, secondsIn(currentTier()))
    const chosen = new Set(shards[index - 1])
    return files.filter(file => chosen.has(pathOf(file)))
  }

  /**
   * A slow file that starts last leaves a core idle, so the slowest go first. A project's files stay
   * together, because they share a process.
   * @override
   * @param {File[]} files
   */
  async sort(files) {
    const sorted = await super.sort(files)
    const projects = [...new Set(sorted.map(({ project }) => project))]
    const secondsOf = secondsIn(currentTier())
    return sorted
      .map(file => ({ file, rank: projects.indexOf(file.project), seconds: secondsOf(pathOf(file)) }))
      .sort((a, b) => a.rank - b.rank || b.seconds - a.seconds)
      .map(({ file }) => file)
  }
}
