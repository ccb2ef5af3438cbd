import { expect, it } from 'vitest'
import { nameToRegister } from './studentName'

it('numbers a name that is taken, unless the number would make it too long', () => {
  expect(nameToRegister('Anna', ['Anna', 'Anna 2'])).toBe('Anna 3')
  expect(nameToRegister('a'.repeat(64), ['a'.repeat(64)])).toBe('a'.repeat(64))
})

it.each(['An\u200Dna', 'Anna\uFE0F', 'Anna\u3164', 'Ａｎｎａ'])('takes %j for another Anna', name => {
  expect(nameToRegister(name, ['Anna', 'Anna\u00A02'])).toBe(`${name} 3`)
  expect(nameToRegister('Anna', [name])).toBe('Anna 2')
})
