/**
 * Reads named numeric constants, for docs/reference/limits.md, and their comments, which a test requires. It uses the
 * syntax tree and never runs the source.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import ts from 'typescript'
import { packageImportPath } from '../build/packageImports.ts'

export interface NamedNumber {
  /**
   * The constant's name. For a number inside a constant object, the name has the form
   * `NAME.property`.
   */
  name: string
  value: number
  /** The path relative to the repository root. */
  file: string
  /**
   * The comment above the constant or its group, joined into one line. It is empty if there is no
   * comment.
   */
  comment: string
}

interface Scope {
  declarations: Map<string, ts.Expression>
  /** Maps each imported local name to its source file and exported name. */
  imports: Map<string, { file: string; name: string }>
}

const UPPER_CASE = /^[A-Z][A-Z0-9_]+$/

/**
 * @param root the repository root
 * @param read reads a file by its path relative to the root; tests supply their own
 */
export class ConstantReader {
  readonly #scopes = new Map<string, Scope>()
  readonly #read: (file: string) => string
  readonly #exists: (file: string) => boolean

  constructor(
    root: string,
    read = (file: string) => readFileSync(join(root, file), 'utf8'),
    exists = (file: string) => existsSync(join(root, file))
  ) {
    this.#read = read
    this.#exists = exists
  }

  /**
   * Returns every top-level upper-case constant whose value is a number or an object of numbers, in
   * source order.
   */
  numbersOf(file: string): NamedNumber[] {
    const source = this.#parse(file)
    const found: NamedNumber[] = []
    let comment = ''
    for (const statement of source.statements) {
      if (!ts.isVariableStatement(statement)) continue
      comment = commentAbove(source, statement) ?? (followsDirectly(source, statement) ? comment : '')
      for (const { name, initializer } of statement.declarationList.declarations) {
        if (!ts.isIdentifier(name) || !UPPER_CASE.test(name.text) || initializer === undefined) continue
        for (const [suffix, value, memberComment] of this.#numbersIn(initializer, file, source))
          found.push({ name: name.text + suffix, value, file, comment: memberComment ?? comment })
      }
    }
    return found
  }

  #numbersIn(
    expression: ts.Expression,
    file: string,
    source: ts.SourceFile
  ): [suffix: string, value: number, comment: string | null][] {
    const plain = unwrap(expression)
    const value = this.#evaluate(plain, file)
    if (value !== null) return [['', value, null]]
    if (!ts.isObjectLiteralExpression(plain)) return []
    const members = plain.properties.map(property => {
      if (!ts.isPropertyAssignment(property) || !ts.isIdentifier(property.name)) return null
      const number = this.#evaluate(unwrap(property.initializer), file)
      return number === null
        ? null
        : ([`.${property.name.text}`, number, commentAbove(source, property)] as [string, number, string | null])
    })
    return members.every(member => member !== null) ? members : []
  }

  /**
   * @returns null unless the expression is arithmetic on number literals and other numeric
   *   constants
   */
  #evaluate(expression: ts.Expression, file: string): number | null {
    const plain = unwrap(expression)
    if (ts.isNumericLiteral(plain)) return Number(plain.text)
    if (ts.isPrefixUnaryExpression(plain) && plain.operator === ts.SyntaxKind.MinusToken)
      return negative(this.#evaluate(plain.operand, file))
    if (ts.isIdentifier(plain)) return this.#resolve(plain.text, file)
    if (!ts.isBinaryExpression(plain)) return null
    const left = this.#evaluate(plain.left, file)
    const right = this.#evaluate(plain.right, file)
    return left === null || right === null ? null : combine(plain.operatorToken.kind, left, right)
  }

  #resolve(name: string, file: string): number | null {
    const { declarations, imports } = this.#scope(file)
    const expression = declarations.get(name)
    if (expression !== undefined) return this.#evaluate(expression, file)
    const from = imports.get(name)
    return from === undefined ? null : this.#resolve(from.name, from.file)
  }

  #scope(file: string): Scope {
    const known = this.#scopes.get(file)
    if (known !== undefined) return known
    const scope: Scope = { declarations: new Map(), imports: new Map() }
    this.#scopes.set(file, scope)
    for (const statement of this.#parse(file).statements) {
      if (ts.isVariableStatement(statement)) {
        for (const { name, initializer } of statement.declarationList.declarations)
          if (ts.isIdentifier(name) && initializer) scope.declarations.set(name.text, initializer)
      }
      if (ts.isImportDeclaration(statement)) this.#recordImport(statement, file, scope)
    }
    return scope
  }

  #recordImport(statement: ts.ImportDeclaration, file: string, scope: Scope): void {
    const from = (statement.moduleSpecifier as ts.StringLiteral).text
    const target = from.startsWith('.') ? posix.join(posix.dirname(file), from) : packageImportPath(from)
    const names = statement.importClause?.namedBindings
    if (target === null || !this.#exists(target) || names === undefined || !ts.isNamedImports(names)) return
    for (const { name, propertyName } of names.elements)
      scope.imports.set(name.text, { file: target, name: (propertyName ?? name).text })
  }

  #parse(file: string): ts.SourceFile {
    const text = this.#read(file)
    return ts.createSourceFile(
      file,
      file.endsWith('.svelte') ? firstScriptOf(text) : text,
      ts.ScriptTarget.Latest,
      true
    )
  }
}

/** Returns the first script block of a Svelte component. Line numbers are not preserved. */
function firstScriptOf(component: string): string {
  return /<script[^>]*>([\s\S]*?)<\/script>/.exec(component)?.[1] ?? ''
}

function unwrap(expression: ts.Expression): ts.Expression {
  if (ts.isParenthesizedExpression(expression) || ts.isAsExpression(expression) || ts.isSatisfiesExpression(expression))
    return unwrap(expression.expression)
  return expression
}

const negative = (value: number | null): number | null => (value === null ? null : -value)

function combine(operator: ts.SyntaxKind, left: number, right: number): number | null {
  switch (operator) {
    case ts.SyntaxKind.AsteriskToken:
      return left * right
    case ts.SyntaxKind.PlusToken:
      return left + right
    case ts.SyntaxKind.MinusToken:
      return left - right
    case ts.SyntaxKind.SlashToken:
      return left / right
    case ts.SyntaxKind.LessThanLessThanToken:
      return left << right
    default:
      return null
  }
}

/** @returns null if the node has no leading comment */
function commentAbove(source: ts.SourceFile, node: ts.Node): string | null {
  const last = ts.getLeadingCommentRanges(source.text, node.pos)?.at(-1)
  if (last === undefined) return null
  const text = source.text.slice(last.pos, last.end).replaceAll(/^\/\*\*?|\*\/$|^\/\//g, '')
  return text
    .split('\n')
    .map(line => line.replace(/^\s*\* ?/, '').trim())
    .join(' ')
    .trim()
}

/** Returns true if no blank line separates this statement from the previous one. */
function followsDirectly(source: ts.SourceFile, statement: ts.Node): boolean {
  return !/\n\s*\n/.test(source.text.slice(statement.pos, statement.getStart(source)))
}
