import { asOneLine } from '#platform/server/output'

/** Shows a line of progress on a terminal, in place of the last one. An empty text removes it. */
export function showStatus(text: string): void {
  const { isTTY, columns } = process.stderr
  // A line that wraps cannot be replaced.
  if (isTTY) process.stderr.write(`\r${asOneLine(text).slice(0, (columns || Infinity) - 1)}\u001b[K`)
}
