import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { projectFiles } from '../projectFiles.mjs'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const read = file => readFileSync(join(root, file), 'utf8')

it('gives a remedy for every failure code that src/library creates', () => {
  const sources = projectFiles(root).filter(file => file.startsWith('src/library/') && !/test/.test(file))
  const codes = sources.flatMap(file => read(file).match(/(?<=(?:code: |JoinError\(\s*)')[a-z-]+/g) ?? [])
  const listed = read('docs/reference/FAILURES.md')
    .match(/^\| `[^|]+/gm)
    .join()
  expect(codes).toContain('worker-blocked')
  expect(codes.filter(code => !listed.includes(`\`${code}\``))).toEqual([])
})
