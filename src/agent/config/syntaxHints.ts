/**
 * Explains TOML syntax errors to users who do not know TOML. It recognises common mistakes, such as
 * curly quotes from a word processor, and suggests a fix.
 */

/**
 * Each pattern is tested against the offending line, after its well-formed strings and its comment
 * have been removed. The first match wins.
 */
const HINTS: readonly (readonly [pattern: RegExp, sentence: string])[] = [
  [/^\s*(?:```|>)/, 'This line starts with formatting from a chat or an email. Delete those characters.'],
  [/[“”„‟«»‘’‚‛]/, 'This line has curly quotes, probably from a word processor. Use straight quotes: "like this".'],
  [
    /[\u00a0\u2000-\u200b\u202f\u3000]/,
    'This line has a special space character, probably from a web page or a word processor. Delete it and type a normal space.'
  ],
  [/^\s*[\w.-]+\s*:/, 'Separate a key from its value with “=”, not “:”.'],
  [/^\s*\{[^=]*$/, 'This looks like JSON. Write a setting as key = value, with “=” and without quotes around the key.'],
  [/=\s*(?:true|false)\b/i, 'Write true and false in lower case.'],
  [/=\s*(?:yes|no|on|off)\b/i, 'Write true or false here.'],
  [/=\s*[-+]?[\d.,]+\s*%/, 'Write a ratio as a number from 0 to 1: 0.7 instead of 70%.'],
  [/=\s*[-+]?\d[\d.]*[,' ]\d/, 'Use a point for decimals and no thousands separator: 2.5 or 1000.'],
  [/=\s*[-+]?(?:\.\d|\d+\.\s*(?:#|$))/, 'A decimal point needs digits on both sides. Write 0.5 or 5, for example.'],
  [/=\s*[-+]?0\d/, 'A number cannot begin with a zero. Remove the leading zero.'],
  [/=\s*(?:#|$)/, 'The value is missing. Add one after “=”.'],
  [/=\s*["'][^"']*$/, 'This string is not closed. Add the closing quote on the same line.'],
  [/=\s*[\p{L}_]/u, 'Put text in quotes: "like this".'],
  [/[\d\]}]\s+(?:\w+\s*=|[\d{])/, 'A comma is missing between two items on this line.'],
  [/^\s*\[[^\]]*$/, 'The bracket is not closed. Add “]”.']
]
const STRING = /"(?:[^"\\]|\\.)*"|'[^']*'/g

/**
 * Returns a user-facing explanation of a TOML syntax error.
 * @param line the line at which the parser stopped
 * @param parserMessage the parser's message, as one sentence without a full stop
 */
export function explainSyntaxError(line: string, parserMessage: string): string {
  if (parserMessage.includes('redefine')) return 'This key or table is defined twice. Remove one of the definitions.'
  const stripped = line.replace(STRING, '0').replace(/#.*/, '')
  const hint = HINTS.find(([pattern]) => pattern.test(stripped))?.[1]
  if (hint !== undefined) return hint
  if (parserMessage.includes('expected comma'))
    return 'A comma or a closing bracket is missing, on this line or at the end of the one above.'
  return `This is not valid TOML: ${parserMessage === '' ? 'it cannot be parsed' : parserMessage}.`
}
