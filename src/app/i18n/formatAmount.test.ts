import { expect, it } from 'vitest'
import { formatAmount, formatBalance } from './formatAmount.ts'

it.each([
  ['0', '0'],
  ['1', '0.001'],
  ['1000', '1'],
  ['12500', '12.5'],
  ['123456789012345678', '123456789012345.678']
])('formats an amount of %s thousandths as %s', (thousandths, text) => expect(formatAmount(thousandths)).toBe(text))

it.each([
  ['1', '0.001'],
  ['98500', '98.5'],
  ['112900', '112.9'],
  ['2214999', '2,214.999']
])('shows a balance of %s thousandths as %s', (thousandths, text) => expect(formatBalance(thousandths)).toBe(text))
