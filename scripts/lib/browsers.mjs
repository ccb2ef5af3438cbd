// @ts-check
/** Finds and installs the programs that the cross-browser suite needs besides Chromium. */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/** Each program's command names, best first, and the Debian package that provides it. */
const PROGRAMS = {
  firefox: { commands: ['firefox-esr', 'firefox'], debian: 'firefox-esr' },
  webkit: { commands: ['WebKitWebDriver'], debian: 'webkit2gtk-driver' },
  xvfb: { commands: ['Xvfb'], debian: 'xvfb' },
  import: { commands: ['import'], debian: 'imagemagick' },
  montage: { commands: ['montage'], debian: 'imagemagick' }
}

/** @typedef {keyof typeof PROGRAMS} Program */

/** @param {string[]} commands @returns {string | undefined} the path of the first one on the PATH */
function which(commands) {
  const folders = (process.env.PATH ?? '').split(delimiter)
  return commands.flatMap(command => folders.map(folder => join(folder, command))).find(path => existsSync(path))
}

/** @param {Program} program @returns {string} its path @throws Error if it is not installed */
export function browserProgram(program) {
  const { commands, debian } = PROGRAMS[program]
  const path = which(commands)
  if (!path) throw new Error(`${commands[0]} is not on the PATH. Install it (Debian: apt-get install ${debian}).`)
  return path
}

/** @returns {string[]} the Debian packages of the programs that are missing */
function missingPackages() {
  const missing = Object.values(PROGRAMS).filter(({ commands }) => !which(commands))
  return [...new Set(missing.map(({ debian }) => debian))]
}

/** @param {string[]} args @returns {boolean} whether it succeeded; it never asks for a password */
function aptGet(args) {
  const [file = '', ...rest] = [...(process.getuid?.() === 0 ? [] : ['sudo', '-n']), 'apt-get', ...args]
  console.log(`  $ ${file} ${rest.join(' ')}`)
  return spawnSync(file, rest, { stdio: ['ignore', 'inherit', 'inherit'], env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' } }).status === 0
}

/** Installs missing programs on Debian. @throws Error that lists what is still missing */
export function ensureBrowsers() {
  const wanted = missingPackages()
  if (wanted.length === 0) return
  // Only Debian itself: Ubuntu has no firefox-esr package.
  if (existsSync('/etc/os-release') && /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'))) {
    console.log(`Installing the Debian packages ${wanted.join(', ')}.`)
    if (aptGet(['update'])) aptGet(['install', '-y', '--no-install-recommends', ...wanted])
  }
  const missing = missingPackages().join(' ')
  if (missing)
    throw new Error(
      `The cross-browser suite needs Linux with Firefox, WebKitGTK's WebDriver, Xvfb and ImageMagick, and some are missing. On Debian, run: sudo apt-get install ${missing}`
    )
}
