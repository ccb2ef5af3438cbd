/** Reports a node's log, as `--log` asks. */
import type { LogBuffer, LogLine } from '#node/views/logBuffer'
import { LOG_LEVELS } from '../serverOptions.ts'
import type { LogLevel } from '../serverOptions.ts'
import type { Reporter } from '../reporter.ts'

/** The length of the longest scope, `consensus`, so that the texts line up. */
const SCOPE_WIDTH = 9

export const isPrinted = (line: LogLine, level: LogLevel): boolean =>
  LOG_LEVELS.indexOf(line.level) <= LOG_LEVELS.indexOf(level)

/**
 * Prints the lines that the log holds, and then each new one.
 * @param node names the node, if the process runs several
 */
export function printLog(log: LogBuffer, report: Reporter, level: LogLevel = 'off', node?: string): void {
  if (level === 'off') return
  const source = node === undefined ? '' : `${node} `
  log.follow(line => {
    if (!isPrinted(line, level)) return
    const severity = line.level.toUpperCase().padEnd('error'.length)
    report.warn(
      `${new Date(line.at).toISOString()} ${source}${severity} ${line.scope.padEnd(SCOPE_WIDTH)} ${line.text}`
    )
  })
}
