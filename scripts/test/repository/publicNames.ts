/**
 * Collects the names that appear in stored data and public interfaces from the source. Each field
 * is grouped under its parent field, so renaming a type, a constant or a file does not change the
 * result.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { OPAQUE_FIELDS, ROOTS, SOURCE_FOLDERS, TAGGED_HASH_FUNCTION } from './publicRoots'
import type { Root } from './publicRoots'

/**
 * Receives one collected name. `group` is the label of an entry in `ROOTS`, or the name of the
 * parent field. A name that starts with `=` is a string value, not a field.
 */
export type AddName = (category: string, group: string, name: string) => void

const OPTIONS: ts.CompilerOptions = {
  strict: true,
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  lib: ['lib.es2023.d.ts'],
  types: []
}
/**
 * The imports that the type checker follows. Other packages contribute no field names, and loading
 * their types is slow.
 */
const RESOLVED_IMPORTS = /^([.#]|@chainsafe\/ssz|valibot)/
const COLLECTIONS = ['Array', 'ReadonlyArray', 'Map', 'ReadonlyMap', 'Set', 'ReadonlySet', 'Promise']
const TEST_CODE = /\.test\.ts$|(^|[\\/])(testing|contract)[\\/]/

function descendants(node: ts.Node): ts.Node[] {
  const all: ts.Node[] = []
  const visit = (child: ts.Node): void => {
    all.push(child)
    child.forEachChild(visit)
  }
  visit(node)
  return all
}

/**
 * Returns the string literals among the nodes, with `{}` for each template substitution. Strings
 * with spaces are skipped, because their wording may change.
 */
function stringsIn(nodes: readonly ts.Node[]): string[] {
  const texts = nodes.flatMap(node => {
    if (ts.isTemplateExpression(node))
      return [node.head, ...node.templateSpans.map(span => span.literal)].map(part => part.text).join('{}')
    return ts.isStringLiteralLike(node) ? node.text : []
  })
  return texts.filter(text => text !== '' && !text.includes(' '))
}

function callsTo(name: string, nodes: readonly ts.Node[]): ts.CallExpression[] {
  return nodes.filter(ts.isCallExpression).filter(({ expression }) => {
    const callee = ts.isPropertyAccessExpression(expression) ? expression.name : expression
    return ts.isIdentifier(callee) && callee.text === name
  })
}

/**
 * Finds the syntax node with the given name. It prefers a top-level declaration, then nested
 * variables, then properties, then calls.
 */
function findNamed(source: ts.SourceFile, name: string): ts.Node[] {
  const nodes = descendants(source)
  const named = nodes.filter(node => {
    const identifier = (node as ts.NamedDeclaration).name
    return identifier !== undefined && ts.isIdentifier(identifier) && identifier.text === name
  })
  const candidates = [
    named.filter(node => node.parent === source),
    named.filter(ts.isVariableDeclaration),
    named.filter(
      node => ts.isPropertyAssignment(node) || ts.isPropertySignature(node) || ts.isPropertyDeclaration(node)
    ),
    callsTo(name, nodes)
  ]
  return candidates.find(found => found.length > 0) ?? []
}

function createProgram(repository: string): ts.Program {
  const host = ts.createCompilerHost(OPTIONS)
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone
  const cache = ts.createModuleResolutionCache(repository, name => name, OPTIONS)
  host.resolveModuleNameLiterals = (imports, from) =>
    imports.map(({ text }) =>
      RESOLVED_IMPORTS.test(text)
        ? ts.resolveModuleName(text, from, OPTIONS, host, cache)
        : { resolvedModule: undefined }
    )
  const files = Object.values(ROOTS).flatMap(roots => Object.values(roots).map(([, file]) => join(repository, file)))
  return ts.createProgram(files, OPTIONS, host)
}

interface Visitor {
  field(parent: string, field: ts.Symbol): void
  value(parent: string, value: string): void
}

function walkType(
  checker: ts.TypeChecker,
  root: ts.Type,
  label: string,
  includeMethods: boolean,
  visitor: Visitor
): void {
  const visited = new Map<ts.Type, Set<string>>()
  const walk = (type: ts.Type, parent: string): void => {
    const parents = visited.get(type) ?? new Set()
    if (parents.has(parent)) return
    visited.set(type, parents.add(parent))
    if (type.isStringLiteral()) return type.value.includes(' ') ? undefined : visitor.value(parent, type.value)
    if (type.isUnionOrIntersection()) return type.types.forEach(member => walk(member, parent))
    if (!(type.flags & ts.TypeFlags.Object)) return
    if (checker.isTupleType(type) || COLLECTIONS.includes(type.getSymbol()?.name ?? ''))
      return checker.getTypeArguments(type as ts.TypeReference).forEach(element => walk(element, parent))
    for (const signature of includeMethods ? type.getCallSignatures() : []) {
      for (const parameter of signature.parameters) walk(checker.getTypeOfSymbol(parameter), parent)
      walk(signature.getReturnType(), parent)
    }
    for (const index of checker.getIndexInfosOfType(type)) walk(index.type, parent)
    for (const field of type.getProperties()) {
      const isExternal = field.declarations?.some(declaration => declaration.getSourceFile().isDeclarationFile)
      if (isExternal || /^(#|__@)/.test(field.name)) continue
      const fieldType = checker.getTypeOfSymbol(field)
      if (!includeMethods && checker.getNonNullableType(fieldType).getCallSignatures().length > 0) continue
      visitor.field(parent, field)
      if (!OPAQUE_FIELDS.includes(field.name)) walk(fieldType, field.name)
    }
  }
  walk(root, label)
}

function typesOf(checker: ts.TypeChecker, source: ts.SourceFile, root: Root): ts.Type[] {
  const typeAt = (node: ts.Node): ts.Type => checker.getTypeAtLocation(node)
  const member = (type: ts.Type, name: string): ts.Type[] => {
    const symbol = type.getProperty(name)
    return symbol ? [checker.getTypeOfSymbol(symbol)] : []
  }
  const firstArguments = (callee: string): ts.Type[] =>
    callsTo(callee, descendants(source)).map(call => typeAt(call.arguments[0]!))
  switch (root[0]) {
    case 'json':
      return firstArguments('stringify')
    case 'flags':
      return firstArguments('parseArgs').flatMap(config => member(config, 'options'))
    case 'ssz':
      return source.statements
        .filter(ts.isVariableStatement)
        .flatMap(statement => statement.declarationList.declarations)
        .flatMap(declaration => member(typeAt(declaration), 'defaultValue'))
        .flatMap(method => method.getCallSignatures().map(signature => signature.getReturnType()))
    case 'objects':
      return findNamed(source, root[2]).flatMap(descendants).filter(ts.isObjectLiteralExpression).map(typeAt)
    case 'data':
    case 'api':
    case 'values':
    case 'keys':
      return findNamed(source, root[2]).map(typeAt)
    default:
      return []
  }
}

/**
 * Reports the names under every entry of `ROOTS`.
 * @param onField receives the symbol of each reported field, which leads to its declarations
 * @throws Error when a root yields no name
 */
export function collectFromRoots(repository: string, add: AddName, onField?: (field: ts.Symbol) => void): void {
  const program = createProgram(repository)
  const checker = program.getTypeChecker()
  for (const [category, roots] of Object.entries(ROOTS)) {
    for (const [label, root] of Object.entries(roots)) {
      const [kind, file] = root
      const source = program.getSourceFile(join(repository, file))
      if (!source) throw new Error(`${file} does not exist. Update ${category}.${label} in ROOTS.`)
      let count = 0
      const report = (group: string, name: string): void => {
        count++
        add(category, group, name)
      }
      const field = (parent: string, symbol: ts.Symbol): void => {
        if (kind === 'values') return
        report(parent, symbol.name)
        onField?.(symbol)
      }
      const value = (parent: string, text: string): void => report(kind === 'values' ? label : parent, `=${text}`)
      if (root[0] === 'strings')
        for (const text of stringsIn(findNamed(source, root[2]).flatMap(descendants))) report(label, text)
      if (kind === 'exports')
        for (const { name } of checker.getExportsOfModule(checker.getSymbolAtLocation(source)!)) report(label, name)
      for (const type of typesOf(checker, source, root)) {
        if (kind === 'flags' || kind === 'keys' || kind === 'objects')
          for (const symbol of type.getProperties()) field(label, symbol)
        else walkType(checker, type, label, kind === 'api', { field, value })
      }
      if (count === 0)
        throw new Error(`No names were found for ${root.join(' ')}. Update ${category}.${label} in ROOTS.`)
    }
  }
}

/**
 * Reports the domain-separation tags of hashes, the environment variables, and every name that
 * contains the product's name.
 */
export function collectFromSources(repository: string, add: AddName): void {
  for (const folder of SOURCE_FOLDERS) {
    for (const file of readdirSync(join(repository, folder), { recursive: true, encoding: 'utf8' })) {
      if (!/\.(ts|svelte)$/.test(file) || TEST_CODE.test(file)) continue
      const text = readFileSync(join(repository, folder, file), 'utf8')
      if (!/quorumble|\benv\b/i.test(text) && !text.includes(TAGGED_HASH_FUNCTION)) continue
      const code = file.endsWith('.svelte') ? (/<script[^>]*>([^]*)<\/script>/.exec(text)?.[1] ?? '') : text
      const nodes = descendants(ts.createSourceFile(file, code, ts.ScriptTarget.Latest))
      for (const call of callsTo(TAGGED_HASH_FUNCTION, nodes))
        for (const tag of stringsIn(call.arguments.slice(0, 1))) add('strings', 'hashTags', tag)
      const strings = stringsIn(nodes)
      // Signing tags, file formats, protocol ids, and names of databases, locks and channels.
      for (const name of strings) if (/^\/?quorumble[-/.]/.test(name)) add('strings', 'prefixed', name)
      for (const name of [...strings, ...nodes.filter(ts.isIdentifier).map(identifier => identifier.text)])
        if (/^QUORUMBLE_[A-Z_]+$/.test(name)) add('strings', 'environment', name)
      // Collect environment variable names from the `env` property in tables of command-line flags.
      for (const { name, initializer } of nodes.filter(ts.isPropertyAssignment))
        if (ts.isIdentifier(name) && name.text === 'env' && ts.isStringLiteral(initializer))
          add('strings', 'environment', initializer.text)
      for (const { expression, name } of nodes.filter(ts.isPropertyAccessExpression))
        if (ts.isIdentifier(expression) && expression.text === 'env' && /^[A-Z_]+$/.test(name.text))
          add('strings', 'environment', name.text)
    }
  }
}
