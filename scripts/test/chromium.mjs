// @ts-check
/**
 * Finds or installs Chromium for `npm test` and the end-to-end tests. This module can be loaded
 * before any packages are installed.
 */
import { spawnSync } from 'node:child_process'
import { accessSync, constants, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'

/** The command names that distributions use for Chromium, in order of preference. */
const SYSTEM_NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable']

/** @param {string} path */
const isExecutable = path => {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/** @param {string} name a command @returns {string | null} its path */
const findOnPath = name =>
  (process.env.PATH ?? '')
    .split(delimiter)
    .map(folder => join(folder, name))
    .find(isExecutable) ?? null

/**
 * Finds the Chromium to use: CHROMIUM_PATH if it is set, then the system's, then Playwright's.
 * @returns {Promise<string | null>} the path of the executable, or null if there is none
 * @throws Error if CHROMIUM_PATH is not executable, because a fallback would test a different
 *   browser from the one requested
 */
export async function findChromium() {
  const configured = process.env.CHROMIUM_PATH
  if (configured) {
    if (!isExecutable(configured))
      throw new Error(`CHROMIUM_PATH is "${configured}", which is not an executable. Correct the variable or unset it.`)
    return configured
  }
  for (const name of SYSTEM_NAMES) {
    const path = findOnPath(name)
    if (path) return path
  }
  const { chromium } = await import('playwright-core')
  const playwrightPath = chromium.executablePath()
  return playwrightPath && existsSync(playwrightPath) ? playwrightPath : null
}

/**
 * Chromium aborts immediately if its sandbox is unusable, so this timeout only ends a probe that
 * hangs.
 */
const PROBE_TIMEOUT_MS = 30_000

/**
 * Starts Chromium on an empty page to check whether its sandbox works. The sandbox fails for root,
 * in most containers, and on Ubuntu 24.04, which restricts user namespaces.
 * @param {string} executable
 * @returns {boolean} false only for a sandbox error, so that other faults surface at the real
 *   launch
 */
export function hasUsableSandbox(executable) {
  const profile = mkdtempSync(join(tmpdir(), 'quorumble-probe-'))
  const args = [
    '--headless',
    '--disable-gpu',
    '--no-first-run',
    '--disable-background-networking',
    `--user-data-dir=${profile}`,
    '--dump-dom',
    'about:blank'
  ]
  const { status, stderr } = spawnSync(executable, args, {
    encoding: 'utf8',
    timeout: PROBE_TIMEOUT_MS,
    killSignal: 'SIGKILL'
  })
  rmSync(profile, { recursive: true, force: true, maxRetries: 5 })
  return (
    status === 0 || !/No usable sandbox|SUID sandbox|without --no-sandbox|Failed to move to new namespace/.test(stderr)
  )
}

/** @param {string} command @param {string[]} args @returns {boolean} whether it succeeded */
function run(command, args) {
  console.log(`  $ ${command} ${args.join(' ')}`)
  return (
    spawnSync(command, args, {
      stdio: ['ignore', 'inherit', 'inherit'],
      env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
    }).status === 0
  )
}

/**
 * Returns the command prefix that gains root without a password prompt.
 * @returns {string[] | null} an empty list for root, `sudo -n` if that is allowed, and otherwise
 *   null
 */
function rootPrefix() {
  if (process.getuid?.() === 0) return []
  return findOnPath('sudo') && spawnSync('sudo', ['-n', 'true'], { stdio: 'ignore' }).status === 0
    ? ['sudo', '-n']
    : null
}

/** Matches only Debian itself, because Ubuntu's chromium package is just a stub for a snap. */
const isDebian = () =>
  existsSync('/etc/os-release') &&
  /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8')) &&
  findOnPath('apt-get') !== null

/** @param {string[]} prefix */
function installFromDebian(prefix) {
  const apt = (/** @type {string[]} */ ...args) => {
    const [command = 'apt-get', ...rest] = [...prefix, 'apt-get', ...args]
    return run(command, rest)
  }
  return apt('update') && apt('install', '-y', '--no-install-recommends', 'chromium')
}

/**
 * @param {boolean} withLibraries whether to install the required system libraries too, which needs
 *   root
 */
function installFromPlaywright(withLibraries) {
  const cli = join(dirname(createRequire(import.meta.url).resolve('playwright-core/package.json')), 'cli.js')
  return run(process.execPath, [cli, 'install', ...(withLibraries ? ['--with-deps'] : []), 'chromium'])
}

/**
 * Finds Chromium or installs it, and logs each step.
 * @returns {Promise<string>} the path of the executable
 * @throws Error with installation instructions if it cannot be installed
 */
export async function ensureChromium() {
  const found = await findChromium()
  if (found) {
    console.log(`Chromium: ${found}`)
    return found
  }
  const prefix = rootPrefix()
  if (prefix && isDebian()) {
    console.log('No Chromium found: installing the Debian package.')
    installFromDebian(prefix)
  }
  if (!(await findChromium())) {
    console.log('No Chromium found: downloading it with Playwright.')
    installFromPlaywright(prefix !== null)
  }
  const path = await findChromium()
  if (!path)
    throw new Error(
      'Chromium was not found and could not be installed. Install it (Debian: apt-get install chromium) or set CHROMIUM_PATH.'
    )
  return path
}
