import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { renderGlossaryPage } from './glossaryPage'

it('docs/GLOSSARY.md matches the output of `npm run catalogue -- --write`', () => {
  expect(readFileSync(new URL('../../docs/GLOSSARY.md', import.meta.url), 'utf8')).toBe(renderGlossaryPage())
})
