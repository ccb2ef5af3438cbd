/**
 * Prints lines that contain text from users, peers, scripts or files. Such text must not start a
 * line of its own, send commands to the terminal or reorder the line.
 */
/* oxlint-disable no-console -- This file is the commands’ output. */
import { isNoSpace } from './diskSpace.ts'
import { detectPartialOutput } from './redirectedOutput.ts'

export const OUTPUT_DISK_FULL =
  'The output is incomplete, because the disk that holds its file is full. Free some space, and run the command again.'

/** Line breaks and tabs become a space, direction controls are dropped, other controls are escaped. */
export const asOneLine = (text: string): string =>
  text
    .replaceAll(/[\t\n\v\f\r\u0085\p{Zl}\p{Zp}]+/gu, ' ')
    .replaceAll(/\p{Bidi_Control}/gu, '')
    .replaceAll(/\p{Cc}/gu, control => `\\x${control.codePointAt(0)!.toString(16).padStart(2, '0')}`)

/** Prints exactly one line to standard output. */
export const printLine = (text: string): void => console.log(asOneLine(text))

/** Prints exactly one line to standard error. */
export const printError = (text: string): void => console.error(asOneLine(text))

/** Prints what a room reports. */
export const consoleReporter = {
  info: printLine,
  warn: printError,
  fault: (error: unknown, context?: string): void =>
    context === undefined ? console.error(error) : console.error('%s', context, error),
  get isAttended(): boolean {
    return process.stderr.isTTY
  }
}

/** Prints a text such as a stack trace to standard error. Later lines are indented, so none can pass for a new report. */
export function printReport(text: string): void {
  const [first = '', ...rest] = text.split('\n')
  console.error([asOneLine(first), ...rest.map(line => `    ${asOneLine(line.trim())}`)].join('\n'))
}

/**
 * Lets a command finish quietly after the reader of its output, such as `head`, has ended. Any other
 * failure to write is fatal, unless the command has a listener of its own for it.
 */
export function surviveClosedPipe(): void {
  detectPartialOutput()
  for (const stream of [process.stdout, process.stderr]) stream.off('error', onOutputError).on('error', onOutputError)
}

function onOutputError(this: NodeJS.WriteStream, error: NodeJS.ErrnoException): void {
  if (error.code === 'EPIPE' || error.code === 'EOF' || this.listenerCount('error') > 1) return
  if (!isNoSpace(error)) throw error
  printError(OUTPUT_DISK_FULL)
  // For `check`, `sim` and `verify`, code 1 would be a verdict.
  process.exit(2)
}
