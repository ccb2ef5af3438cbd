/**
 * Instruments the conditions in a protocol's code, for two purposes.
 *
 * The *path* of a handler call is a bit mask of the conditions that held. It tells the search that
 * a node has done something new, without any knowledge of the protocol.
 *
 * A Byzantine node can *force* one condition: it skips a check that would return early, takes
 * another `if` or `?:` regardless, or ignores the left side of `??` or `||`. The rest of its code then
 * builds and signs the message, so no checksum or encoding gives the lie away.
 */
import type { Expression, Node, Program, Statement } from 'acorn'
import { ancestor } from 'acorn-walk'
import type { Edit } from './module'

/** The `index`th condition that begins on a line. In the code, conditions are numbered from 1. */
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

/**
 * `probe` names a function that sets the condition to force, and returns the path since its last call.
 * `variables` names one that returns the top-level variables. `hidesState` is set if the code may keep
 * state where nothing can read it: in a closure, a generator, a private field or a weak collection.
 */
export function instrument(
  text: string,
  program: Program
): { edits: Edit[]; conditions: Condition[]; probe: string; variables: string; hidesState: boolean } {
  const found: { test: Expression; forced: 'true' | 'void 0'; isBranch: boolean; depth: number }[] = []
  const names = new Set<string>()
  const topLevel = new Set<string>()
  let hidesState = false
  const isTopLevel = (ancestors: Node[]): boolean =>
    !ancestors.some(({ type }) => /Function|Block|For|Switch/.test(type))
  const add = (test: Expression, isTaken: boolean, isBranch: boolean, ancestors: Node[]): void => {
    if (ancestors.length > MAX_DEPTH) return
    // A bracket at the start of a statement would continue the line before it.
    if (ancestors.some(({ type, start }) => type === 'ExpressionStatement' && start === test.start)) return
    found.push({ test, forced: isTaken ? 'true' : 'void 0', isBranch, depth: ancestors.length })
  }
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
    YieldExpression: () => void (hidesState = true),
    IfStatement: (node, _, ancestors) => add(node.test, !isExit(node.consequent), true, ancestors),
    ConditionalExpression: (node, _, ancestors) => add(node.test, true, true, ancestors),
    LogicalExpression: (node, _, ancestors) => node.operator !== '&&' && add(node.left, false, false, ancestors)
  })
  // The protocol must not be able to name these variables, or it would see which node is lying.
  let probe = '$probe'
  while (text.includes(probe) || [...names].some(name => name.startsWith(probe))) probe += '$'
  const [forcing, path, variables] = [`${probe}Forcing`, `${probe}Path`, `${probe}Variables`]
  const declarations = `let ${forcing} = 0, ${path} = 0; `

  const probeFunction = `\n;function ${probe}(next) { const taken = ${path}; ${path} = 0; ${forcing} = next; return taken }
  function ${variables}() { return { ${[...topLevel].join()} } }`

  const conditions: Condition[] = []
  const opening: Edit[] = [[0, 0, declarations]]
  const closing: Edit[] = []
  for (const { test, forced, isBranch } of found.sort((a, b) => a.test.start - b.test.start || a.depth - b.depth)) {
    const { line } = test.loc!.start
    const previous = conditions.at(-1)
    const index = previous?.line === line ? previous.index + 1 : 0
    const effect = forced === 'true' ? 'true' : isBranch ? 'false' : 'absent'
    const number = conditions.push({ line, index, text: text.slice(test.start, test.end), effect })
    opening.push([test.start, test.start, `(${forcing} === ${number} ? ${forced} : (`])
    closing.push([test.end, test.end, isBranch ? `) && (${path} |= ${1 << (number % PATH_BITS)}))` : '))'])
  }
  const edits: Edit[] = [...closing.reverse(), ...opening, [text.length, text.length, probeFunction]]
  hidesState ||= names.has('WeakMap') || names.has('WeakSet')
  return { edits, conditions, probe, variables, hidesState }
}
