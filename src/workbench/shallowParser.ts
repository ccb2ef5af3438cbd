/**
 * Parses a module within a fixed depth. The parser and the walker recurse on the engine's stack, so without this limit
 * a deeply nested script would be read in one browser and not in another.
 */
import { Parser } from 'acorn'
import type { Program } from 'acorn'

/** Enough for about a hundred nested brackets, and a small part of the smallest stack of a browser's worker. */
const MAX_DEPTH = 300

/** Every recursion of the parser passes through one of these methods. */
const RECURSIVE_METHODS = [
  ...['parseStatement', 'parseMaybeAssign', 'parseMaybeUnary', 'parseExprOp', 'parseExprAtom', 'parseBindingAtom'],
  ...['regexp_disjunction', 'regexp_classContents']
]

type Methods = Record<string, (...values: unknown[]) => unknown>

class ShallowParser extends Parser {
  depth = 0
}

for (const name of RECURSIVE_METHODS) {
  const method = (Parser.prototype as unknown as Methods)[name]!
  ;(ShallowParser.prototype as unknown as Methods)[name] = function (this: ShallowParser, ...values) {
    if (++this.depth > MAX_DEPTH) throw new RangeError('The script is nested too deeply.')
    const result = method.apply(this, values)
    this.depth--
    return result
  }
}

/** A chain such as `a.b.c` is parsed by a loop, but is a deep tree. */
function isShallow(program: Program): boolean {
  let level: object[] = [program]
  for (let depth = 0; depth < MAX_DEPTH && level.length > 0; depth++)
    level = level.flatMap(node => Object.values(node).flat().filter(isNode))
  return level.length === 0
}

const isNode = (value: unknown): value is object => typeof value === 'object' && value !== null && 'type' in value

/** Returns null if the module has a syntax error or is nested too deeply. */
export function parseShallowModule(text: string): Program | null {
  try {
    const program = ShallowParser.parse(text, { ecmaVersion: 'latest', sourceType: 'module', locations: true })
    return isShallow(program) ? program : null
  } catch {
    return null
  }
}
