/**
 * Instruments the conditions in a protocol's code, for two purposes.
 *
 * The *path* of a handler call is a bit mask of the conditions that held. It tells the search that
 * a node has done something new, without any knowledge of the protocol.
 *
 * A Byzantine node can *force* one condition: it skips a check that would return early, takes
 * another `if`, `?:` or `&&` regardless, or ignores the left side of `??` or `||`. The rest of its code
 * then builds and signs the message, so no checksum or encoding gives the lie away.
 */
import type { Expression, Node, Program, Statement } from 'acorn'
import { ancestor, simple } from 'acorn-walk'
import type { Edit } from './module.ts'

/** A saved counterexample names a condition by its line, and by its `index` among those of that line. */
export interface Condition {
  line: number
  index: number
  text: string
  /** What forcing it does: the code treats it as true, as false, or as having no value. */
  effect: 'true' | 'false' | 'absent'
}

/** The bits of a path. With more, it would not be a small integer in the interpreter. */
const PATH_BITS = 30

/** Conditions that lie deeper in the syntax tree stay as they are. The brackets of a long chain of `||` would overflow the stack. */
const MAX_DEPTH = 64

const isExit = (statement: Statement): boolean =>
  statement.type === 'BlockStatement'
    ? statement.body.length === 1 && isExit(statement.body[0]!)
    : ['ContinueStatement', 'ThrowStatement'].includes(statement.type) ||
      (statement.type === 'ReturnStatement' && (statement.argument?.type ?? 'Literal') === 'Literal')

/** A condition's place in the syntax tree. */
interface Site {
  test: Expression
  effect: Condition['effect']
  depth: number
  startsStatement: boolean
  /** Whether an operator takes the place of `if`, as in minified code. */
  isShorthand: boolean
}

/** Whether an expression calls or changes anything. Otherwise it only computes a value. */
function mayAct(expression: Expression): boolean {
  let acts = false
  const found = (): void => void (acts = true)
  simple(expression, {
    CallExpression: found,
    NewExpression: found,
    AssignmentExpression: found,
    UpdateExpression: found
  })
  return acts
}

function sitesOf(program: Program): Site[] {
  const sites: Site[] = []
  const add = (test: Expression, effect: Site['effect'], ancestors: Node[], isAnd = false): void => {
    if (ancestors.length > MAX_DEPTH) return
    const startsStatement = ancestors.some(({ type, start }) => type === 'ExpressionStatement' && start === test.start)
    sites.push({ test, effect, depth: ancestors.length, startsStatement, isShorthand: isAnd || startsStatement })
  }
  ancestor(program, {
    IfStatement: (node, _, ancestors) => add(node.test, isExit(node.consequent) ? 'false' : 'true', ancestors),
    ConditionalExpression: (node, _, ancestors) => add(node.test, 'true', ancestors),
    LogicalExpression({ operator, left, right }, _, ancestors) {
      if (operator !== '&&') add(left, 'absent', ancestors)
      else if (mayAct(right)) add(left, 'true', ancestors, true)
    }
  })
  return sites.sort((a, b) => a.test.start - b.test.start || a.depth - b.depth)
}

/** Counterexamples saved up to release 0.6.0 do not count shorthands, so those are numbered after the others. */
function conditionsOf(text: string, sites: Site[]): Map<Site, Condition> {
  const conditions = new Map<Site, Condition>()
  const countByLine = new Map<number, number>()
  for (const site of sites.toSorted((a, b) => Number(a.isShorthand) - Number(b.isShorthand))) {
    const { test, effect } = site
    const { line } = test.loc!.start
    const index = countByLine.get(line) ?? 0
    countByLine.set(line, index + 1)
    conditions.set(site, { line, index, text: text.slice(test.start, test.end), effect })
  }
  return conditions
}

/**
 * `probe` names a function that sets the condition to force, and returns the path since its last call.
 * `variables` names one that returns the top-level variables. `hidesState` is set if the code may keep
 * state where nothing can read it: in a closure, a generator, a private field or a weak collection.
 */
export function instrument(
  text: string,
  program: Program
): { edits: Edit[]; conditions: Condition[]; probe: string; variables: string; hidesState: boolean } {
  const names = new Set<string>()
  const topLevel = new Set<string>()
  let hidesState = false
  const isTopLevel = (ancestors: Node[]): boolean =>
    !ancestors.some(({ type }) => /Function|Block|For|Switch/.test(type))
  ancestor(program, {
    Identifier: ({ name }) => void names.add(name),
    Pattern: node => node.type === 'Identifier' && names.add(node.name),
    VariableDeclaration({ kind, declarations }, _, ancestors) {
      if (!isTopLevel(ancestors)) return
      for (const { id, init } of declarations) {
        hidesState ||=
          id.type !== 'Identifier' || (init?.type === 'CallExpression' && init.callee.type !== 'MemberExpression')
        if (id.type === 'Identifier' && (kind !== 'const' || !/Function|Literal/.test(init!.type)))
          topLevel.add(id.name)
      }
    },
    MemberExpression: ({ property }) => void (hidesState ||= property.type === 'PrivateIdentifier'),
    YieldExpression: () => void (hidesState = true)
  })
  // The protocol must not be able to name these variables, or it would see which node is lying.
  let probe = '$probe'
  while (text.includes(probe) || [...names].some(name => name.startsWith(probe))) probe += '$'
  const forcing = `${probe}Forcing`
  const path = `${probe}Path`
  const variables = `${probe}Variables`
  const declarations = `let ${forcing} = 0, ${path} = 0; `

  const probeFunction = `\n;function ${probe}(next) { const taken = ${path}; ${path} = 0; ${forcing} = next; return taken }
  function ${variables}() { return { ${[...topLevel].join()} } }`

  const sites = sitesOf(program)
  const conditions = conditionsOf(text, sites)
  // The code numbers the conditions from 1, because 0 forces none.
  const numbers = new Map([...conditions.keys()].map((site, i) => [site, i + 1]))
  const opening: Edit[] = [[0, 0, declarations]]
  const closing: Edit[] = []
  for (const site of sites) {
    const { test, effect, startsStatement } = site
    const number = numbers.get(site) ?? 0
    // A bracket at the start of a statement would continue the line before it.
    const lead = startsStatement ? 'void 0, ' : ''
    const forced = effect === 'true' ? 'true' : 'void 0'
    const recordsPath = effect === 'absent' ? '' : ` && (${path} |= ${1 << (number % PATH_BITS)})`
    opening.push([test.start, test.start, `${lead}(${forcing} === ${number} ? ${forced} : (`])
    closing.push([test.end, test.end, `)${recordsPath})`])
  }
  const edits: Edit[] = [...closing.reverse(), ...opening, [text.length, text.length, probeFunction]]
  hidesState ||= names.has('WeakMap') || names.has('WeakSet')
  return { edits, conditions: [...conditions.values()], probe, variables, hidesState }
}
