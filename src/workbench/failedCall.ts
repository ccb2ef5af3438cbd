/** Names the function in QuickJS's message "not a function", which has only the place of the call. */
import { parseExpressionAt } from 'acorn'
import editDistance from 'leven'
import { moduleFunctionOf, type Script } from './module.ts'

/** The methods of `node`. See guest.ts. */
const NODE_METHODS = ['send', 'broadcast', 'setTimer', 'clearTimer', 'nextValue', 'decide', 'random', 'sign', 'verify']
const BUILT_INS = [Array.prototype, Map.prototype, Set.prototype, String.prototype, Array, Object, Math, JSON]

/** A name that needs more edits than this, or than half of its letters, is no longer a likely typing mistake. */
const MAX_EDITS = 2
/** A longer name is cut. It also keeps the pattern fast on a file that is one long line. */
const MAX_CALLEE_LENGTH = 80
/** Matches the end of `node.state.votes.add` or of `handlers[message.type]`. */
const CALLEE = /[\p{ID_Start}_$][\p{ID_Continue}$]*(\??\.[\p{ID_Continue}$]+|\[[^[\]()]*\])*$/u

/** QuickJS gives the place of a call's bracket, but for `return f()` that of the keyword. */
function calleeEndOf(text: string, offset: number): number {
  if (!text.startsWith('return', offset)) return offset
  try {
    const returned = parseExpressionAt(text, offset + 'return'.length, { ecmaVersion: 'latest' })
    return returned.type === 'CallExpression' ? returned.callee.end : offset
  } catch {
    // The expression may need its surroundings, as `super.f()` does.
    return offset
  }
}

/** @returns what the innermost frame has tried to call */
function calleeOf(stack: string, scripts: readonly Script[]): string | undefined {
  // If that frame is a built-in's, the call has worked, and an argument was no function.
  const [, file, line, column] = /^.*?(\w+\.js):(\d+):(\d+)/.exec(stack) ?? []
  const script = scripts.find(each => each.file === file)
  if (script === undefined) return undefined
  const lines = moduleFunctionOf(script).split('\n')
  const text = lines.slice(Number(line) - 1).join('\n')
  // QuickJS counts the columns in code points.
  const before = Array.from(text).slice(0, Number(column) - 1)
  const end = calleeEndOf(text, before.join('').length)
  return CALLEE.exec(text.slice(0, end).slice(-MAX_CALLEE_LENGTH).trimEnd())?.[0]
}

function closestName(given: string, names: readonly string[]): string | undefined {
  const distance = (name: string): number => editDistance(name.toLowerCase(), given.toLowerCase())
  const close = names.filter(name => distance(name) <= Math.min(MAX_EDITS, given.length / 2))
  return close.sort((a, b) => distance(a) - distance(b))[0]
}

function remedyFor(callee: string): string {
  const [, owner, name] = /^(.*?)\??\.(\w+)$/.exec(callee) ?? []
  if (name === undefined) return ''
  const builtInNames = owner === 'node' ? [] : BUILT_INS.flatMap(builtIn => Object.getOwnPropertyNames(builtIn))
  const known = [...NODE_METHODS, ...builtInNames]
  // A name that is spelled correctly has been called on the wrong kind of value.
  if (known.includes(name)) return ''
  const closest = closestName(name, known)
  if (closest !== undefined) return ` Did you mean ${owner}.${closest}?`
  return owner === 'node' ? ` The node’s functions are ${NODE_METHODS.join(', ')}.` : ''
}

/** Returns any other message as it is. */
export function withCallee(message: string, stack: string, scripts: readonly Script[]): string {
  const callee = message === 'not a function' ? calleeOf(stack, scripts) : undefined
  return callee === undefined ? message : `${callee} is not a function.${remedyFor(callee)}`
}
