import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { FLAWED_RULES } from '#sim/flawedRules/index'
import { renderRuleCells } from './flawedRulesPage.ts'

it('docs/reference/flawed-rules.md has a row for every flawed rule', () => {
  const page = readFileSync(new URL('../../docs/reference/flawed-rules.md', import.meta.url), 'utf8')
  expect(FLAWED_RULES.map(renderRuleCells).filter(cells => !page.includes(cells))).toEqual([])
})
