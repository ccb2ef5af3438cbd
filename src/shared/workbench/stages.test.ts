import { describe, expect, it } from 'vitest'
import { scoreStages, SINGLE_STAGE } from './stages.ts'

const STAGES = [
  { name: 'Calm', points: 0.1, attacks: [] },
  { name: 'Crashes', points: 0.2, attacks: ['crash'] },
  { name: 'Restarts', points: 3, attacks: ['restart'] },
  { name: 'Both', points: 4, attacks: ['crash', 'restart'] },
  { name: 'Everything', points: 10 }
]
const PASS = {
  violation: null,
  error: null,
  scenario: null,
  settings: { model: 'crash', nodes: 3, goal: 'value' },
  attacks: ['loss', 'crash', 'restart']
}
const failing = (...faults) => ({ ...PASS, violation: 'agreement', scenario: { seed: 1, twins: [], faults } })
const CRASH = failing({ kind: 'crash', node: 0, at: 0, until: null })
const LOSS = failing({ kind: 'partition', side: [0], at: 0, until: 9, releaseAt: null })
const TIMEOUT = { ...PASS, settings: null, error: { code: 'timeout' } }

describe('the score', () => {
  it.each([
    ['a pass', PASS, {}, 17.3, []],
    ['a syntax error', { ...PASS, settings: null, error: { code: 'syntax' } }, {}, 0, []],
    ['a failure without faults', failing(), {}, 0, []],
    ['a failure after a crash', CRASH, {}, 3.1, ['', 'restart']],
    ['a failure that hides an easier one', LOSS, { crash: CRASH }, 3.1, ['', 'crash', 'restart']],
    ['a protocol that is too expensive for restarts', TIMEOUT, { restart: TIMEOUT }, 0.3, ['', 'crash', 'restart']],
    ['a protocol that is always too expensive', TIMEOUT, { '': TIMEOUT }, 0, ['']]
  ])('of %s needs only the searches that are still open', async (_, whole, results, score, expected) => {
    const searches = []
    const scored = await scoreStages(STAGES, whole, async attacks => {
      searches.push(attacks.join())
      return results[attacks.join()] ?? PASS
    })
    expect([scored.score, scored.maxScore, searches]).toEqual([score, 17.3, expected])
  })

  it('is all or nothing without stages', async () => {
    for (const [whole, score] of [
      [PASS, 100],
      [CRASH, 0],
      [TIMEOUT, 0]
    ])
      expect(await scoreStages(SINGLE_STAGE, whole, expect.unreachable)).toMatchObject({ score, maxScore: 100 })
  })
})
