/**
 * Locates the per-user folders of the installed command, which do not depend on the working
 * directory.
 */
import { posix, win32 } from 'node:path'
import { homeDirectory } from '#platform/server/homePath'
import { StartError } from '../../startError.ts'

type Environment = Readonly<Record<string, string | undefined>>

/**
 * @returns an absolute path that follows the conventions of the operating system, or null if the
 *   user has no home directory, as under systemd's `DynamicUser`
 */
export function userFolder(
  env: Environment = process.env,
  platform: NodeJS.Platform = process.platform,
  home: string = homeDirectory()
): string | null {
  const path = platform === 'win32' ? win32 : posix
  const inHome = (...parts: string[]): string | null => (path.isAbsolute(home) ? path.join(home, ...parts) : null)
  if (platform === 'win32')
    return env.LOCALAPPDATA ? path.join(env.LOCALAPPDATA, 'Quorumble') : inHome('AppData', 'Local', 'Quorumble')
  if (platform === 'darwin') return inHome('Library', 'Application Support', 'Quorumble')
  // The XDG specification requires a relative path to be ignored.
  if (env.XDG_DATA_HOME?.startsWith('/')) return path.join(env.XDG_DATA_HOME, 'quorumble')
  return inHome('.local', 'share', 'quorumble')
}

/**
 * Returns the folder for what must outlive a restore of the data folder, and is therefore never inside the default one.
 * It is undefined if the environment names no home.
 */
export function stateFolder(env: Environment, platform: NodeJS.Platform = process.platform): string | undefined {
  const path = platform === 'win32' ? win32 : posix
  const under = (base = '', ...parts: string[]) => (path.isAbsolute(base) ? path.join(base, ...parts) : undefined)
  return (
    under(env.XDG_STATE_HOME, 'quorumble') ??
    (platform === 'win32'
      ? under(env.LOCALAPPDATA, 'Quorumble State')
      : under(env.HOME, '.local', 'state', 'quorumble'))
  )
}

/** @throws StartError if there is no default folder */
export function requireUserFolder(folder: string | null): string {
  if (folder !== null) return folder
  throw new StartError(
    'This user has no home directory, so there is no default data folder. Name one with --data or QUORUMBLE_DATA.'
  )
}
