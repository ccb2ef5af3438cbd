/**
 * Locates and edits keys in TOML text. The parser does not report positions, but error messages
 * need line numbers, and the form must change one value without disturbing the user's formatting.
 */

interface Line {
  /** `table.key` for a key-value pair, `table` for a header, and null for any other line. */
  path: string | null
  header: boolean
  /** The index of the value's first character within the line. */
  valueOffset: number
}

const HEADER = /^\s*\[\s*([A-Za-z0-9_.-]+)\s*\]\s*(?:#.*)?$/
const PAIR = /^(\s*([A-Za-z0-9_.-]+)\s*=\s*)/

/** Accepts both LF and CRLF line endings. */
const splitLines = (text: string): string[] => text.split(/\r?\n/)

/**
 * Classifies each line of the text. It recognises only simple TOML, with one pair per line and bare
 * keys. A key that is written any other way is not found.
 */
function scan(text: string): Line[] {
  let table = ''
  return splitLines(text).map(line => {
    const header = HEADER.exec(line)
    if (header !== null) {
      table = header[1]!
      return { path: table, header: true, valueOffset: 0 }
    }
    const pair = PAIR.exec(line)
    if (pair === null) return { path: null, header: false, valueOffset: 0 }
    return { path: table === '' ? pair[2]! : `${table}.${pair[2]!}`, header: false, valueOffset: pair[1]!.length }
  })
}

/**
 * Returns the 1-based line number of the key, or else of its enclosing table, or null if neither is
 * found.
 */
export function findKeyLine(text: string, path: string): number | null {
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
function trailingComment(valueText: string): string {
  return /^(?:"(?:[^"\\]|\\.)*"|'[^']*'|[^#"'])*?(\s*#.*)$/.exec(valueText)?.[1] ?? ''
}

/**
 * Returns false if the value is a multi-line string or an array that continues on the next line.
 */
function endsOnLine(valueText: string): boolean {
  const value = valueText.slice(0, valueText.length - trailingComment(valueText).length).trim()
  if (value.startsWith('"""') || value.startsWith("'''")) return false
  return !value.startsWith('[') || value.endsWith(']')
}

/**
 * Sets `key = value` in the text. Replaces the key's existing line, or else appends the pair to its
 * table, or else appends a new table.
 * @param value the value in TOML syntax, or null to remove the line
 * @returns the new text, or null if the file's layout cannot be edited safely
 */
export function setTomlValue(text: string, table: string, key: string, value: string | null): string | null {
  const rows = splitLines(text)
  const lineEnding = text.includes('\r\n') ? '\r\n' : '\n'
  const lines = scan(text)
  const path = table === '' ? key : `${table}.${key}`
  const keyIndex = lines.findIndex(line => line.path === path && !line.header)
  if (keyIndex >= 0) {
    const valueText = rows[keyIndex]!.slice(lines[keyIndex]!.valueOffset)
    if (!endsOnLine(valueText)) return null
    if (value === null) rows.splice(keyIndex, 1)
    else rows[keyIndex] = rows[keyIndex]!.slice(0, lines[keyIndex]!.valueOffset) + value + trailingComment(valueText)
    return rows.join(lineEnding)
  }
  if (lines.some(line => line.path === path)) return null
  if (value === null) return text
  const pair = `${key} = ${value}`
  const headerIndex = table === '' ? -1 : lines.findIndex(line => line.header && line.path === table)
  if (table !== '' && headerIndex < 0) return [text.trimEnd(), '', `[${table}]`, pair, ''].join(lineEnding)
  const next = lines.findIndex((line, i) => i > headerIndex && line.header)
  let insertAt = next < 0 ? rows.length : next
  // Insert after the table's last pair, before any blank lines and comments that belong to the next
  // table.
  while (insertAt > headerIndex + 1 && (lines[insertAt - 1]?.path ?? null) === null) insertAt--
  rows.splice(insertAt, 0, pair)
  return rows.join(lineEnding)
}
