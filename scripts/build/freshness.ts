/** Checks whether a build output is older than its sources. */
import { readdirSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { root } from './runCommand.ts'

/** Tests, Markdown and hidden files do not affect a build. */
const IGNORED_FILES = /(^\.|\.(test|spec)\.ts$|\.md$)/

/**
 * Relative paths start at the repository root.
 * @param target the file that the build writes
 * @param sources files and folders; missing paths are ignored
 * @returns true if the target is missing or older than a source
 */
export function isStale(target: string, sources: readonly string[]): boolean {
  const built = statSync(resolve(root, target), { throwIfNoEntry: false })?.mtimeMs
  return built === undefined || sources.some(source => latestChangeMs(resolve(root, source)) > built)
}

/** @returns the latest modification time of the file, or of the folder and its contents */
function latestChangeMs(path: string): number {
  const found = statSync(path, { throwIfNoEntry: false })
  if (!found) return 0
  if (!found.isDirectory()) return found.mtimeMs
  const names = readdirSync(path).filter(name => !IGNORED_FILES.test(name))
  // The folder's own modification time is the only sign that a file was deleted. It also changes
  // when an editor or a test adds a file, which only causes an extra rebuild.
  return names.reduce((latest, name) => Math.max(latest, latestChangeMs(join(path, name))), found.mtimeMs)
}
