/** Prints a node's log to standard error. */
import type { LogBuffer, LogLine } from '#node/views/logBuffer'
import { printError, printLine } from '#platform/server/output'
import { LOG_LEVELS } from '../serverOptions.ts'
import type { LogLevel } from '../serverOptions.ts'

/** The length of the longest scope, `consensus`, so that the texts line up. */
const SCOPE_WIDTH = 9

const isPrinted = (line: LogLine, level: LogLevel): boolean =>
  LOG_LEVELS.indexOf(line.level) <= LOG_LEVELS.indexOf(level)

/**
 * Prints the lines that the log holds, and then each new one.
 * @param node names the node, if the process runs several
 */
export function printLog(log: LogBuffer, level: LogLevel = 'off', node?: string): void {
  if (level === 'off') return
  const source = node === undefined ? '' : `${node} `
  log.follow(line => {
    if (!isPrinted(line, level)) return
    const severity = line.level.toUpperCase().padEnd('error'.length)
    printError(`${new Date(line.at).toISOString()} ${source}${severity} ${line.scope.padEnd(SCOPE_WIDTH)} ${line.text}`)
  })
}

/** Prints entries of a node's event feed to standard output, except those that `printLog` has printed. */
export function printEvents(events: readonly { text: string }[], log: LogBuffer, level: LogLevel = 'off'): void {
  for (const { text } of events)
    if (!log.lines().some(line => line.text === text && isPrinted(line, level))) printLine(text)
}
