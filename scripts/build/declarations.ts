/**
 * Generates the library's type declarations. It keeps only those that the entry files' exports
 * refer to, because the others need packages that are bundled and so not installed for users.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import ts from 'typescript'
import { packageImportPath } from './packageImports.ts'
import { portableRelative } from './portablePath.ts'

const PACKAGE_IMPORT = /(?<=(?:from |import\()['"])#[^'"]+/g
const RELATIVE_IMPORT = /(from |import\()(['"])(\.{1,2}\/[^'"]+)\.ts\2/g

interface Module {
  /** The file's declarations. */
  statements: readonly ts.Statement[]
  /** The names that have been followed. */
  visited: Set<string>
  /** The text to write for each statement or specifier in use. */
  kept: Map<ts.Node, string>
}

/**
 * @param entries TypeScript files
 * @param folder the folder that contains `entries` and all of their imports
 * @param target the output folder, which mirrors the structure of `folder`
 * @throws if a public type depends on another package
 */
export function writeDeclarations(entries: readonly string[], folder: string, target: string) {
  const modules = new Map<string, Module>()

  const load = (file: string) =>
    modules.getOrInsertComputed(file, () => ({
      statements: declarationsOf(file, folder),
      visited: new Set(),
      kept: new Map()
    }))

  function keepImported(file: string, path: string, name: string) {
    if (!path.startsWith('.'))
      throw new Error(
        `A public type uses ${name} from "${path}" in ${file}. Users of the package may not have its types.`
      )
    keep(join(dirname(file), path), name)
  }

  /** Keeps whatever the file declares, imports or exports under this name. */
  function keep(file: string, name: string) {
    const { statements, visited, kept } = load(file)
    if (visited.has(name)) return
    visited.add(name)
    const follow = (node: ts.Node) => {
      if (ts.isImportTypeNode(node))
        keepImported(file, node.argument.getText().slice(1, -1), node.qualifier?.getText() ?? '')
      else if (ts.isIdentifier(node) && (node.parent as ts.NamedDeclaration).name !== node) keep(file, node.text)
      ts.forEachChild(node, follow)
    }
    for (const statement of statements) {
      if (ts.isImportDeclaration(statement) || ts.isExportDeclaration(statement)) {
        const path = statement.moduleSpecifier?.getText()
        for (const specifier of specifiersOf(statement).filter(each => each.name.text === name)) {
          const keyword = ts.isImportDeclaration(statement)
            ? 'import type'
            : statement.isTypeOnly
              ? 'export type'
              : 'export'
          const names = specifier.getText().replace(/^type /, keyword === 'export' ? 'type ' : '')
          kept.set(specifier, `${keyword} { ${names} }${path === undefined ? '' : ` from ${path}`};`)
          const original = (specifier.propertyName ?? specifier.name).text
          if (path === undefined) keep(file, original)
          else keepImported(file, path.slice(1, -1), original)
        }
      } else if (namesOf(statement).includes(name)) {
        const literals = resolveLiterals(file, statement)
        kept.set(statement, literals ?? statement.getFullText().trim())
        if (literals === null) follow(statement)
      }
    }
  }

  for (const entry of entries)
    for (const statement of load(entry).statements)
      if (!ts.isImportDeclaration(statement)) for (const name of namesOf(statement)) keep(entry, name)

  for (const [file, { kept }] of modules) {
    const parts = [...kept].sort(([a], [b]) => a.pos - b.pos).map(([, text]) => text)
    // Users' `lib` setting may not include this symbol yet.
    if (parts.some(text => text.includes('[Symbol.asyncDispose]')))
      parts.unshift('/// <reference lib="esnext.disposable" />')
    const outputPath = join(target, relative(folder, file)).replace(/\.ts$/, '.d.ts')
    mkdirSync(dirname(outputPath), { recursive: true })
    // A declaration file stands for the JavaScript file of its name.
    writeFileSync(outputPath, [...parts, 'export {};\n'].join('\n').replace(RELATIVE_IMPORT, '$1$2$3.js$2'))
  }
}

/** The installed package has no source for `#core/…` to point at, so its declarations import by relative paths. */
function withRelativeImports(text: string, file: string, root: string) {
  return text.replace(PACKAGE_IMPORT, specifier => {
    const target = packageImportPath(specifier)
    if (target === null) return specifier
    const path = portableRelative(dirname(file), join(root, target))
    return path.startsWith('.') ? path : `./${path}`
  })
}

function declarationsOf(file: string, folder: string) {
  const { outputText } = ts.transpileDeclaration(readFileSync(file, 'utf8'), {
    fileName: file,
    compilerOptions: { target: ts.ScriptTarget.ES2023, stripInternal: true }
  })
  return ts.createSourceFile('output.d.ts', withRelativeImports(outputText, file, folder), ts.ScriptTarget.ES2023, true)
    .statements
}

function specifiersOf(
  statement: ts.ImportDeclaration | ts.ExportDeclaration
): readonly (ts.ImportSpecifier | ts.ExportSpecifier)[] {
  const list = ts.isImportDeclaration(statement) ? statement.importClause?.namedBindings : statement.exportClause
  return list !== undefined && 'elements' in list ? list.elements : []
}

function namesOf(statement: ts.Statement) {
  if (ts.isExportDeclaration(statement)) return specifiersOf(statement).map(({ name }) => name.text)
  if (ts.isVariableStatement(statement)) return statement.declarationList.declarations.map(({ name }) => name.getText())
  const { name } = statement as ts.DeclarationStatement
  return name === undefined ? [] : [name.text]
}

/**
 * Writes out a union of strings that is derived from a table with `typeof`. The table's own type
 * cannot be declared from its file alone.
 * @returns null for any other statement
 */
function resolveLiterals(file: string, statement: ts.Statement): string | null {
  if (!ts.isTypeAliasDeclaration(statement) || !/\btypeof /.test(statement.type.getText())) return null
  // The strings are in the file itself, so its imports need not be read.
  const program = ts.createProgram([file], { strict: true, noResolve: true, lib: ['lib.es5.d.ts'], types: [] })
  const checker = program.getTypeChecker()
  const alias = program
    .getSourceFile(file)
    ?.statements.find(each => ts.isTypeAliasDeclaration(each) && each.name.text === statement.name.text)
  const type = alias && checker.getTypeAtLocation(alias)
  if (!type?.isUnion() || !type.types.every(member => member.isStringLiteral())) return null
  const start = statement.getFullText().slice(0, statement.type.pos - statement.pos)
  return `${start.trim()} ${type.types.map(member => checker.typeToString(member)).join(' | ')};`
}
