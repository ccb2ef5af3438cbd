// @ts-check
/** Lets Vitest's projects and later runs share the modules that it has compiled. */
import { join } from 'node:path'
import { prepareCache } from './checkCache.mjs'
import { projectFiles } from './projectFiles.mjs'
import { root } from '../build/runCommand.mjs'

const FOLDER = join(root, '.cache', 'modules')

/** Empties the cache if it may be out of date. @returns {string[]} the options with which Vitest uses it */
export function moduleCacheOptions() {
  // Vitest keeps each compiled module by its content, with its imports already resolved.
  prepareCache(FOLDER, root, { resolved: projectFiles(root) })
  return ['--fsModuleCache', `--fsModuleCachePath=${join(FOLDER, 'vitest')}`]
}
