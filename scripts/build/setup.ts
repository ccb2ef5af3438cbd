/** Installs the dependencies if needed. This module can be loaded before any packages are installed. */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const root = join(import.meta.dirname, '../..')

interface LockedPackage {
  version?: string
  resolved?: string
  optional?: boolean
  devOptional?: boolean
  peer?: boolean
}

type LockedPackages = Record<string, LockedPackage>

/**
 * Compares the installed packages with the lock file. File times are not used, because a checkout
 * or a copy resets them.
 * @param wanted `packages` of package-lock.json, or null if that file is missing
 * @param installed the same of npm's lock file inside node_modules
 * @returns true if nothing needs to be installed
 */
export function isInstalled(wanted: LockedPackages | null, installed: LockedPackages | null): boolean {
  if (installed === null) return false
  return Object.entries(wanted ?? {}).every(([path, entry]) => {
    if (path === '') return true
    const present = installed[path]
    // The lock file also lists packages for other platforms, which are not installed.
    if (!present) return Boolean(entry.optional || entry.devOptional || entry.peer)
    return present.version === entry.version && present.resolved === entry.resolved
  })
}

function readPackages(file: string): LockedPackages | null {
  try {
    const lock = JSON.parse(readFileSync(file, 'utf8')) as { packages?: LockedPackages }
    return lock.packages ?? null
  } catch {
    return null
  }
}

function exitWithError(message: string): never {
  console.error(message)
  process.exit(1)
}

/**
 * Installs the packages in package-lock.json unless the same versions are already present. Exits
 * with an error message if the installation fails.
 */
export function ensureInstalled(): void {
  const lock = join(root, 'package-lock.json')
  if (isInstalled(readPackages(lock), readPackages(join(root, 'node_modules', '.package-lock.json')))) return
  const command = existsSync(lock) ? 'ci' : 'install'
  console.log(`Installing the packages (npm ${command}) …`)
  const [file = '', ...prefix] = npmCommand()
  // The tests and the build need the dev dependencies regardless of NODE_ENV. No package needs its
  // install scripts.
  const result = spawnSync(
    file,
    [...prefix, command, '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'],
    {
      cwd: root,
      stdio: 'inherit',
      shell: prefix.length === 0 && process.platform === 'win32'
    }
  )
  if (result.error)
    exitWithError(
      `Could not run npm (${result.error.message}). Install npm 11 or newer, which comes with Node, and run the command again.`
    )
  if (result.status !== 0)
    exitWithError(
      `npm ${command} failed (see above). Usually the package registry is unreachable or the disk is full. Fix the cause and run the command again.`
    )
}

/** Returns the command for the npm that started this script, or else for the npm on the PATH. */
function npmCommand(): string[] {
  const running = process.env.npm_execpath
  return running?.endsWith('npm-cli.js') ? [process.execPath, running] : ['npm']
}
