/**
 * Finds or installs Chromium for `npm test` and the end-to-end tests. This module can be loaded
 * before any packages are installed.
 */
import { spawnSync } from 'node:child_process'
import { accessSync, constants, existsSync, mkdtempSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { installOnDebian, rootPrefix, runInstaller, which } from './systemPackages.ts'

/** The command names that distributions use for Chromium, in order of preference. */
const SYSTEM_NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'microsoft-edge']

/** The variables that name the folders in which Windows installs programs. */
const WINDOWS_PROGRAM_FOLDERS = ['ProgramFiles', 'ProgramFiles(x86)', 'LOCALAPPDATA']

/** @param path relative to a folder of programs */
const windowsPaths = (path: string) =>
  WINDOWS_PROGRAM_FOLDERS.flatMap(variable => {
    const folder = process.env[variable]
    return folder === undefined ? [] : join(folder, path)
  })

/**
 * Where Chrome and Edge install themselves on macOS and Windows, which is outside the PATH. Edge is
 * built on Chromium and comes with Windows, so it saves a download there.
 */
const applicationPaths = () => [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  ...windowsPaths('Google/Chrome/Application/chrome.exe'),
  '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
  ...windowsPaths('Microsoft/Edge/Application/msedge.exe')
]

const isExecutable = (path: string) => {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

/**
 * Finds the Chromium to use: CHROMIUM_PATH if it is set, then the system's, then Playwright's.
 * @returns the path of the executable, or null if there is none
 * @throws Error if CHROMIUM_PATH is not executable, because a fallback would test a different
 *    browser from the one requested
 */
export async function findChromium(): Promise<string | null> {
  const configured = process.env.CHROMIUM_PATH
  if (configured) {
    if (!isExecutable(configured))
      throw new Error(`CHROMIUM_PATH is "${configured}", which is not an executable. Correct the variable or unset it.`)
    return configured
  }
  const installed = which(SYSTEM_NAMES) ?? applicationPaths().find(isExecutable)
  if (installed) return installed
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
 * @returns false only for a sandbox error, so that other faults surface at the real
 * launch
 */
export function hasUsableSandbox(executable: string): boolean {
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

/** Installs the required system libraries too, as root or with the user's consent. Playwright calls `sudo` for them. */
function installFromPlaywright() {
  const cli = join(dirname(createRequire(import.meta.url).resolve('playwright-core/package.json')), 'cli.js')
  const withLibraries = process.platform === 'linux' && rootPrefix('Chromium’s system libraries') !== null
  runInstaller([process.execPath, cli, 'install', ...(withLibraries ? ['--with-deps'] : []), 'chromium'])
}

/**
 * Finds Chromium or installs it, and logs each step.
 * @returns the path of the executable
 * @throws Error with installation instructions if it cannot be installed
 */
export async function ensureChromium(): Promise<string> {
  const found = await findChromium()
  if (found) {
    console.log(`Chromium: ${found}`)
    return found
  }
  installOnDebian(['chromium'])
  if (!(await findChromium())) {
    console.log('No Chromium found: downloading it with Playwright.')
    installFromPlaywright()
  }
  const path = await findChromium()
  if (!path)
    throw new Error(
      'Chromium was not found and could not be installed. Install it (Debian: apt-get install chromium) or set CHROMIUM_PATH.'
    )
  return path
}
