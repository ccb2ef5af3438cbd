/**
 * Checks that every lint rule reports code that violates it. All sample files are linted in a
 * single run.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { describe, expect, it } from 'vitest'
import config from '../../../oxlint.config.js'
import { toolCommand } from '../../build/runCommand.mjs'

const CONFIG = fileURLToPath(new URL('../../../oxlint.config.js', import.meta.url))

/** One violating snippet for each rule. */
const VIOLATIONS = {
  'eslint/constructor-super': 'export class A extends Map { constructor() { console.log(1) } }',
  'eslint/eqeqeq': 'export const f = a => a == 1',
  'eslint/for-direction': 'for (let i = 0; i < 9; i--) f(i)',
  'eslint/getter-return': 'export const a = { get b() {} }',
  'eslint/no-array-constructor': 'export const a = new Array(1, 2)',
  'eslint/no-async-promise-executor': 'export const a = new Promise(async f => f())',
  'eslint/no-case-declarations': 'switch (a) { case 1: let b = 1; f(b) }',
  'eslint/no-class-assign': 'class A {}\nA = 1\nexport { A }',
  'eslint/no-compare-neg-zero': 'export const f = a => a === -0',
  'eslint/no-cond-assign': 'let a\nif (a = 1) f(a)',
  'eslint/no-console': 'console.log(1)',
  'eslint/no-const-assign': 'const a = 1\na = 2\nexport { a }',
  'eslint/no-constant-binary-expression': 'export const f = a => a + 1 ?? 2',
  'eslint/no-constant-condition': 'if (1) f()',
  'eslint/no-control-regex': 'export const a = /\\x1f/',
  'eslint/no-debugger': 'debugger',
  'eslint/no-delete-var': 'let a = 1\ndelete a',
  'eslint/no-dupe-class-members': 'export class A { a() {}\na() {} }',
  'eslint/no-dupe-else-if': 'if (a) f(1)\nelse if (a) f(2)',
  'eslint/no-dupe-keys': 'export const a = { b: 1, b: 2 }',
  'eslint/no-duplicate-case': 'switch (a) { case 1: f(1); break; case 1: f(2) }',
  'eslint/no-empty': 'if (a) {}',
  'eslint/no-empty-character-class': 'export const a = /^a[]/',
  'eslint/no-empty-pattern': 'export const f = ({ a: {} }) => 1',
  'eslint/no-empty-static-block': 'export class A { static {} }',
  'eslint/no-eval': 'eval("1")',
  'eslint/no-ex-assign': 'try { f() } catch (e) { e = 1; f(e) }',
  'eslint/no-extra-boolean-cast': 'if (!!a) f()',
  'eslint/no-fallthrough': 'switch (a) { case 1: f(1)\ncase 2: f(2) }',
  'eslint/no-func-assign': 'function a() {}\na = 1\nexport { a }',
  'eslint/no-global-assign': 'Object = null',
  'eslint/no-import-assign': "import { a } from './a'\na = 1",
  'eslint/no-invalid-regexp': 'export const a = new RegExp("[")',
  'eslint/no-irregular-whitespace': 'export const a =\u00a01',
  'eslint/no-loss-of-precision': 'export const a = 9007199254740993',
  'eslint/no-misleading-character-class': 'export const a = /[👍]/',
  'eslint/no-new-native-nonconstructor': 'export const a = new Symbol("a")',
  'eslint/no-nonoctal-decimal-escape': 'f("\\8")',
  'eslint/no-obj-calls': 'export const a = Math()',
  'eslint/no-prototype-builtins': 'export const f = a => a.hasOwnProperty("b")',
  'eslint/no-redeclare': 'var a = 1\nvar a = 2\nexport { a }',
  'eslint/no-regex-spaces': 'export const a = /a  b/',
  'eslint/no-restricted-globals': 'export const a = Date.now()',
  'eslint/no-restricted-imports': "import { a } from 'svelte/internal/client'\nf(a)",
  'eslint/no-restricted-properties': 'export const a = Math.random()',
  'eslint/no-self-assign': 'let a = 1\na = a\nexport { a }',
  'eslint/no-setter-return': 'export const a = { set b(c) { return c } }',
  'eslint/no-shadow-restricted-names': 'export const f = undefined => undefined',
  'eslint/no-sparse-arrays': 'export const a = [1, , 2]',
  'eslint/no-this-before-super': 'export class A extends Map { constructor() { this.a = 1; super() } }',
  'eslint/no-unassigned-vars': 'let a\nexport const f = () => a',
  'eslint/no-undef': 'export const a = nowhere',
  'eslint/no-unexpected-multiline': 'const a = f\n(1)\nexport { a }',
  'eslint/no-unreachable': 'export function g() { return 1\nf() }',
  'eslint/no-unsafe-finally': 'export function g() { try { f() } finally { return 1 } }',
  'eslint/no-unsafe-negation': 'export const f = a => !a in {}',
  'eslint/no-unsafe-optional-chaining': 'export const f = a => (a?.b)()',
  'eslint/no-unused-expressions': 'a',
  'eslint/no-unused-labels': 'a: f()',
  'eslint/no-unused-private-class-members': 'export class A { #a = 1 }',
  'eslint/no-unused-vars': 'const a = 1',
  'eslint/no-useless-assignment': 'export function g() { let a = 1\nf(a)\na = 2 }',
  'eslint/no-useless-backreference': 'export const a = /\\1(a)/',
  'eslint/no-useless-catch': 'try { f() } catch (e) { throw e }',
  'eslint/no-useless-constructor': 'export class A { constructor() {} }',
  'eslint/no-useless-escape': 'export const a = "\\a"',
  'eslint/no-var': 'var a = 1\nexport { a }',
  'eslint/no-with': 'with (a) f()',
  'eslint/prefer-const': 'let a = 1\nexport { a }',
  'eslint/prefer-rest-params': 'export function g() { return arguments }',
  'eslint/prefer-spread': 'f.apply(undefined, a)',
  'eslint/preserve-caught-error': 'try { f() } catch (e) { throw new Error("a") }',
  'eslint/require-yield': 'export function* g() { f() }',
  'eslint/use-isnan': 'export const f = a => a === NaN',
  'eslint/valid-typeof': 'export const f = a => typeof a === "strnig"',
  'quorumble/synchronous': 'export const a = async () => 1',
  'typescript/await-thenable': 'await 1',
  'typescript/ban-ts-comment': '// @ts-ignore\nf()',
  'typescript/consistent-type-imports': "import { A } from './a'\nexport const f = (a: A) => a",
  'typescript/no-array-delete': 'export const a = [1]\ndelete a[0]',
  'typescript/no-base-to-string': 'export const a = String({})',
  'typescript/no-deprecated': '/** @deprecated */\nconst a = 1\nexport const b = a + 1',
  'typescript/no-duplicate-enum-values': 'export enum A { B = 1, C = 1 }',
  'typescript/no-duplicate-type-constituents': 'export type A = string | string',
  'typescript/no-dynamic-delete': 'const a: Record<string, number> = {}\ndelete a[String(1)]',
  'typescript/no-empty-object-type': 'export interface A {}',
  'typescript/no-explicit-any': 'export type A = any',
  'typescript/no-extra-non-null-assertion': 'export const f = (a: { b: 1 } | null) => a!!.b',
  'typescript/no-extraneous-class': 'export class A { static a = 1 }',
  'typescript/no-floating-promises': 'Promise.resolve(1)',
  'typescript/no-for-in-array': 'for (const a in [1]) f(a)',
  'typescript/no-implied-eval': 'setTimeout("1", 1)',
  'typescript/no-invalid-void-type': 'export type A = void | string',
  'typescript/no-meaningless-void-operator': 'void (() => undefined)()',
  'typescript/no-misused-new': 'export interface A { new (): A }',
  'typescript/no-misused-promises': 'if (Promise.resolve(1)) f()',
  'typescript/no-misused-spread': 'export const a = { ...new Map([[1, 2]]) }',
  'typescript/no-mixed-enums': 'export enum A { B = 1, C = "c" }',
  'typescript/no-namespace': 'export namespace A { export const a = 1 }',
  'typescript/no-non-null-asserted-nullish-coalescing': 'export const f = (a: { b: string | null }) => a.b! ?? "c"',
  'typescript/no-non-null-asserted-optional-chain': 'export const f = (a: { b: 1 } | null) => a?.b!',
  'typescript/no-require-imports': "import a = require('./a')\nf(a)",
  'typescript/no-this-alias': 'export class A { a() { const b = this\nreturn () => b } }',
  'typescript/no-unnecessary-boolean-literal-compare': 'export const f = (a: boolean) => a === true',
  'typescript/no-unnecessary-condition': 'export const f = (a: { b: 1 }) => a?.b',
  'typescript/no-unnecessary-template-expression': 'export const f = (a: string) => `${a}`',
  'typescript/no-unnecessary-type-arguments': 'const g = <A = number>(a: A) => a\ng<number>(1)',
  'typescript/no-unnecessary-type-assertion': 'export const f = (a: string) => a as string',
  'typescript/no-unnecessary-type-constraint': 'export type A<B extends unknown> = B[]',
  'typescript/no-unnecessary-type-conversion': 'export const f = (a: string) => String(a)',
  'typescript/no-unnecessary-type-parameters': 'export const f = <A>(a: A) => String(a)',
  'typescript/no-unsafe-argument': 'String.fromCharCode(JSON.parse("1"))',
  'typescript/no-unsafe-assignment': 'export const a = JSON.parse("1")',
  'typescript/no-unsafe-call': 'JSON.parse("1")()',
  'typescript/no-unsafe-declaration-merging': 'export interface A { a: 1 }\nexport class A {}',
  'typescript/no-unsafe-enum-assignment': 'enum A { B = 1 }\nexport const a: A = 1',
  'typescript/no-unsafe-enum-comparison': 'enum A { B = 1 }\nexport const f = (a: A) => a === 1',
  'typescript/no-unsafe-function-type': 'export type A = Function',
  'typescript/no-unsafe-member-access': 'f(JSON.parse("1").a)',
  'typescript/no-unsafe-return': 'export const g = (): string => JSON.parse("1")',
  'typescript/no-unsafe-unary-minus': 'export const g = (a: string) => -a',
  'typescript/no-useless-default-assignment': 'export const g = ({ a = 1 }: { a: number }) => a',
  'typescript/no-wrapper-object-types': 'export type A = String',
  'typescript/only-throw-error': 'throw 1',
  'typescript/prefer-as-const': "export const a = 'b' as 'b'",
  'typescript/prefer-literal-enum-member': 'const a = 1\nexport enum A { B = a }',
  'typescript/prefer-namespace-keyword': 'export module A { export const a = 1 }',
  'typescript/prefer-promise-reject-errors': 'await Promise.reject(1)',
  'typescript/prefer-reduce-type-parameter': 'export const a = [1].reduce((b, c) => [...b, c], [] as number[])',
  'typescript/prefer-return-this-type': 'export class A { a(): A { return this } }',
  'typescript/related-getter-setter-pairs': 'export interface A { get a(): string; set a(b: number) }',
  'typescript/require-array-sort-compare': '[2, 1].sort()',
  'typescript/restrict-plus-operands': 'export const f = (a: number) => a + "b"',
  'typescript/restrict-template-expressions': 'export const f = (a: object) => `b${a}`',
  'typescript/return-await': 'export async function g() { try { return Promise.resolve(1) } catch { return f() } }',
  'typescript/triple-slash-reference': '/// <reference path="./a" />\nf()',
  'typescript/unbound-method': 'class A { a() { return this } }\nexport const b = new A().a',
  'typescript/unified-signatures': 'export interface A { a(b: string): void; a(b: number): void }',
  'typescript/use-unknown-in-catch-callback-variable': 'await Promise.resolve(1).catch((a: Error) => f(a))'
}

/** Every rule that is enabled for at least one file. */
const ENABLED_RULES = [config, ...config.overrides].flatMap(({ rules }) =>
  Object.entries(rules).flatMap(([name, setting]) => (setting === 'off' ? [] : [name]))
)
/**
 * Rules whose samples need a special file, because they apply only to pure code, to plain
 * JavaScript or to non-strict scripts.
 */
const CORE_ONLY_RULES = [
  'eslint/no-restricted-globals',
  'eslint/no-restricted-properties',
  'quorumble/synchronous',
  'typescript/require-array-sort-compare'
]
const UNTYPED_RULES = Object.keys(config.overrides.find(({ env }) => env !== undefined)!.rules)
const SLOPPY_MODE_RULES = ['eslint/no-delete-var', 'eslint/no-nonoctal-decimal-escape', 'eslint/no-with']

const HOST_ACCESS = [
  'Date.now()',
  'new Date(0)',
  'performance.now()',
  'setTimeout(f, 1)',
  'setInterval(f, 1)',
  'queueMicrotask(f)',
  'fetch("/")',
  'crypto.getRandomValues(f)',
  'process.env.X',
  'window.x',
  'self.x',
  'globalThis.x',
  'console.log(1)',
  'navigator.onLine',
  'localStorage.x',
  'indexedDB.open("x")',
  'new WebSocket("x")',
  'new Worker("x")',
  'new TextEncoder()',
  'Buffer.from("x")',
  'new Intl.Collator()',
  '$inspect(1)'
]
const UNPORTABLE = ['Math.random()', 'Math.sin(1)', 'Math.pow(2, 3)', '"a".localeCompare("b")', '(1).toLocaleString()']
const PURE = ['src/core/chain', 'src/agent', 'src/node', 'src/sim', 'src/core/families/midnight']
const SYNCHRONOUS = ['src/core/example.ts', 'src/agent/example.ts', 'src/node/full/nodeCore.ts']
const ASYNC_CODE = [
  'export async function g() { return 1 }',
  'export const g = async () => 1',
  "export const g = () => import('./other')"
]
const WITH_CLOCK = [
  'src/sim/cli/main.ts',
  'src/sim/cli/fuzz.ts',
  'src/core/example.test.ts',
  'src/platform/browser/example.ts',
  'server/example.ts'
]
const PURITY_RULES = [
  'eslint/no-restricted-globals',
  'eslint/no-restricted-properties',
  'eslint/no-restricted-imports',
  'quorumble/synchronous'
]

const files = new Map<string, string>()
let fileCount = 0
/**
 * Adds a sample file to the lint run.
 * @returns its path
 */
function addFile(path: string, code: string): string {
  files.set(path, `${code}\n`)
  return path
}
const nextFileName = () => `example${fileCount++}.ts`
const pathForRule = (rule: string) => {
  const name = rule.replace('/', '-')
  if (SLOPPY_MODE_RULES.includes(rule)) return `scripts/${name}.cjs`
  return UNTYPED_RULES.includes(rule)
    ? `scripts/${name}.mjs`
    : `src/${CORE_ONLY_RULES.includes(rule) ? 'core' : 'app'}/${name}.ts`
}

const violations = Object.entries(VIOLATIONS).map(([rule, code]) => [rule, addFile(pathForRule(rule), code)] as const)
const pure = PURE.map(folder => ({
  folder,
  hostAccess: HOST_ACCESS.map(
    code => [code, addFile(`${folder}/${nextFileName()}`, `export const x = ${code}`)] as const
  ),
  unportable: UNPORTABLE.map(
    code => [code, addFile(`${folder}/${nextFileName()}`, `export const x = ${code}`)] as const
  ),
  node: addFile(
    `${folder}/${nextFileName()}`,
    "import { readFile } from 'node:fs/promises'\nexport const x = readFile"
  ),
  language: addFile(
    `${folder}/${nextFileName()}`,
    'export const x = Math.floor(7 / 2) + new Map([[1, 2n]]).size + Math.max(1, Number("3")) + [3, 1].sort((a, b) => a - b).length'
  )
}))
for (const path of SYNCHRONOUS)
  addFile(path, ASYNC_CODE.join('\n').replace('g = async', 'h = async').replace('g = () =>', 'i = () =>'))
for (const path of WITH_CLOCK) addFile(path, 'export const x = Date.now() + performance.now() + Math.random()')
const floatingPromiseCode =
  'async function later() { return 1 }\nlater()\nconst raw = JSON.parse("1")\nexport const x: string = raw.x'
addFile('src/core/forgotten.ts', floatingPromiseCode)
addFile('src/core/forgotten.test.ts', floatingPromiseCode)

/** The `[line, rule]` pairs that the linter reported for each file. */
const diagnostics = runLinter()

function runLinter(): Map<string, [string, string][]> {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-lint-'))
  addFile(
    'tsconfig.json',
    JSON.stringify({
      compilerOptions: { strict: true, target: 'es2023', module: 'esnext' },
      include: ['src'],
      exclude: ['**/*.test.ts']
    })
  )
  addFile('src/declared.d.ts', 'declare const a: unknown\ndeclare const f: (a?: unknown) => void')
  addFile('oxlint.config.mjs', `export { default } from ${JSON.stringify(pathToFileURL(CONFIG).href)}`)
  for (const [path, text] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  const [node = '', ...program] = toolCommand('oxlint')
  const { stdout, stderr } = spawnSync(
    node,
    [...program, '--type-aware', '-c', 'oxlint.config.mjs', '-f', 'unix', '.'],
    { cwd: folder, encoding: 'utf8' }
  )
  rmSync(folder, { recursive: true })
  const found = new Map<string, [string, string][]>()
  for (const [, path, line, plugin, rule] of stdout.matchAll(/^([^:\n]+):(\d+):.*\[\w+\/(\w+)\((\S+)\)\]$/gm)) {
    found.set(path!, [...(found.get(path!) ?? []), [line!, `${plugin}/${rule}`]])
  }
  if (found.size === 0) throw new Error(`oxlint reported no diagnostics. Its output was: ${stdout}${stderr}`)
  return found
}

/** Returns which of `rules` the linter reported for a file, in line order. */
const reportedRules = (path: string, rules: string[]) =>
  (diagnostics.get(path) ?? [])
    .filter(([, rule]) => rules.includes(rule))
    .sort(([a], [b]) => Number(a) - Number(b))
    .map(([, rule]) => rule)

it('this file has an example violation for every enabled lint rule', () => {
  expect(Object.keys(VIOLATIONS).sort()).toEqual([...new Set(ENABLED_RULES)].sort())
})

it.each(violations)('the lint rule %s reports its example violation', (rule, path) => {
  expect(reportedRules(path, [rule])).toContain(rule)
})

describe.each(pure)('the linter, for deterministic code in $folder,', ({ hostAccess, unportable, node, language }) => {
  it.each(hostAccess)('rejects access to the host environment through %s', (_, path) => {
    expect(reportedRules(path, PURITY_RULES)).toContain('eslint/no-restricted-globals')
  })

  it.each(unportable)('rejects the machine-dependent call %s', (_, path) => {
    expect(reportedRules(path, PURITY_RULES)).toEqual(['eslint/no-restricted-properties'])
  })

  it('rejects imports of Node.js modules', () => {
    expect(reportedRules(node, PURITY_RULES)).toEqual(['eslint/no-restricted-imports'])
  })

  it('allows deterministic built-in functions', () => {
    expect(reportedRules(language, PURITY_RULES)).toEqual([])
  })
})

it.each(SYNCHRONOUS)('the linter rejects asynchronous code in the file %s', path => {
  expect(reportedRules(path, PURITY_RULES)).toEqual(ASYNC_CODE.map(() => 'quorumble/synchronous'))
})

it.each(WITH_CLOCK)('the linter allows clocks and randomness in the file %s', path => {
  expect(reportedRules(path, PURITY_RULES)).toEqual([])
})

it('the linter reports floating promises in source and test files, but untyped values only in source files', () => {
  const lines = (path: string) =>
    diagnostics
      .get(path)!
      .map(([line, rule]) => `${line} ${rule.replace('typescript/', '')}`)
      .sort()
  expect(lines('src/core/forgotten.test.ts')).toEqual(['2 no-floating-promises'])
  expect(lines('src/core/forgotten.ts')).toEqual([
    '1 quorumble/synchronous',
    '2 no-floating-promises',
    '3 no-unsafe-assignment',
    '4 no-unsafe-assignment',
    '4 no-unsafe-member-access'
  ])
})
