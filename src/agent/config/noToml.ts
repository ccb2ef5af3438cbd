/**
 * Explains TOML syntax errors to users who do not know TOML. It recognises common mistakes, such as
 * curly quotes from a word processor, and suggests a fix.
 */

/**
 * Each pattern is tested against the offending line, after its well-formed strings and its comment
 * have been removed. The first match wins.
 */
const CAUSES: readonly (readonly [pattern: RegExp, sentence: string])[] = [
  [/^\s*(?:```|>)/, 'This line begins with the marks of a chat or a mail. Delete them.'],
  [/[“”„‟«»‘’‚‛]/, 'These quotes are curly; a text program makes them so. Type straight ones: "like this".'],
  [/[\u00a0\u2000-\u200b\u202f\u3000]/, 'There is a space here that only web pages and text programs know. Delete it and type it anew.'],
  [/^\s*[\w.-]+\s*:/, 'Between a key and its value stands “=”, not “:”.'],
  [/^\s*\{/, 'This is JSON. A line of this file looks like this: max_transactions = 100.'],
  [/=\s*(?:true|false)\b/i, 'Write true and false in small letters.'],
  [/=\s*(?:yes|no|on|off)\b/i, 'Write true or false here.'],
  [/=\s*[-+]?[\d.,]+\s*%/, 'A share is a number from 0 to 1: 0.7 instead of 70%.'],
  [/=\s*[-+]?\d[\d.]*[,' ]\d/, 'Only a point may stand in a number, before its decimals: 2.5, and 1000 for a thousand.'],
  [/=\s*[-+]?(?:\.\d|\d+\.\s*(?:#|$))/, 'Digits stand on both sides of a point: 0.5, or 5.'],
  [/=\s*[-+]?0\d/, 'A number does not begin with a zero.'],
  [/=\s*(?:#|$)/, 'The value is missing.'],
  [/=\s*["'][^"']*$/, 'The quotes of this text are not closed on its line.'],
  [/=\s*[\p{L}_]/u, 'A text stands in quotes: "like this".'],
  [/^\s*\[[^\]]*$/, 'The bracket is not closed.']
]
const STRING = /"(?:[^"\\]|\\.)*"|'[^']*'/g

/**
 * Returns a user-facing explanation of a TOML syntax error.
 * @param line the line at which the parser stopped
 * @param parserMessage the parser's message, as one sentence without a full stop
 */
export function whyNoToml(line: string, said: string): string {
  if (said.includes('redefine')) return 'This stands in the file twice. Keep one of the two.'
  const bare = line.replace(STRING, '0').replace(/#.*/, '')
  return CAUSES.find(([pattern]) => pattern.test(bare))?.[1] ?? `This is no TOML: ${said === '' ? 'it cannot be read' : said}.`
}
