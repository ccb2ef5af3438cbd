// @ts-check
/**
 * Detects that the npm process that started this one has been terminated. npm forwards SIGTERM to
 * the shell that runs the command, but the shell exits without passing it on. The server should
 * still stop when `npm start` or `npx` is terminated, so it watches for a change of its parent
 * process id.
 */

/** How often to check the parent process id. */
const POLL_INTERVAL_MS = 500

/**
 * @param {() => void} callback called once when npm has exited, and never if npm did not start this
 *   process
 */
export function onNpmExit(callback) {
  if (process.env.npm_lifecycle_event === undefined) return
  const parent = process.ppid
  const timer = setInterval(() => {
    if (process.ppid === parent) return
    clearInterval(timer)
    callback()
  }, POLL_INTERVAL_MS)
  timer.unref()
}
