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
const DECLARATION = /^\s*(?:function\b|const [\w$]+ = .*=>)/

/** @param reported the line in the stack trace, counted from 1 */
export function loopLineOf(source: string, reported: number | null): number | null {
  if (reported === null) return null
  const lines = source.replace(COMMENT_OR_STRING, text => text.replace(/[^\n]/g, ' ')).split('\n')
  const start = reported - 1
  if (LOOP.test(lines[start] ?? '')) return reported
  const next = nextLoopAfter(lines, start)
  return next !== null && indentOfLoopAround(lines, start) < indentOf(lines[next]!) ? next + 1 : reported
}

/** Returns -1 for an empty line. A single space is what a protocol's removed `export` leaves. */
const indentOf = (line: string): number => line.replace(/^ (?=\S)/, '').search(/\S/)

/** Returns the index of the loop that can follow a line without a call in between, or null. */
function nextLoopAfter(lines: readonly string[], start: number): number | null {
  /** The indentation of a function that is only declared here. Its body does not run. */
  let declaredAt = Infinity
  for (let i = start + 1; i < lines.length; i++) {
    const line = lines[i]!
    const indent = indentOf(lines[i]!)
    if (indent < 0 || indent > declaredAt) continue
    declaredAt = DECLARATION.test(line) && indent >= indentOf(lines[start]!) ? indent : Infinity
    if (declaredAt === indent) continue
    if (LOOP.test(line)) return i
    if (CALL_OR_FUNCTION.test(line)) return null
  }
  return null
}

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
