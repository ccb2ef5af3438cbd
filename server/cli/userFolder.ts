/**
 * Locates the per-user data folder of the installed command, which does not depend on the working
 * directory.
 */
import { homedir } from 'node:os'
import { posix, win32 } from 'node:path'

type Environment = Readonly<Record<string, string | undefined>>

/** @returns an absolute path that follows the conventions of the operating system */
export function userFolder(
  env: Environment = process.env,
  platform: NodeJS.Platform = process.platform,
  home: string = homedir()
): string {
  if (platform === 'win32') return win32.join(env.LOCALAPPDATA || win32.join(home, 'AppData', 'Local'), 'Quorumble')
  if (platform === 'darwin') return posix.join(home, 'Library', 'Application Support', 'Quorumble')
  // The XDG specification requires a relative path to be ignored.
  const data = env.XDG_DATA_HOME?.startsWith('/') ? env.XDG_DATA_HOME : posix.join(home, '.local', 'share')
  return posix.join(data, 'quorumble')
}
