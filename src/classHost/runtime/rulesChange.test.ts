import { expect, it } from 'vitest'
import { familyViews } from '#node/views/nodeViews'
import { rulesChangeIntent } from './rulesChange.ts'

const statusOf = (family, mode, rules) => ({
  family,
  mode,
  room: { blockIntervalMs: 2000, families: familyViews(rules) }
})

it('gives a class its backing again when it returns to midnight, if the room has the rules for it', () => {
  expect(rulesChangeIntent(statusOf('chaos', 'rotation', 10), { family: 'midnight' })).toMatchObject({ mode: 'backed' })
  expect(rulesChangeIntent(statusOf('chaos', 'rotation', 9), { family: 'midnight' })).not.toHaveProperty('mode')
  expect(rulesChangeIntent(statusOf('midnight', 'backed', 10), { family: 'chaos' })).not.toHaveProperty('mode')
})

it('keeps the mode when only the interval changes', () => {
  expect(rulesChangeIntent(statusOf('midnight', 'vrf', 10), { blockIntervalMs: 5000 })).toMatchObject({
    family: 'midnight',
    mode: 'vrf',
    blockIntervalMs: 5000
  })
})
