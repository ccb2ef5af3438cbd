/** Orders a program's code so that it reads the same whether or not a minifier has inlined its functions. */
import { parse } from 'acorn'
import type { AnyNode, Identifier, Literal, Program } from 'acorn'
import { full } from 'acorn-walk'

/** Returns the functions that a module declares at its top level. */
function functionsOf({ body }: Program): Map<string, AnyNode> {
  const functions = new Map<string, AnyNode>()
  for (const [name, node] of body.flatMap(declarationsIn)) if (node.type.includes('Function')) functions.set(name, node)
  return functions
}

/** Returns the names that a statement declares, each with its function or its initial value. */
function declarationsIn(statement: AnyNode): [string, AnyNode][] {
  const declaration = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement
  if (declaration?.type === 'FunctionDeclaration' && declaration.id) return [[declaration.id.name, declaration]]
  if (declaration?.type !== 'VariableDeclaration') return []
  return declaration.declarations.flatMap(({ id, init }) => (id.type === 'Identifier' && init ? [[id.name, init]] : []))
}

const nameOf = (node: Identifier | Literal): string => (node.type === 'Identifier' ? node.name : String(node.value))

/** Returns what a module exports, by the exported names in alphabetical order. A minifier may move them into a list. */
function exportsOf({ body }: Program): AnyNode[] {
  const declared = new Map(body.flatMap(declarationsIn))
  const exported = new Map<string, AnyNode | undefined>()
  for (const statement of body) {
    if (statement.type !== 'ExportNamedDeclaration') continue
    for (const [name, node] of declarationsIn(statement)) exported.set(name, node)
    for (const each of statement.specifiers) exported.set(nameOf(each.exported), declared.get(nameOf(each.local)))
  }
  return [...exported.keys()].sort().flatMap(name => exported.get(name) ?? [])
}

/**
 * Moves the text of each helper function behind its first call. The result can be split into tokens, but not run.
 * @returns the source unchanged if it has a syntax error
 */
export function inCallOrder(source: string): string {
  let program: Program
  try {
    program = parse(source, { ecmaVersion: 'latest', sourceType: 'module' })
  } catch {
    return source
  }
  const exported = exportsOf(program)
  const helpers = functionsOf(program)
  const unplaced = new Set(helpers.values()).difference(new Set(exported))
  const calls: { end: number; helper: AnyNode }[] = []
  full(program, node => {
    const helper = node.type === 'CallExpression' && node.callee.type === 'Identifier' && helpers.get(node.callee.name)
    if (helper) calls.push({ end: node.end, helper })
  })

  function textOf({ start, end }: { start: number; end: number }): string {
    let text = ''
    let from = start
    for (const call of calls.filter(each => each.end > start && each.end <= end)) {
      if (!unplaced.delete(call.helper)) continue
      text += `${source.slice(from, call.end)} ${textOf(call.helper)} `
      from = call.end
    }
    return text + source.slice(from, end)
  }

  const texts = exported.map(textOf)
  // The loop skips the helpers that are placed meanwhile.
  for (const helper of unplaced) {
    unplaced.delete(helper)
    texts.push(textOf(helper))
  }
  return texts.join('\n')
}
