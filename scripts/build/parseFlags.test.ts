import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'

const script = fileURLToPath(new URL('../test/check.ts', import.meta.url))

it.each([
  ['--olny', 2, "Unknown option '--olny'. Options: --only VALUE\n"],
  ['--only', 2, "Option '--only <value>' argument missing. Options: --only VALUE\n"],
  ['lint', 2, "Unexpected argument 'lint'. Options: --only VALUE\n"],
  ['--help', 0, 'Options: --only VALUE\n']
])('a script answers %s with one line', (argument, code, output) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [script, argument], { encoding: 'utf8' })
  expect([status, `${stdout}${stderr}`]).toEqual([code, output])
})
