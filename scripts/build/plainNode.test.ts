/**
 * Vitest and Vite accept imports that Node refuses, such as `?raw` or JSON without its attribute.
 * @module-tag slow
 */
import { spawnSync } from 'node:child_process'
import { globSync, mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it } from 'vitest'
import { root } from './runCommand.ts'

/** Node links all imports before it runs any. The first one throws, so the file itself never runs. */
const LINKER = `
  import { json } from 'node:stream/consumers'
  const STOP = 'data:text/javascript,throw new Error("linked")'
  for (const url of await json(process.stdin))
    await import('data:text/javascript,' + encodeURIComponent(\`import '\${STOP}'; import "\${url}"\`)).catch(error => {
      if (error.message !== 'linked') console.log(url, error.message)
    })
  process.exit(0)
`

function problemsIn(files: string[]): string {
  const input = JSON.stringify(files.map(file => pathToFileURL(resolve(root, file))))
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', LINKER], {
    input,
    encoding: 'utf8'
  })
  expect(status, stderr).toBe(0)
  return stdout
}

it('Node alone can load every script, benchmark and file of the server', () => {
  const files = globSync('{bench,model,scripts,server,src/sim/cli}/**/*.ts', { cwd: root, exclude: ['**/*.test.ts'] })
  expect(files.length).toBeGreaterThan(100)
  expect(problemsIn(files)).toBe('')
})

it.each([
  ["import './missing'", /Cannot find module/],
  ["import { Stats, PathLike } from 'node:fs'", /does not provide an export named 'PathLike'/],
  ['enum Colour {}', /enum is not supported/]
])('notices that Node refuses %s', (code, problem) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'quorumble-link-'))
  const file = join(folder.path, 'sample.mts')
  writeFileSync(file, code)
  expect(problemsIn([file])).toMatch(problem)
})
