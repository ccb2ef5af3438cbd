/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { FLAWED_RULES } from '#sim/flawedRules/index'
import { Random } from '#sim/engine/random'
import { FailingSeedSearch } from './failingSeedSearch.ts'

const platform = { fastVerify: null, trustOwn: true }
const MAX_RUNS = 60
/** Which rules failed in each trial so far, by rule and seed. */
const trials = new Map()
const api = {
  asWritten: async ({ asWritten: ruleId, seed }) => {
    const rule = FLAWED_RULES.find(({ id }) => id === ruleId)
    if (rule === undefined) return { ok: false, message: 'There is no such rule.' }
    const written = rule.run(false, seed, platform).failed
    const failed = { written, sound: written && rule.run(true, seed, platform).failed }
    trials.set(`${ruleId} ${seed}`, failed)
    return { ok: true, value: { failed } }
  }
}

describe('FailingSeedSearch', () => {
  const rules = FLAWED_RULES.map(({ id }) => id)
  it.each(rules)(
    'finds a simulation seed with which the flawed rule %s fails and its corrected version does not',
    async rule => {
      const random = new Random(7)
      const search = new FailingSeedSearch(api, rule, below => random.below(below))
      let runs = 0
      const seed = await search.run(tried => {
        runs = tried
        search.isRunning = tried < MAX_RUNS
      })
      expect(seed, `no failing seed in ${runs} runs`).not.toBeNull()
      expect(trials.get(`${rule} ${seed}`)).toEqual({ written: true, sound: false })
    }
  )

  it('returns null when the seed search is stopped, and throws when the flawed rule is unknown', async () => {
    const search = new FailingSeedSearch(
      { asWritten: async () => ({ ok: true, value: { failed: { written: false, sound: false } } }) },
      'x',
      () => 0
    )
    expect(await search.run(tried => (search.isRunning = tried < 3))).toBeNull()
    await expect(new FailingSeedSearch(api, 'none', () => 0).run(() => undefined)).rejects.toThrow(
      'There is no such rule.'
    )
  })
})
