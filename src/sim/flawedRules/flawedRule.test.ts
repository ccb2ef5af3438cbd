/**
 * The runs of each rule's stored seed are checked in the lab's flaws.test.ts, which also records them.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { FLAWED_RULES } from './index.ts'
import { formatOutcome } from './report.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, trustOwn: true }

describe('flawed rules inserted into the real consensus families', () => {
  const shipped = FLAWED_RULES.flatMap(rule =>
    Object.entries(rule.shipped).map(([family, seed]) => ({
      name: `${rule.id} on ${family}, seed ${seed}`,
      entry: rule,
      family,
      seed
    }))
  )
  it.each(shipped)(
    'the simulation "$name" fails with the flawed rule but not with the correct rule',
    ({ entry: rule, family, seed }) => {
      const flawed = rule.run(false, seed, { ...platform, family })
      expect(flawed.failed, formatOutcome(rule, flawed).join('; ')).toBe(true)
      const sound = rule.run(true, seed, { ...platform, family })
      expect(sound.failed, formatOutcome(rule, sound).join('; ')).toBe(false)
      expect(sound.violation).toBeNull()
    }
  )
})

describe('flawed rules', () => {
  it('the flawed rule that lets nodes approve only their own block finalises nothing, whereas the correct rule reaches a quorum', () => {
    const rule = FLAWED_RULES.find(each => each.id === 'own-block-only')!
    expect(rule.run(false, rule.storedSeed, platform).measurements).toMatchObject({ approvals: 1, heights: 0 })
    const sound = rule.run(true, rule.storedSeed, platform).measurements
    expect(sound.approvals).toBeGreaterThanOrEqual(3)
    expect(sound.heights).toBeGreaterThan(20)
  })

  it('give the same outcome for the same seed', () => {
    const rule = FLAWED_RULES.find(each => each.id === 'revote-without-lock')!
    expect(rule.run(false, 5, platform)).toEqual(rule.run(false, 5, platform))
  })

  it('have unique ids', () => {
    const ids = FLAWED_RULES.map(({ id }) => id)
    expect(new Set(ids).size).toBe(ids.length)
  })
})
