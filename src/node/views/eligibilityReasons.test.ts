import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { ReasonCode } from '#shared/views/status'
import { reasonOf } from './eligibilityReasons.ts'

/** One example of each reason why a node cannot propose, with realistic arguments. */
const REASONS = [
  reasonOf('eligible'),
  reasonOf('not-registered', true),
  reasonOf('alone'),
  reasonOf('syncing', 'final block 3 of 9'),
  reasonOf('not-synced', '3 blocks behind the network.'),
  reasonOf('no-turn'),
  reasonOf('no-seat', 32, 460),
  reasonOf('no-quorum', { present: 1, weight: 4, needed: 3 }),
  reasonOf('called', 'Lighthouse'),
  reasonOf('left', false),
  reasonOf('resting'),
  reasonOf('penalised'),
  reasonOf('store-doubtful'),
  reasonOf('light'),
  reasonOf('fork')
]

it('gives a distinct, complete sentence for each reason why a node cannot propose', () => {
  const codes: Record<ReasonCode, string> = Object.fromEntries(
    REASONS.map(({ reason, reasonCode }) => [reasonCode, reason])
  ) as never
  expect(new Set(Object.values(codes)).size).toBe(REASONS.length)
  for (const sentence of Object.values(codes)) expect(sentence).toMatch(/^\S.*\.$/)
})

it('defines the sentences for the reason codes in only one file', () => {
  const root = join(import.meta.dirname, '../../..')
  const files = ['src', 'workers', 'server'].flatMap(folder =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter(name => /\.(ts|svelte)$/.test(name))
      .map(name => join(root, folder, name))
  )
  const definingFiles = files.filter(file => /'(store-doubtful|not-synced|no-turn)':/.test(readFileSync(file, 'utf8')))
  expect(definingFiles.map(file => file.slice(root.length + 1))).toEqual([join('src/node/views/eligibilityReasons.ts')])
})
