/** @module-tag slow */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import ts from 'typescript'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { writeDeclarations } from './declarations.ts'
import { root } from './runCommand.ts'

const folder = mkdtempSync(join(tmpdir(), 'quorumble-types-'))
const LIBRARY = 'server/library/library'
const BROWSER_LIBRARY = 'src/library/browser/browser'

beforeAll(() => writeDeclarations([join(root, `${LIBRARY}.ts`), join(root, `${BROWSER_LIBRARY}.ts`)], root, folder))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Type-checks a script with Node's module resolution and returns the error messages. */
function typeErrors(script: string): string[] {
  const file = join(folder, 'script.mts')
  writeFileSync(file, script)
  const options = {
    strict: true,
    noEmit: true,
    noUncheckedIndexedAccess: true,
    skipLibCheck: true,
    paths: {
      quorumble: [join(folder, `${LIBRARY}.d.ts`)],
      'quorumble/browser': [join(folder, `${BROWSER_LIBRARY}.d.ts`)]
    },
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2023,
    types: []
  }
  return ts
    .getPreEmitDiagnostics(ts.createProgram([file], options))
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'))
}

it('generates type declarations that let a sample script using the library pass type checking', () => {
  const scriptWith = (line: string) =>
    `import { startNode } from 'quorumble'\nconst node = await startNode({ join: 'http://127.0.0.1:8080' })\n${line}`
  expect(
    typeErrors(
      scriptWith(
        'const height: number = node.status().room.terms.epochLength\nawait node.submit({ kind: "transfer", to: "ab", amount: String(height) })'
      )
    )
  ).toEqual([])
  expect(typeErrors(scriptWith('const height: string = node.status().height'))).toEqual([
    expect.stringContaining("'number' is not assignable to type 'string'")
  ])
  expect(typeErrors(scriptWith('await node.submit({ kind: "transfers", to: "ab" })'))).toEqual([
    expect.stringContaining('transfers')
  ])
})

it.each([
  ['0.6.0', 'b312a0f4'],
  ['0.7.0', '7d81f30b'],
  ['0.8.0', '3deaa5f0']
])('compiles a program that was written for release %s', (_, commit) => {
  const program = readFileSync(join(root, 'vectors/released', commit, 'types/consumer.mts'), 'utf8')
  expect(typeErrors(program)).toEqual([])
})

it('lets checkApp take an application whose actions have a type, and infers its state', () => {
  const scriptWith = (stateType: string) => `
    import { startTestnet } from 'quorumble'
    const net = await startTestnet()
    const apply = (sum: number, action: { add: number }) => sum + action.add
    const app = await net.nodes[0]!.app({ channel: 'sum', initial: 0, apply })
    const inferred = await net.checkApp(app)
    const state: ${stateType} = inferred
    await net.checkApp<number>(app)`
  expect(typeErrors(scriptWith('number'))).toEqual([])
  expect(typeErrors(scriptWith('string'))).toEqual([expect.stringContaining("'number' is not assignable")])
})
