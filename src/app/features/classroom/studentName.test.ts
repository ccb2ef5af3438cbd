import { expect, it } from 'vitest'
import { nameProblem, nameToRegister } from './studentName'

it.each(['Anna', 'a'.repeat(32), 'я'.repeat(16), ` ${'李'.repeat(10)} `, 'e\u0301'.repeat(16)])(
  'accepts the name “%s”, which fits into 32 bytes',
  name => expect(nameProblem(name)).toBe('')
)

it.each([
  ['a'.repeat(33), /too long/],
  ['李'.repeat(11), /too long/],
  ['  ', /Type your name/],
  ['An\u200Bna', /invisible/]
])('says what is wrong with the name “%s”', (name, problem) => expect(nameProblem(name)).toMatch(problem))

it('numbers a name that is taken, unless the number would make it too long', () => {
  expect(nameToRegister('Anna', ['Anna', 'Anna 2'])).toBe('Anna 3')
  expect(nameToRegister('a'.repeat(32), ['a'.repeat(32)])).toBe('a'.repeat(32))
})
