/**
 * Locates and edits keys in TOML text. The parser does not report positions, but error messages
 * need line numbers, and the form must change one value without disturbing the user's formatting.
 */

interface Line {
  /** `table.key` for a key-value pair, `table` for a header, and null for any other line. */
  path: string | null
  header: boolean
  /** The index of the value's first character within the line. */
  valueAt: number
}

const HEADER = /^\s*\[\s*([A-Za-z0-9_.-]+)\s*\]\s*(?:#.*)?$/
const PAIR = /^(\s*([A-Za-z0-9_.-]+)\s*=\s*)/

/** Accepts both LF and CRLF line endings. */
const rowsOf = (text: string): string[] => text.split(/\r?\n/)

/**
 * Recognises only simple TOML, with one pair per line and bare keys. Keys written any other way are
 * not found, which makes the result less helpful but never wrong.
 */
function scan(text: string): Line[] {
  let table = ''
  return rowsOf(text).map(line => {
    const header = HEADER.exec(line)
    if (header !== null) {
      table = header[1]!
      return { path: table, header: true, valueAt: 0 }
    }
    const pair = PAIR.exec(line)
    if (pair === null) return { path: null, header: false, valueAt: 0 }
    return { path: table === '' ? pair[2]! : `${table}.${pair[2]!}`, header: false, valueAt: pair[1]!.length }
  })
}

/**
 * Returns the 1-based line number of the key, or else of its enclosing table, or null if neither is
 * found.
 */
export function lineOf(text: string, path: string): number | null {
  const lines = scan(text)
  for (let at = path; at !== ''; at = at.slice(0, Math.max(0, at.lastIndexOf('.')))) {
    const found = lines.findIndex(line => line.path === at)
    if (found >= 0) return found + 1
  }
  return null
}

/**
 * Returns the comment after a value, including the preceding whitespace. A `#` inside a string does
 * not start a comment.
 */
function commentAfter(rest: string): string {
  return /^(?:"(?:[^"\\]|\\.)*"|'[^']*'|[^#"'])*?(\s*#.*)$/.exec(rest)?.[1] ?? ''
}

/**
 * Returns false if the value is a multi-line string or an array that continues on the next line.
 */
function endsOnLine(rest: string): boolean {
  const value = rest.slice(0, rest.length - commentAfter(rest).length).trim()
  if (value.startsWith('"""') || value.startsWith("'''")) return false
  return !value.startsWith('[') || value.endsWith(']')
}

/**
 * Sets `key = value` in the text. Replaces the key's existing line, or else appends the pair to its
 * table, or else appends a new table.
 * @param value the value in TOML syntax, or null to remove the line
 * @returns the new text, or null if the file's layout cannot be edited safely
 */
export function withValue(text: string, table: string, key: string, value: string | null): string | null {
  const rows = rowsOf(text)
  const end = text.includes('\r\n') ? '\r\n' : '\n'
  const lines = scan(text)
  const path = table === '' ? key : `${table}.${key}`
  const own = lines.findIndex(line => line.path === path && !line.header)
  if (own >= 0) {
    const rest = rows[own]!.slice(lines[own]!.valueAt)
    if (!endsOnLine(rest)) return null
    if (value === null) rows.splice(own, 1)
    else rows[own] = rows[own]!.slice(0, lines[own]!.valueAt) + value + commentAfter(rest)
    return rows.join(end)
  }
  if (lines.some(line => line.path === path)) return null
  if (value === null) return text
  const pair = `${key} = ${value}`
  const head = table === '' ? -1 : lines.findIndex(line => line.header && line.path === table)
  if (table !== '' && head < 0) return [text.trimEnd(), '', `[${table}]`, pair, ''].join(end)
  const next = lines.findIndex((line, i) => i > head && line.header)
  let place = next < 0 ? rows.length : next
  // Insert after the table's last pair, before any blank lines and comments that belong to the next
  // table.
  while (place > head + 1 && (lines[place - 1]?.path ?? null) === null) place--
  rows.splice(place, 0, pair)
  return rows.join(end)
}
