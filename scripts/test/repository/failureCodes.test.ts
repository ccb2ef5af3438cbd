import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { projectFiles } from '../projectFiles.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const read = file => readFileSync(join(root, file), 'utf8')

const documented = read('docs/reference/failures.md')
  .match(/^\| `[^|]+/gm)
  .flatMap(cell => cell.match(/[a-z-]+/g))

it('gives a remedy for every failure code that the library and the testnet create', () => {
  const sources = projectFiles(root).filter(
    file => /^(src\/library|server\/(library|testnet))\//.test(file) && !/\.test\.|\/testing\//.test(file)
  )
  const codes = sources.flatMap(file => read(file).match(/(?<=(?:code: |(?:Join|Testnet)Error\(\s*)')[a-z-]+/g) ?? [])
  expect(codes).toEqual(expect.arrayContaining(['worker-blocked', 'data-mismatch']))
  expect(codes.filter(code => !documented.includes(code))).toEqual([])
})

it('has the same codes in the type as in the reference', () => {
  const typed = read('src/shared/failureCodes.ts').match(/(?<=[=|] ')[a-z-]+/g)
  expect(typed.toSorted()).toEqual(documented.toSorted())
})
