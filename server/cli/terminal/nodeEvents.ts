import type { LogBuffer } from '#node/views/logBuffer'
import { printLine } from '#platform/server/output'
import { isPrinted } from '../../node/nodeLog.ts'
import type { LogLevel } from '../../serverOptions.ts'

/** Prints entries of a node's event feed to standard output, except those that `printLog` has printed. */
export function printEvents(events: readonly { text: string }[], log: LogBuffer, level: LogLevel = 'off'): void {
  for (const { text } of events)
    if (!log.lines().some(line => line.text === text && isPrinted(line, level))) printLine(text)
}
