import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import ts from 'typescript'
import { afterAll, expect, it } from 'vitest'
import { writeDeclarations } from './declarations.mjs'

const root = fileURLToPath(new URL('../..', import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'quorumble-types-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Type-checks a script with Node's module resolution and returns the error messages. */
function typeErrors(script: string): string[] {
  const file = join(folder, 'script.mts')
  writeFileSync(file, script)
  const options = {
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2023,
    types: []
  }
  return ts
    .getPreEmitDiagnostics(ts.createProgram([file], options))
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'))
}

it(
  'generates type declarations that let a sample script using the library pass type checking',
  { tags: 'slow' },
  () => {
    writeDeclarations([join(root, 'server/library/library.ts')], root, folder)
    const scriptWith = (line: string) =>
      `import { startNode } from './server/library/library.js'\nconst node = await startNode({ join: 'http://127.0.0.1:8080' })\n${line}`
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
  }
)
