/** Finds programs on the PATH, and installs Debian packages as root or with the user's consent. */
import { spawnSync } from 'node:child_process'
import { closeSync, existsSync, openSync, readFileSync, readSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { isatty } from 'node:tty'

/**
 * The packages whose systemd service would start listening on every interface, with the name of
 * that service. The tests run these programs themselves. Without systemd, Debian leaves it off.
 */
const UNWANTED_SERVICES: Record<string, string> = { coturn: 'coturn', 'nginx-light': 'nginx' }

/** The longest total wait for apt's locks. A new machine holds them for minutes while it updates itself. */
const MAX_LOCK_WAIT_SECONDS = 300
/** The pause between two attempts to get a lock. */
const LOCK_POLL_SECONDS = 5
let waitedSeconds = 0
/** A whole line is read at once, so that no part of an answer is left for the next question. */
const MAX_ANSWER_BYTES = 4096

/** @returns the path of the first one on the PATH */
export function which(commands: string[]): string | undefined {
  const folders = (process.env.PATH ?? '').split(delimiter)
  const suffix = process.platform === 'win32' ? '.exe' : ''
  return commands
    .flatMap(command => folders.map(folder => join(folder, command + suffix)))
    .find(path => existsSync(path))
}

/** @returns why the command failed */
export function failureOf([file = '', ...args]: string[]): string | null {
  const { status, stderr, error } = spawnSync(file, args, { encoding: 'utf8' })
  return status === 0 ? null : (error?.message ?? stderr.trim())
}

/** Asks at the terminal. Without one, as in a script, the answer is no. */
function isConfirmed(question: string) {
  if (!isatty(0) || !isatty(1)) return false
  process.stdout.write(`${question} [y/N] `)
  // Node may have made its own standard input non-blocking.
  const terminal = openSync('/dev/tty', 'r')
  try {
    const answer = Buffer.alloc(MAX_ANSWER_BYTES)
    return /^y(es)?$/i.test(answer.toString('utf8', 0, readSync(terminal, answer)).trim())
  } finally {
    closeSync(terminal)
  }
}

/**
 * Returns the command prefix that gains root for an installation.
 * @param what what is to be installed
 * @returns an empty list for root, `sudo` if the user agrees, and otherwise null
 */
export function rootPrefix(what: string): string[] | null {
  if (process.platform === 'win32') return null
  if (process.getuid?.() === 0) return []
  return which(['sudo']) && isConfirmed(`The tests need ${what}. Install with sudo?`) ? ['sudo'] : null
}

/**
 * Runs the command again while apt reports a busy lock. `DPkg::Lock::Timeout` would not cover the
 * lock of `apt-get update`, and Playwright's installer calls apt-get itself.
 * @returns whether it succeeded
 */
export function runInstaller([file = '', ...args]: string[]): boolean {
  console.log(`  $ ${file} ${args.join(' ')}`)
  // apt translates its messages, and has one exit code for all errors.
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive', LC_ALL: 'C' }
  for (let isFirst = true; ; isFirst = false) {
    const { status, stderr } = spawnSync(file, args, { stdio: ['ignore', 'inherit', 'pipe'], encoding: 'utf8', env })
    const busy = status === 0 ? undefined : /Could not get lock .*/.exec(stderr)?.[0]
    if (busy === undefined || waitedSeconds >= MAX_LOCK_WAIT_SECONDS) {
      if (stderr) process.stderr.write(stderr)
      if (busy)
        console.error(`apt is still busy after ${waitedSeconds} s. Let the other program finish, and try again.`)
      return status === 0
    }
    if (isFirst) console.log(`  Waiting up to ${MAX_LOCK_WAIT_SECONDS - waitedSeconds} s for apt: ${busy}`)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, LOCK_POLL_SECONDS * 1000)
    waitedSeconds += LOCK_POLL_SECONDS
  }
}

/**
 * Only names the command if it gets no root, and does nothing on other systems. That includes Ubuntu, which has no firefox-esr
 * package and whose chromium package is a stub for a snap.
 */
export function installOnDebian(packages: string[]) {
  if (!existsSync('/etc/os-release') || !/^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'))) return
  const what = `the Debian packages ${packages.join(', ')}`
  const prefix = rootPrefix(what)
  if (prefix === null) return console.log(`To install ${what}, run: sudo apt-get install ${packages.join(' ')}`)
  console.log(`Installing ${what} as root.`)
  const asRoot = (...command: string[]) => runInstaller([...prefix, ...command])
  if (!asRoot('apt-get', 'update')) return
  const services = which(['systemctl']) ? packages.flatMap(name => UNWANTED_SERVICES[name] ?? []) : []
  // A masked service cannot start during the installation, and a disabled one does not start at boot.
  if (services.length > 0 && !asRoot('systemctl', 'mask', ...services)) return
  asRoot('apt-get', 'install', '-y', '--no-install-recommends', ...packages)
  if (services.length > 0 && asRoot('systemctl', 'unmask', ...services)) asRoot('systemctl', 'disable', ...services)
}

/** Installs coturn if it is missing. Where that is impossible, the test that needs it skips. */
export function installCoturn() {
  if (which(['turnserver']) === undefined) installOnDebian(['coturn'])
}
