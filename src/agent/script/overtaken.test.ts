import { expect, it } from 'vitest'
import { wasOvertaken } from './overtaken.ts'

const view = {
  social: {
    memes: [
      { id: 'open', answered: false },
      { id: 'done', answered: true }
    ],
    alliances: [
      { id: 'open', state: 'offered-to-me' },
      { id: 'done', state: 'active' }
    ],
    conflicts: [
      { id: 'open', mayJudge: true },
      { id: 'done', mayJudge: false }
    ]
  }
}

it.each([
  ['react', 'meme', 'already-reacted'],
  ['react', 'meme', 'reactions-closed'],
  ['accept-alliance', 'alliance', 'already-signed'],
  ['accept-alliance', 'alliance', 'not-open'],
  ['decline-alliance', 'alliance', 'unknown-alliance'],
  ['judge', 'conflict', 'already-voted'],
  ['judge', 'conflict', 'opinions-closed']
])('excuses %s of a %s with %s only if the view showed it as open', (kind, field, code) => {
  expect(wasOvertaken({ kind, [field]: 'open' }, code, view)).toBe(true)
  expect(wasOvertaken({ kind, [field]: 'done' }, code, view)).toBe(false)
  expect(wasOvertaken({ kind, [field]: 'open' }, 'insufficient-balance', view)).toBe(false)
})
