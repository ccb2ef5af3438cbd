import { createRequire } from 'node:module'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { packageImportPath } from './packageImports.ts'
import { root } from './runCommand.ts'

it.each([
  '#core/result',
  '#app/i18n',
  '#app/i18n/en',
  '#app/App.svelte',
  '#app/lab/playhead.svelte.js',
  '#scripts/build/setup'
])('resolves %s as Node does', specifier => {
  expect(join(root, packageImportPath(specifier))).toBe(createRequire(import.meta.url).resolve(specifier))
})

it.each(['./result', 'svelte', '#/lab', '#wall'])('does not take %s for a package import', specifier => {
  expect(packageImportPath(specifier)).toBeNull()
})
