/**
 * Checks that every named numeric constant has a comment, and that docs/reference/limits.md is up
 * to date.
 * @module-tag slow
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { portableRelative } from '../build/portablePath.ts'
import { ConstantReader } from './constantReader.ts'
import { renderLimitsPage } from './limitsPage.ts'
import { root } from '../build/runCommand.ts'

/** Constants in test code need no comment. */
const SKIPPED = /\.test\.ts$|\/(contract|testing)\//

function sources(): string[] {
  return ['src', 'workers', 'server']
    .flatMap(folder => readdirSync(join(root, folder), { recursive: true, withFileTypes: true }))
    .filter(entry => entry.isFile() && /\.(ts|svelte)$/.test(entry.name))
    .map(entry => portableRelative(root, join(entry.parentPath, entry.name)))
    .filter(path => !SKIPPED.test(path))
    .sort()
}

it('every named numeric constant has an explanatory comment above it or its group (S10)', () => {
  const reader = new ConstantReader(root)
  const numbers = sources().flatMap(file => reader.numbersOf(file))
  const unexplained = numbers.filter(({ comment }) => comment.split(' ').filter(word => /\p{L}/u.test(word)).length < 3)
  expect(unexplained.map(({ file, name }) => `${file} ${name}`)).toEqual([])
  expect(numbers.length).toBeGreaterThan(1000)
})

it('docs/reference/limits.md matches the output of `npm run catalogue -- --write`', () => {
  expect(readFileSync(join(root, 'docs/reference/limits.md'), 'utf8')).toBe(renderLimitsPage(root))
})
