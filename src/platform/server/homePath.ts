/**
 * Expands `~` in paths. Shells leave it alone in `--data=~/x`, in quotes and on Windows, and no
 * shell sees a settings file or a service's environment.
 */
import { homedir } from 'node:os'
import { join } from 'node:path'

/** Returns an empty string if HOME is unset and the user has no entry in the password database. */
export function homeDirectory(): string {
  try {
    return homedir()
  } catch {
    return ''
  }
}

/** Replaces a leading `~`, `~/` or `~\`. Names such as `~backup` are ordinary file names. */
export function expandHome(path: string, home = homeDirectory()): string {
  if (home === '' || !/^~(?:$|[\\/])/.test(path)) return path
  return join(home, ...path.slice(2).split(path[1] === '\\' ? /[\\/]/ : '/'))
}
