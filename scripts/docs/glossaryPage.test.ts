import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { renderGlossaryPage } from './glossaryPage.ts'

it('docs/reference/glossary.md matches the output of `npm run catalogue -- --write`', () => {
  expect(readFileSync(new URL('../../docs/reference/glossary.md', import.meta.url), 'utf8')).toBe(renderGlossaryPage())
})
