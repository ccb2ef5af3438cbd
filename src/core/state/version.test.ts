import { expect, it } from 'vitest'
import { featuresOf, FIRST_VERSION, RULES_VERSION, STATE_VERSION } from './version.ts'

const namesIn = (version: number) => Object.entries(featuresOf(version)).flatMap(([name, has]) => (has ? [name] : []))

it('gives the oldest rules no feature, each later version more, and the latest all', () => {
  expect(namesIn(STATE_VERSION)).toEqual([])
  for (let version = STATE_VERSION; version < RULES_VERSION; version++)
    expect(namesIn(version + 1).length).toBeGreaterThan(namesIn(version).length)
  expect(namesIn(RULES_VERSION)).toEqual(Object.keys(FIRST_VERSION))
})

it('answers for a version that this release does not know, which a stored state may name', () => {
  expect(featuresOf(RULES_VERSION + 1)).toEqual(featuresOf(RULES_VERSION))
})
