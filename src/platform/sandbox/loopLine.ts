/**
 * Corrects the line that QuickJS reports when it interrupts a loop. If it stops at the jump back to
 * the loop's start, it names the last call or operator before the loop, which can be many lines
 * earlier. For `while (true) {}`, it always does. The correction reads the text without parsing it,
 * so where it is unsure, it keeps the reported line.
 */
const COMMENT_OR_STRING = /\/\/.*|\/\*[^]*?(?:\*\/|$)|(["'])(?:\\.|(?!\1)[^\\\n])*\1?|`[^`]*`?/g
const LOOP = /(?<![.\w$])(?:(?:for|while)\s*\(|do\s*(?:\{|$))/
/** A call or the start of a function. QuickJS would have named such a line instead of an earlier one. */
const CALL_OR_FUNCTION = /[\w$](?<!\b(?:if|switch|catch))\s*\(|=>/

/** @param reported the line in the stack trace, counted from 1 */
export function loopLineOf(source: string, reported: number | null): number | null {
  if (reported === null) return null
  const lines = source.replace(COMMENT_OR_STRING, text => text.replace(/[^\n]/g, ' ')).split('\n')
  const start = reported - 1
  if (LOOP.test(lines[start] ?? '')) return reported
  const next = lines.findIndex((line, i) => i > start && (LOOP.test(line) || CALL_OR_FUNCTION.test(line)))
  if (next < 0 || !LOOP.test(lines[next]!)) return reported
  return indentOfLoopAround(lines, start) < indentOf(lines[next]!) ? next + 1 : reported
}

/** Returns -1 for an empty line. */
const indentOf = (line: string): number => line.search(/\S/)

/** Returns the indentation of the innermost loop around a line, or -1 if no loop surrounds it. */
function indentOfLoopAround(lines: readonly string[], index: number): number {
  let indent = indentOf(lines[index] ?? '')
  for (const line of lines.slice(0, index).reverse()) {
    const own = indentOf(line)
    if (own < 0 || own >= indent) continue
    if (LOOP.test(line)) return own
    indent = own
  }
  return -1
}
