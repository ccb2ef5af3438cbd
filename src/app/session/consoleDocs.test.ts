import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { INTENT_SPECS } from '#node/intents/intents'
import { createConsoleApi } from './consoleApi.ts'
import type { Session } from './session.svelte.ts'

describe('docs/reference/console.md', () => {
  const page = readFileSync(new URL('../../../docs/reference/console.md', import.meta.url), 'utf8')
  const section = (heading: string): string => page.split(`## ${heading}\n`)[1]!.split('\n## ')[0]!
  /** Returns the cells of each table row, excluding the header. */
  const rows = (text: string): string[][] =>
    text
      .split('\n')
      .filter(line => line.startsWith('| `'))
      .map(line => line.split(' | ').map(cell => cell.replace(/^\| /, '')))
  const codes = (cell = ''): string[] => [...cell.matchAll(/`([^`]+)`/g)].map(match => match[1]!)

  it('documents every console command', () => {
    const documented = rows(section('Calls')).flatMap(([calls]) => codes(calls).map(call => call.split('(')[0]!))
    expect(documented.toSorted()).toEqual(Object.keys(createConsoleApi({} as Session)).toSorted())
  })

  it('documents every transaction kind and its fields', () => {
    const documented = rows(section('What can be submitted')).flatMap(([kinds, fields]) =>
      codes(kinds).map(kind => [kind, codes(fields)] as const)
    )
    expect(Object.fromEntries(documented)).toEqual(
      Object.fromEntries(Object.entries(INTENT_SPECS).map(([kind, { fields }]) => [kind, Object.keys(fields)]))
    )
  })
})
