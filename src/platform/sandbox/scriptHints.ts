/** Explains the errors of scripts that were written for Node or a browser rather than for the sandbox. */

const NO_MODULES =
  'A script is one file that imports nothing. Declare “function decide” at its top level, with or without a plain “export”.'
const NO_WAITING = 'A script cannot wait: it must return its result at once, without await, promises or timers.'
const NO_HOST = 'A script has no access to the page, the network or files.'
const NO_CLOCK = 'A script has no clock, so that it gives the same result when it is replayed.'

const HINT_BY_GLOBAL = new Map([
  [
    'require',
    'A script is one file that imports nothing. Bundle your files into one ES module, without Node’s modules.'
  ],
  ...['setTimeout', 'setInterval', 'queueMicrotask'].map(name => [name, NO_WAITING] as const),
  ...['window', 'document', 'localStorage', 'fetch', 'process'].map(name => [name, NO_HOST] as const),
  ...['Date', 'performance'].map(name => [name, NO_CLOCK] as const)
])

/** @param sourceLine the line of the script at which the error was thrown */
export function hintFor(name: string, message: string, sourceLine: string): string | null {
  if (name === 'ReferenceError')
    return HINT_BY_GLOBAL.get(/^'?(\w+)'? is not defined$/.exec(message)?.[1] ?? '') ?? null
  if (name !== 'SyntaxError') return null
  if (/^\s*(?:import|export)\b/.test(sourceLine)) return NO_MODULES
  return /\bawait\b/.test(sourceLine) ? NO_WAITING : null
}
