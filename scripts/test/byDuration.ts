/** Orders and divides Vitest's files by their recorded durations. */
import { BaseSequencer } from 'vitest/node'
import { balancedShards, secondsIn } from './durations.ts'
import { portableRelative } from '../build/portablePath.ts'
import { root } from '../build/runCommand.ts'
import type { TestSpecification } from 'vitest/node'

export type File = TestSpecification

const pathOf = ({ moduleId }: File) => portableRelative(root, moduleId)

const currentTier = () => (process.env.QUORUMBLE_TESTS === 'quick' ? 'quick' : 'all')

export class ByDuration extends BaseSequencer {
  /** @override */
  override async shard(files: File[]) {
    const { index = 1, count = 1 } = this.ctx.config.shard ?? {}
    const shards = balancedShards(files.map(pathOf), count, secondsIn(currentTier()))
    const chosen = new Set(shards[index - 1])
    return files.filter(file => chosen.has(pathOf(file)))
  }

  /**
   * A slow file that starts last leaves a core idle, so the slowest go first. A project's files stay
   * together, because they share a process.
   * @override
   */
  override async sort(files: File[]) {
    const sorted = await super.sort(files)
    const projects = [...new Set(sorted.map(({ project }) => project))]
    const secondsOf = secondsIn(currentTier())
    return sorted
      .map(file => ({ file, rank: projects.indexOf(file.project), seconds: secondsOf(pathOf(file)) }))
      .sort((a, b) => a.rank - b.rank || b.seconds - a.seconds)
      .map(({ file }) => file)
  }
}
