/** Orders a program's code so that it reads the same whether or not a minifier has inlined its functions. */
import { parse } from 'acorn'
import type { AnyNode, Program } from 'acorn'
import { full } from 'acorn-walk'

/** Returns the functions that a module declares at its top level and does not export. */
function helpersOf({ body }: Program): Map<string, AnyNode> {
  const helpers = new Map<string, AnyNode>()
  for (const statement of body) {
    if (statement.type === 'FunctionDeclaration') helpers.set(statement.id.name, statement)
    if (statement.type !== 'VariableDeclaration') continue
    for (const { id, init } of statement.declarations)
      if (id.type === 'Identifier' && init?.type.endsWith('FunctionExpression') === true) helpers.set(id.name, init)
  }
  return helpers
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
  const helpers = helpersOf(program)
  const unplaced = new Set(helpers.values())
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

  const exported = program.body.filter(({ type }) => type === 'ExportNamedDeclaration').map(textOf)
  return [...exported, ...[...unplaced].flatMap(helper => (unplaced.delete(helper) ? textOf(helper) : []))].join('\n')
}
