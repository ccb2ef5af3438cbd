import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { personalityOf } from '#core/opinions/personalities'
import {
  validateDecision,
  MAX_HELD_BACK,
  MAX_MEMORY_LENGTH,
  MAX_NOTE_LENGTH,
  MAX_SCRIPT_MEME_LENGTH,
  MAX_TRANSFERS,
  MAX_GESTURES
} from './decision.ts'

const BOUNDS = { personality: personalityOf('lawful'), spendLeft: 1000 }
const KEY = 'ab'.repeat(32)
const validate = (answer: unknown) => validateDecision(JSON.stringify(answer), BOUNDS)

describe('validateDecision', () => {
  it('accepts an agent script’s decision that stays within the user’s limits', () => {
    expect(validate({ produce: true })).toEqual({
      ok: true,
      value: {
        produce: true,
        maxTransactions: null,
        ordering: null,
        weights: null,
        transfers: [],
        social: null,
        memory: null,
        note: ''
      }
    })
    const weights = { technical: 500, social: 300, meme: 200, extra: 0 }
    const full = {
      produce: false,
      maxTransactions: 3,
      order: 'own',
      weights,
      holdBack: [KEY],
      transfers: [{ to: KEY, amount: 1000 }],
      memory: { seen: [1] },
      note: 'x'
    }
    expect(validate(full)).toMatchObject({
      ok: true,
      value: { produce: false, maxTransactions: 3, ordering: 'own', weights, holdBack: [KEY], memory: '{"seen":[1]}' }
    })
  })

  it('accepts a decision with social actions and fills in its omitted fields', () => {
    const social = {
      meme: { text: 'gm', tags: ['calm'] },
      words: [{ to: KEY, what: 'oppose' }],
      answers: [{ alliance: KEY, accept: false }]
    }
    expect(validate({ produce: true, social })).toMatchObject({
      ok: true,
      value: {
        social: {
          meme: { text: 'gm', tags: ['calm'], references: [], targets: [] },
          words: social.words,
          answers: social.answers
        }
      }
    })
    expect(validate({ produce: true, social: {} })).toMatchObject({
      ok: true,
      value: { social: { meme: null, words: [], answers: [] } }
    })
  })

  it.each([
    [{ social: { meme: { square: null } } }, /^social\.meme\.square .* it is null$/],
    [{ social: { meme: { square: undefined, caption: 'Hello' } } }, /^social\.meme\.square .* undefined$/],
    [{ social: { meme: [3, 4] } }, /^social\.meme\.square /],
    [[3, 4], /such as \{ social: \{ meme: \{ square/],
    [{ social: { meme: { text: '' } } }, /^social\.meme\.text /]
  ])('blames the field that is at fault in %j', (decision, message) => {
    expect(validate(decision)).toMatchObject({ ok: false, detail: expect.stringMatching(message) })
  })

  it.each([
    ['a number instead of an object', 3],
    ['an array instead of an object', []],
    ['null instead of an object', null],
    ['a square with one number', { social: { meme: { square: [1] } } }],
    ['an unknown scene', { social: { meme: { scene: 'constructor' } } }],
    ['a meme with only a caption', { social: { meme: { caption: 'Hello' } } }],
    ['a produce field that is a string', { produce: 'yes' }],
    ['an unknown field', { produce: true, stake: 1 }],
    ['a fractional transaction limit', { produce: true, maxTransactions: 1.5 }],
    ['a negative transaction limit', { produce: true, maxTransactions: -1 }],
    ['an unknown order', { produce: true, order: 'random' }],
    ['a note that is too long', { produce: true, note: 'x'.repeat(MAX_NOTE_LENGTH + 1) }],
    ['a memory value that is too large', { produce: true, memory: 'x'.repeat(MAX_MEMORY_LENGTH) }],
    [
      'weights that do not add up to 1000',
      { produce: true, weights: { technical: 700, social: 200, meme: 100, extra: 1 } }
    ],
    [
      'weights too far from the configured ones',
      { produce: true, weights: { technical: 0, social: 0, meme: 0, extra: 1000 } }
    ],
    ['a name instead of a key to hold back', { produce: true, holdBack: ['DivaBot'] }],
    ['a key to hold back that is not in an array', { produce: true, holdBack: KEY }],
    ['too many keys to hold back', { produce: true, holdBack: Array(MAX_HELD_BACK + 1).fill(KEY) }],
    ['weights given as a string', { produce: true, weights: 'all' }],
    [
      'transfers that exceed the remaining spend limit',
      {
        produce: true,
        transfers: [
          { to: KEY, amount: 600 },
          { to: KEY, amount: 401 }
        ]
      }
    ],
    ['a transfer of zero', { produce: true, transfers: [{ to: KEY, amount: 0 }] }],
    ['a transfer to a name instead of a public key', { produce: true, transfers: [{ to: 'Moth', amount: 1 }] }],
    ['a transfer of a negative amount', { produce: true, transfers: [{ to: KEY, amount: -5 }] }],
    ['a social field that is a string', { produce: true, social: 'yes' }],
    ['an unknown social field', { produce: true, social: { marry: KEY } }],
    ['an empty meme', { produce: true, social: { meme: { text: ' ' } } }],
    ['a meme that is too long', { produce: true, social: { meme: { text: 'x'.repeat(MAX_SCRIPT_MEME_LENGTH + 1) } } }],
    ['a meme with an unknown field', { produce: true, social: { meme: { text: 'x', html: '<b>' } } }],
    [
      'a meme reference that is not an id',
      { produce: true, social: { meme: { text: 'x', references: ['the last one'] } } }
    ],
    ['a meme with five tags', { produce: true, social: { meme: { text: 'x', tags: ['a', 'b', 'c', 'd', 'e'] } } }],
    ['an unknown opinion', { produce: true, social: { judge: [{ conflict: KEY, choice: 'both' }] } }],
    [
      'too many opinions',
      { produce: true, social: { judge: Array.from({ length: 3 }, () => ({ conflict: KEY, choice: 'void' })) } }
    ],
    ['an unknown gesture', { produce: true, social: { words: [{ to: KEY, what: 'curse' }] } }],
    [
      'too many gestures',
      {
        produce: true,
        social: { words: Array.from({ length: MAX_GESTURES + 1 }, () => ({ to: KEY, what: 'support' })) }
      }
    ],
    [
      'an alliance answer that is not a boolean',
      { produce: true, social: { answers: [{ alliance: KEY, accept: 'perhaps' }] } }
    ],
    [
      'too many transfers',
      { produce: true, transfers: Array.from({ length: MAX_TRANSFERS + 1 }, () => ({ to: KEY, amount: 1 })) }
    ]
  ])('rejects an agent script’s decision in this case: %s', (_what, answer) =>
    expect(validate(answer)).toMatchObject({ ok: false, code: 'bad-decision' })
  )

  it('turns arbitrary script output into either a decision within the limits or a rejection', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.string(),
          fc.json(),
          fc.record({ produce: fc.boolean(), transfers: fc.json() }).map(value => JSON.stringify(value))
        ),
        text => {
          const result = validateDecision(text, BOUNDS)
          if (result.ok)
            expect(result.value.transfers.reduce((sum, { amount }) => sum + amount, 0)).toBeLessThanOrEqual(
              BOUNDS.spendLeft
            )
          else expect(result.code).toBe('bad-decision')
        }
      )
    )
  })
})

it.each([
  [{ meme: { square: [1, 1] } }, '“meme” is not a field of the decision. Put it directly in social'],
  [{ social: { memory: 1 } }, '“memory” is not a field of social. Put it directly in the decision'],
  [{ social: { meme: { sqare: [1, 1] } } }, '“sqare” is not a field of social.meme. Its fields are square, '],
  [{ social: { meme: { square: [NaN, 3] } } }, 'not [NaN or undefined,3]']
])('names the mistake in %j', (answer, detail) => {
  expect(validate(answer)).toMatchObject({ detail: expect.stringContaining(detail) })
})
