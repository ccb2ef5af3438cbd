/** Lets Vitest's projects and later runs share the modules that it has compiled. */
import { join } from 'node:path'
import { prepareCache } from './checkCache.ts'
import { projectFiles } from './projectFiles.ts'
import { root } from '../build/runCommand.ts'

const FOLDER = join(root, '.cache', 'modules')

/**
 * Empties the cache if it may be out of date.
 * @returns the options with which Vitest uses it
 */
export function moduleCacheOptions(): string[] {
  // Vitest keeps each compiled module by its content, with its imports already resolved.
  prepareCache(FOLDER, root, { resolved: projectFiles(root) })
  return ['--fsModuleCache', `--fsModuleCachePath=${join(FOLDER, 'vitest')}`]
}
