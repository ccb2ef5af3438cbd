/** @module-tag slow */
import { describe, expect, it } from 'vitest'
import { AS_WRITTEN } from '../../../sim/asWritten/index'
import { Random } from '../../../sim/random'
import { Anew } from './anew'

const platform = { fastVerify: null, trustOwn: true }
const MOST_TRIED = 60
const api = {
  asWritten: async ({ asWritten, seed }) => {
    const rule = AS_WRITTEN.find(({ id }) => id === asWritten)
    if (rule === undefined) return { ok: false, message: 'There is no such rule.' }
    const written = rule.run(false, seed, platform).failed
    return { ok: true, value: { failed: { written, sound: written && rule.run(true, seed, platform).failed } } }
  }
}

describe('FailingSeedSearch', () => {
  const rules = AS_WRITTEN.map(({ id }) => id)
  it.each(rules)('finds a seed with which the flawed rule %s fails and its sound version does not', async rule => {
    const random = new Random(7)
    const anew = new Anew(api, rule, below => random.below(below))
    let runs = 0
    const seed = await anew.run(tried => {
      runs = tried
      anew.isOn = tried < MOST_TRIED
    })
    expect(seed, `no failing seed in ${runs} runs`).not.toBeNull()
    expect((await api.asWritten({ asWritten: rule, seed })).value.failed).toEqual({ written: true, sound: false })
  })

  it('returns null when stopped, and throws the simulator’s error for an unknown rule', async () => {
    const anew = new Anew({ asWritten: async () => ({ ok: true, value: { failed: { written: false, sound: false } } }) }, 'x', () => 0)
    expect(await anew.run(tried => (anew.isOn = tried < 3))).toBeNull()
    await expect(new Anew(api, 'none', () => 0).run(() => undefined)).rejects.toThrow('There is no such rule.')
  })
})
