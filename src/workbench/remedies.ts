/** Adds a remedy to the interpreter's messages that do not explain themselves. */
import { tokenizer } from 'acorn'
import { WORKBENCH_LIMITS } from '#shared/workbench/workbench'
import { INVISIBLE } from '#shared/workbench/workbenchText'
import { MARKDOWN, syntaxErrorOffset, type LoadError } from './module.ts'

/** What to use instead of the globals of browsers and Node, by their names. */
const MISSING_GLOBALS: Record<string, string> = {
  'setTimeout setInterval setImmediate queueMicrotask requestAnimationFrame': 'Use node.setTimer(name, ms).',
  'clearTimeout clearInterval clearImmediate': 'Use node.clearTimer(name).',
  'Date performance Temporal': 'Use node.now, the virtual time in milliseconds.',
  'require module exports __dirname __filename':
    'A protocol is one file that uses "export", and imports nothing. Use "export function" and "export const" instead of CommonJS.',
  crypto: 'Use node.random() for random numbers, node.sign(data) for signatures, and JSON.stringify(data) as a hash.',
  'TextEncoder TextDecoder Buffer Blob btoa atob':
    'Use JSON.stringify(data) to turn data into a string, or in the place of a hash.',
  'fetch WebSocket XMLHttpRequest BroadcastChannel MessageChannel postMessage': 'Use node.send(to, message).',
  'localStorage sessionStorage indexedDB fs': 'Use node.disk, which survives a restart.',
  'window self global': 'Use node.state for variables.',
  process: 'Use constants for settings, and console.log for output.',
  'alert print document util': 'Use console.log for output.',
  'Intl URL URLSearchParams': 'Use plain strings.',
  'EventTarget EventEmitter AbortController WeakRef Worker': 'Use plain objects and function calls.',
  assert: 'Use console.assert, or throw an Error to fail the run.',
  node: 'Only the handlers receive it, so pass it on to your other functions.'
}

const REMEDIES: [RegExp, string][] = [
  ...Object.entries(MISSING_GLOBALS).map(([names, remedy]): [RegExp, string] => [
    new RegExp(`^'?(${names.replaceAll(' ', '|')})'? is not defined`),
    remedy
  ]),
  [/stack overflow/, 'Look for a function that calls itself without end.'],
  [
    /not extensible|read-only/,
    'Constants, globals and built-ins cannot be changed. Keep data in node.state or in a variable declared with "let", and write a function instead of adding a method.'
  ]
]

export function withRemedy(name: string, message: string): string {
  const remedy = REMEDIES.find(([pattern]) => pattern.test(message))?.[1]
  const sentence = `${name}: ${message}${/[.!?]$/.test(message) ? '' : '.'}`
  return remedy === undefined ? sentence : `${sentence} ${remedy}`
}

/** Lines that give away a file without any `export` as something other than JavaScript. */
const OTHER_LANGUAGES = {
  Python: /^ *def \w+\(.*:$/m,
  Go: /^func [\w(]/m,
  Java: /^(public (final )?class |import java\.)/m,
  Rust: /^ *(pub )?fn \w+/m,
  HTML: /^<(!doctype|html)/im,
  'rich text': /^\{\\rtf/
}

/** What TypeScript looks like in the line where the parser stops, with ‸ at that place. */
const TYPESCRIPT = [
  /‸[?)]?: *(number|string|boolean|any|void|unknown|never|Record|[A-Z][a-z]\w*)\b(?![.(])/,
  /\b((let|const|var) \w+|function\b[^{]*)‸\??:/,
  /^ *(export )?(‸interface|‸enum|const ‸enum|‸?type ‸?\w+.*=|import type|‸?(declare|abstract) )/,
  /(^ *|[(,] *)‸?(private|protected|public|readonly) ‸?\w/,
  /‸(as|satisfies|implements) |[\w)\]]‸!(?!=)|\b(function|class) \w+‸<|\w<[\w ,|<>[\]‸]+>\(‸?\)/
]

function describeInvisible(text: string, offset: number): string {
  const lines = text.slice(0, offset).split(/\r\n?|\n/)
  const code = text.codePointAt(offset)!.toString(16).toUpperCase().padStart(4, '0')
  return `Line ${lines.length} has the invisible character U+${code} in column ${lines.at(-1)!.length + 1}. Delete it, or type the line again.`
}

/** Returns a space and a sentence about the first invisible character in a name or a string, or else ''. */
export function invisibleIn(text: string): string {
  if (text.length > WORKBENCH_LIMITS.sourceLength || !INVISIBLE.test(text)) return ''
  try {
    for (const { start, end } of tokenizer(text, { ecmaVersion: 'latest', sourceType: 'module' })) {
      const index = text.slice(start, end).search(INVISIBLE)
      if (index >= 0) return ` ${describeInvisible(text, start + index)}`
    }
  } catch {
    // The syntax error has its own remedy.
  }
  return ''
}

export function withSyntaxRemedy(error: LoadError, text: string): LoadError {
  const remedy = syntaxRemedyOf(error, text)
  return remedy === null ? error : { ...error, message: `${error.message} ${remedy}` }
}

function syntaxRemedyOf({ message }: LoadError, text: string): string | null {
  const language = Object.entries(OTHER_LANGUAGES).find(([, pattern]) => pattern.test(text))?.[0]
  if (language !== undefined && !/^export /m.test(text))
    return `This looks like ${language}, but a protocol must be plain JavaScript.`
  const offset = syntaxErrorOffset(text)
  if (text.slice(offset, offset + 2).search(INVISIBLE) === 0) return describeInvisible(text, offset)
  // Short ends keep the patterns fast on a file that is one long line.
  const before = text.slice(Math.max(0, offset - 200), offset).replace(/^[^]*\n/, '')
  const line = `${before}‸${text.slice(offset, offset + 200).split('\n')[0]}`.replaceAll('\t', ' ')
  if (TYPESCRIPT.some(pattern => pattern.test(line)))
    return 'This looks like TypeScript, but a protocol must be plain JavaScript. Remove the types, or compile the file with "tsc --target es2022".'
  if (/^```/m.test(text)) return MARKDOWN
  // Word processors, chat programs and phone keyboards replace straight quotes, which is hard to see.
  const quote = /[‘’‚“”„]/.exec(line)?.[0]
  if (quote === undefined || !/unexpected character/i.test(message)) return invisibleIn(text).trim() || null
  return `Replace typographic quotes such as ${quote} with straight ones (').`
}
