import { expect, it } from 'vitest'
import { nameProblem, onChainNote } from './nameFeedback.ts'

it.each([
  ['a'.repeat(65), /too long. Shorten it to 64/],
  ['\u3164\u200B', /Type a name/],
  ['An\u202Ena', /type the name again/],
  ['Anna \uF8FF', /Remove it/],
  [`A${'\u0301\u0302'.repeat(5)}`, /Remove some/]
])('gives a remedy for the name %j', (name, remedy) => {
  expect(nameProblem(name)).toMatch(remedy)
  expect(onChainNote(name)).toBe('')
})

it('says what the chain stores only if that differs from the name', () => {
  expect(onChainNote(' Zoe\u0308 ')).toBe('')
  expect(onChainNote('李'.repeat(11))).toBe(`The chain has room for 32 bytes, so it stores “${'李'.repeat(10)}”.`)
  expect(onChainNote('علی\u200Cرضا')).toMatch(/joiners, so it stores “\u2068علیرضا\u2069”/)
})
