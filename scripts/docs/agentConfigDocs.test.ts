/**
 * Checks that the table in docs/reference/agents.md lists every configuration key with the range,
 * default and effect that the schema defines.
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { DEFAULT_CONFIG } from '#agent/config/config'
import { CONFIG_KEYS, configKeyPath } from '#agent/config/schema'
import type { ConfigKey, Effect } from '#agent/config/schema'

const EFFECT_TEXT: Record<Effect, string> = {
  'next-block': 'next own block',
  'next-height': 'next height',
  'next-start': 'next start'
}

function allowedValuesText({ kind }: ConfigKey): string {
  switch (kind.type) {
    case 'milli':
      return `${kind.min / 1000} … ${kind.max / 1000}${kind.unit === '' ? '' : ` ${kind.unit}`}`
    case 'integer':
      return `${kind.min} … ${kind.max}${kind.unit === '' ? '' : ` ${kind.unit}`}`
    case 'choice':
      return kind.options.join(', ')
    case 'choices':
      return 'a list of personalities'
    case 'personality':
      return `${kind.options.join(', ')}, or a table`
    case 'addresses':
      return `at most ${kind.max} multiaddrs`
    case 'toggle':
      return 'true, false'
    case 'text':
      return '1 to 64 characters'
  }
}

function defaultValueText(key: ConfigKey): string {
  const value = key.get(DEFAULT_CONFIG) as string | number | boolean | null | string[]
  if (value === null) return 'the node chooses'
  if (Array.isArray(value)) return 'none'
  return key.kind.type === 'milli' ? String(Number(value) / 1000) : String(value)
}

it('docs/reference/agents.md lists every configuration key with its range, default and effect', () => {
  const rows = CONFIG_KEYS.map(
    key =>
      `| \`${configKeyPath(key)}\` | ${allowedValuesText(key)} | ${defaultValueText(key)} | ${EFFECT_TEXT[key.effect]} |`
  )
  const text = readFileSync(new URL('../../docs/reference/agents.md', import.meta.url), 'utf8')
  const [firstSection = ''] = text.split('\n## ')
  const found = firstSection.split('\n').filter(line => line.startsWith('| `'))
  expect(found).toEqual(rows)
})
