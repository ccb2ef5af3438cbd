/**
 * Detects that the npm process that started this one has been terminated. npm forwards SIGTERM to
 * the shell that runs the command, but the shell exits without passing it on. A command should
 * still stop when `npm start` or `npx` is terminated, so it watches for a change of its parent
 * process id. A command that was put in the background is meant to outlive its parent.
 *
 * `npm start` loads this file before any package is installed, so it may import only Node's modules.
 */
import { spawnSync } from 'node:child_process'
import { fstatSync, readFileSync, statSync } from 'node:fs'
import { devNull } from 'node:os'

/** How often to check the parent process id. */
const POLL_INTERVAL_MS = 500
/** The shell's `&` operator, as opposed to `&&` and the redirection `2>&1`. */
const BACKGROUND_OPERATOR = /(?<![&<>|])&(?!&)/
/** The command line of a shell that runs a file, as opposed to the text after `-c`. */
const SHELL_WITH_FILE = /^(?:\S*\/)?(?:ba|da|k|z|a)?sh(?: -[^\sc]+)* [^-\s]/

const QUOTED_TEXT = /'[^']*'|"[^"]*"|\\./g

// The parent is examined at once, because it may end while the command installs, builds or loads.
const firstParent = process.ppid
const isWatched =
  process.env.npm_lifecycle_event !== undefined && process.platform !== 'win32' && !isBackgroundJob() && !isDetached()

export const PARENT_EXIT_MESSAGE =
  'Quorumble is stopping, because npm or the program that started it has ended. To keep it running, start it in the background: end its command with "&", or spawn it detached with its output in a file.'

export const hasParentExited = (): boolean => process.ppid !== firstParent

/**
 * Calls `callback` once when the parent has exited. It is never called if this process does not run
 * under npm or was put in the background, nor on Windows, where a process keeps its parent's id.
 */
export function onParentExit(callback: () => void): void {
  if (!isWatched) return
  const timer = setInterval(() => {
    if (!hasParentExited()) return
    clearInterval(timer)
    callback()
  }, POLL_INTERVAL_MS)
  timer.unref()
}

/**
 * A shell gives a background job no input. That alone proves nothing, because a test harness may
 * give npm none either, so the parent must also be a shell that can have such a job.
 */
function isBackgroundJob(): boolean {
  const input = fstatSync(0)
  if (!input.isCharacterDevice() || input.rdev !== statSync(devNull).rdev) return false
  const parent = commandLineOf(firstParent) || (process.env.npm_lifecycle_script ?? '')
  return BACKGROUND_OPERATOR.test(parent.replaceAll(QUOTED_TEXT, '')) || SHELL_WITH_FILE.test(parent)
}

/** Whether this process leads its own group, and no parent reads its output. */
function isDetached(): boolean {
  const output = fstatSync(1)
  if (output.isFIFO() || output.isSocket()) return false
  try {
    return process.kill(-process.pid, 0)
  } catch {
    return false
  }
}

/** @returns an empty string if the process has ended or the system does not tell */
function commandLineOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ')
  } catch {
    const { status, stdout } = spawnSync('ps', ['-ww', '-o', 'args=', '-p', String(pid)], { encoding: 'utf8' })
    return status === 0 ? stdout : ''
  }
}
