/**
 * Turns a module into a script. Every node and every restart needs a new instance of the module, and
 * calling a function is hundreds of times cheaper than loading one. No line moves.
 */
import { parse, type Identifier, type Literal, type Node, type Program } from 'acorn'
import { ancestor } from 'acorn-walk'
import type { ProtocolError } from '#shared/workbench/workbench'

export type LoadError = Omit<ProtocolError, 'step'>

export interface Script {
  /** Its name in stack traces. */
  file: string
  body: string
  /** The variable behind each export. */
  exports: Map<string, string>
}

/** Replaces a range of the text. Edits at one position apply in the order of their list. */
export type Edit = [start: number, end: number, text: string]

export const invalid = (message: string, line: number | null = null): LoadError => ({ code: 'invalid', message, line })

export function applyEdits(text: string, edits: Edit[]): string {
  let result = ''
  let position = 0
  for (const [start, end, replacement] of edits.toSorted((a, b) => a[0] - b[0])) {
    result += text.slice(position, start) + replacement
    position = end
  }
  return result + text.slice(position)
}

type ParserError = SyntaxError & { pos?: number; loc?: { line: number } }

function tryParse(text: string): Program | ParserError {
  try {
    return parse(text, { ecmaVersion: 'latest', sourceType: 'module', locations: true })
  } catch (error) {
    return error as ParserError
  }
}

export function parseModule(text: string): Program | LoadError {
  const result = tryParse(text)
  if (!(result instanceof Error)) return result
  const message = `SyntaxError: ${result.message.replace(/ \(\d+:\d+\)$/, '')}.`
  return { code: 'syntax', message, line: result.loc?.line ?? null }
}

/** Returns where the parser stops in a text that it refuses. */
export const syntaxErrorOffset = (text: string): number => (tryParse(text) as ParserError).pos ?? 0

export const MARKDOWN = 'This looks like Markdown. Keep only the code between the lines with ```.'
const NO_IMPORTS = 'A protocol cannot import anything. Put all its code in this file.'

/** Returns the edits for expressions that mean something else outside a module, or refuses one of them. */
function expressionEdits(text: string, program: Program): Edit[] | LoadError {
  const edits: Edit[] = []
  const errors: LoadError[] = []
  const refuse = (node: Node, message: string): void => void errors.push(invalid(message, node.loc!.start.line))
  const refuseAwait = (node: Node, _: unknown, ancestors: Node[]): void => {
    if (!ancestors.some(({ type }) => type.includes('Function')))
      refuse(node, 'A protocol cannot use "await". Remove it, and wait with node.setTimer(name, ms) in a handler.')
  }
  ancestor(program, {
    AwaitExpression: refuseAwait,
    ForOfStatement: (node, _, ancestors) => node.await && refuseAwait(node, _, ancestors),
    ImportExpression: node => refuse(node, NO_IMPORTS),
    MetaProperty({ meta }) {
      if (meta.name === 'import') edits.push([meta.start, meta.end, 'Object({meta:{}})'])
    },
    // In a script, `a<!--b` starts a comment, which could hide the end of the wrapping function from the parser.
    UnaryExpression: ({ start }) => text.startsWith('<!--', start - 1) && edits.push([start, start, ' ']),
    // A fenced block of Markdown happens to be valid JavaScript.
    TaggedTemplateExpression(node) {
      if (text.startsWith('```', node.start)) refuse(node, MARKDOWN)
    }
  })
  return errors[0] ?? edits
}

/** Returns the edits that remove a module's exports, and the variables that it exported under these names. */
export function withoutExports(
  text: string,
  program: Program,
  names: readonly string[]
): { edits: Edit[]; exports: Script['exports'] } | LoadError {
  const edits = expressionEdits(text, program)
  if ('code' in edits) return edits
  if (text.startsWith('#!')) edits.push([0, 2, '//'])
  // A handler works without `export`. A function called `invariant` does not, because it is often a helper that asserts.
  const exports = new Map(names.filter(name => name !== 'invariant').map(name => [name, name]))
  const add = (name: string, local: string): unknown => names.includes(name) && exports.set(name, local)
  const remove = ({ start }: Node, end: number, left: string): void =>
    void edits.push([start, end, left + text.slice(start, end).replace(/[^\n]/g, '')])
  const nameOf = (node: Identifier | Literal): string => (node.type === 'Identifier' ? node.name : String(node.value))
  for (const node of program.body) {
    const { line } = node.loc!.start
    if (node.type === 'ExportDefaultDeclaration')
      return invalid('A protocol has no default export. Export model, nodes, goal and each handler by name.', line)
    if ('source' in node && node.source) return invalid(NO_IMPORTS, line)
    if (node.type !== 'ExportNamedDeclaration') continue
    for (const { exported, local } of node.specifiers) add(nameOf(exported), nameOf(local))
    const { declaration } = node
    remove(node, declaration?.start ?? node.end, declaration ? '' : ';')
    if (!declaration) continue
    for (const { id } of 'declarations' in declaration ? declaration.declarations : [declaration])
      for (const name of text.slice(id.start, id.end).split(/[^\w$]+/)) add(name, name)
  }
  return { edits, exports }
}

/** Wraps a script in a function, so that each call evaluates it afresh. */
export const moduleFunctionOf = ({ body, exports }: Script): string =>
  `(function () { 'use strict'; ${body}\n;return { ${[...exports].map(([name, local]) => `${name}: typeof ${local} === 'undefined' ? undefined : ${local}`).join(', ')} } })`
