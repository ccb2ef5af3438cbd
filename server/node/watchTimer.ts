import type { Reporter } from '../reporter.ts'

/**
 * Calls `watch` at an interval. An exception in a timer would end the process, and with it every other room, so it is
 * reported instead, once for each run of failures.
 */
export function startWatching(watch: () => void, intervalMs: number, report: Pick<Reporter, 'fault'>): NodeJS.Timeout {
  let hasFailed = false
  return setInterval(() => {
    try {
      watch()
      hasFailed = false
    } catch (error) {
      if (!hasFailed) report.fault(error, 'Watching the room failed with an internal error:')
      hasFailed = true
    }
  }, intervalMs)
}
