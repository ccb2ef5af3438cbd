// @ts-check
/**
 * Checks the Node version and installs dependencies if needed. This module can be loaded before any
 * packages are installed.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../..', import.meta.url))

/** Matches `engines` in package.json. */
const MIN_NODE = { major: 26, minor: 1 }

/**
 * @typedef {{version?: string, resolved?: string, optional?: boolean, devOptional?: boolean, peer?: boolean, link?: boolean}}
 *   LockedPackage
 * @typedef {Record<string, LockedPackage>} LockedPackages
 */

/**
 * @param {string} version in the format of `process.versions.node`
 * @returns {string | null} an error message, or null if the version is supported
 */
export function nodeVersionError(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number)
  if (major > MIN_NODE.major || (major === MIN_NODE.major && minor >= MIN_NODE.minor)) return null
  return `Quorumble needs Node ${MIN_NODE.major}.${MIN_NODE.minor} or newer, but this is Node ${version}. Install the current version from nodejs.org and run the command again.`
}

/**
 * Compares the installed packages with the lock file. File times are not used, because a checkout
 * or a copy resets them.
 * @param {LockedPackages | null} wanted `packages` of package-lock.json, or null if that file is
 *   missing
 * @param {LockedPackages | null} installed `packages` of npm's lock file inside node_modules, or
 *   null if that file is missing
 * @returns {boolean} true if nothing needs to be installed
 */
export function isInstalled(wanted, installed) {
  if (installed === null) return false
  return Object.entries(wanted ?? {}).every(([path, entry]) => {
    if (path === '') return true
    const present = installed[path]
    // The lock file also lists packages for other platforms, which are not installed.
    if (!present) return Boolean(entry.optional || entry.devOptional || entry.peer)
    return present.version === entry.version && present.resolved === entry.resolved
  })
}

/** @param {string} file @returns {LockedPackages | null} */
function readPackages(file) {
  try {
    /** @type {unknown} */
    const lock = JSON.parse(readFileSync(file, 'utf8'))
    return /** @type {{packages?: LockedPackages}} */ (lock).packages ?? null
  } catch {
    return null
  }
}

/**
 * @param {string} message
 * @returns {never}
 */
function exitWithError(message) {
  console.error(message)
  process.exit(1)
}

/**
 * Installs the packages in package-lock.json unless the same versions are already present. Exits
 * with an error message if the installation fails or Node is too old.
 */
export async function ensureInstalled() {
  const versionError = nodeVersionError(process.versions.node)
  if (versionError) exitWithError(versionError)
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

/**
 * Returns the command for the npm that started this script, or else for the npm on the PATH.
 * @returns {string[]}
 */
function npmCommand() {
  const running = process.env.npm_execpath
  return running?.endsWith('.js') && /npm-cli\.js$/.test(running) ? [process.execPath, running] : ['npm']
}
