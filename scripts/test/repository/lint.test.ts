/**
 * Checks this project's own lint rules, and that the configuration applies each rule where it
 * should. All sample files are linted in a single run.
 * @module-tag slow
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { describe, expect, it } from 'vitest'
import config from '../../../oxlint.config.ts'
import { toolCommand } from '../../build/runCommand.ts'

const CONFIG = fileURLToPath(new URL('../../../oxlint.config.ts', import.meta.url))

/** A violating snippet for each rule that this project wrote or gave options. */
const OWN_VIOLATIONS = {
  'eslint/eqeqeq': 'export const f = a => a == 1',
  'eslint/no-constant-condition': 'if (1) f()',
  'eslint/no-restricted-globals': 'export const a = Date.now()',
  'eslint/no-restricted-imports': "import { a } from 'svelte/internal/client'\nf(a)",
  'eslint/no-restricted-properties': 'export const a = Math.random()',
  'eslint/no-unused-vars': 'const a = 1',
  'import/extensions': "export { a } from './other'",
  'quorumble/synchronous': 'export const a = async () => 1',
  'typescript/require-array-sort-compare': '[2, 1].sort()',
  'typescript/restrict-plus-operands': 'export const f = (a: number) => a + "b"',
  'typescript/restrict-template-expressions': 'export const f = (a: object) => `b${a}`',
  'typescript/return-await': 'export async function g() { try { return Promise.resolve(1) } catch { return f() } }'
}
/** The other rules are enabled in groups, and one example shows that its group is in force. */
const VIOLATIONS = {
  ...OWN_VIOLATIONS,
  'eslint/no-console': 'console.log(1)',
  'eslint/no-debugger': 'debugger',
  'eslint/no-undef': 'export const a = nowhere',
  'typescript/no-explicit-any': 'export type A = any',
  'typescript/no-floating-promises': 'Promise.resolve(1)'
}

const OWN_RULES = [config, ...config.overrides].flatMap(({ rules }) =>
  Object.entries(rules).flatMap(([name, setting]) =>
    name.startsWith('quorumble/') || Array.isArray(setting) ? [name] : []
  )
)
/** Rules whose samples need a special file, because they apply only to pure code or to plain JavaScript. */
const CORE_ONLY_RULES = [
  'eslint/no-restricted-globals',
  'eslint/no-restricted-properties',
  'quorumble/synchronous',
  'typescript/require-array-sort-compare'
]
const UNTYPED_RULES = Object.keys(config.overrides.find(({ env }) => env !== undefined)!.rules)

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
const hostAccessInRoom = [
  'export const id = globalThis.process.pid',
  'export const x = process.env.X',
  'console.log(1)',
  "export { createServer } from 'node:http'"
].map(code => [
  code,
  addFile(`server/room/${nextFileName()}`, code),
  addFile(`server/listener/${nextFileName()}`, code)
])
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

it('this file has an example violation for every rule that this project wrote or gave options', () => {
  expect(Object.keys(OWN_VIOLATIONS).sort()).toEqual([...new Set(OWN_RULES)].sort())
})

it.each(violations)('the lint rule %s reports its example violation', (rule, path) => {
  expect(reportedRules(path, [rule])).toContain(rule)
})

it.each(hostAccessInRoom)('the linter rejects `%s` in a room, but not in the listener', (_, inRoom, inListener) => {
  expect(reportedRules(inRoom, PURITY_RULES)).toHaveLength(1)
  expect(reportedRules(inListener, PURITY_RULES)).toEqual([])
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
