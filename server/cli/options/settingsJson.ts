/**
 * Parses a flat JSON object as people write it by hand: with comments, a trailing comma, and
 * Windows paths whose backslashes are not doubled. Errors name the line.
 */
import { StartError } from '../../startError.ts'

const COMMENT = /(?:\/\/|#).*|\/\*[^]*?\*\//
/** The second form ends in a backslash, as in "D:\plots\". */
const STRING = /"(?:[^"\\\n]|\\.)*"|"[^"\n]*"/
const TOKEN = new RegExp(`(${COMMENT.source})|${STRING.source}|[^\\s{}[\\],:"/#]+|\\S`, 'g')
const LITERAL = /^(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)$/
/** JSON's \t, \n and the like are left out: in a setting they come from a path such as D:\temp. */
const ESCAPED_STRING = /^"(?:[^\\\p{Cc}]|\\["\\/]|\\u[0-9a-fA-F]{4})*"$/u

const isString = (token: string): boolean => token.length > 1 && token.startsWith('"')
const stringOf = (token: string): string =>
  ESCAPED_STRING.test(token) ? (JSON.parse(token) as string) : token.slice(1, -1)

/** @throws StartError that names the first mistake */
export function parseSettingsJson(text: string, file: string): Map<string, unknown> {
  const tokens = [...text.matchAll(TOKEN)].filter(([, comment]) => comment === undefined)
  let at = 0
  const peek = (): string => tokens[at]?.[0] ?? ''
  const take = (token: string): boolean => peek() === token && ++at > 0
  const fail = (expected: string): never => {
    const line = text.slice(0, tokens[at]?.index).split('\n').length
    throw new StartError(`${file} is not valid JSON: ${describeMistake(peek(), expected, line)}.`)
  }
  if (tokens.length === 0) throw new StartError(`${file} is empty. Run "quorumble mine --help" for the settings.`)
  if (!take('{'))
    throw new StartError(
      `${file} must contain one JSON object with the miner's settings, but it does not start with {.`
    )
  const settings = new Map<string, unknown>()
  while (!take('}')) {
    const name = isString(peek()) ? stringOf(peek()) : fail('a name')
    at++
    if (!take(':')) fail('a colon')
    const value = peek()
    settings.set(name, isString(value) ? stringOf(value) : LITERAL.test(value) ? JSON.parse(value) : fail('a value'))
    at++
    if (!take(',') && peek() !== '}') fail('a comma')
  }
  if (at < tokens.length) fail('the end of the file')
  return settings
}

function describeMistake(token: string, expected: string, line: number): string {
  if (token === '') return 'it ends before the closing }'
  if (/[“”„«»]/.test(token) && !isString(token))
    return `line ${line} contains curly quotes, which word processors insert. Use straight quotes: "like this"`
  if (token === '"') return `a quote on line ${line} is not closed`
  if (expected === 'a comma' && isString(token)) return `a comma is missing before ${token} on line ${line}`
  if (expected === 'a value' && (token === '[' || token === '{'))
    return `line ${line} has a list or an object, but each setting takes a single value`
  if ((expected === 'a name' || expected === 'a value') && /^[\w'.~/]/.test(token))
    return `${token} on line ${line} needs double quotes`
  return `expected ${expected} on line ${line}, but found ${token}`
}
