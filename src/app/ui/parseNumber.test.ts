import { describe, expect, it } from 'vitest'
import { AMOUNT, formatForInput, parseNumber, SHARE, wholeNumber } from './parseNumber.ts'

const valueOf = (text: string, rule = AMOUNT) => {
  const result = parseNumber(text, rule)
  return result.ok ? String(result.value) : null
}
const messageOf = (text: string, rule = AMOUNT) => {
  const result = parseNumber(text, rule)
  return result.ok ? null : result.message
}

describe('parsing an amount', () => {
  it.each([
    ['5', '5000'],
    [' 12.5 ', '12500'],
    ['2,5', '2500'],
    ['0,001', '1'],
    ['0.500', '500'],
    ['.5', '500'],
    ['5.', '5000'],
    ['1.2340', '1234'],
    ['1 000', '1000000'],
    ['1\u00A0000,50', '1000500'],
    ['1\u202F000\u202F000', '1000000000'],
    ["1'000", '1000000'],
    ['1’000.5', '1000500'],
    ['1,000,000', '1000000000'],
    ['1.000.000', '1000000000'],
    ['1,00,000', '100000000'],
    ['1,234.56', '1234560'],
    ['1.234,56', '1234560'],
    ['1234.567', '1234567'],
    ['１２', '12000'],
    ['000000000000001', '1000'],
    ['123456789012345.678', '123456789012345678']
  ])('parses %j as %s thousandths', (text, thousandths) => expect(valueOf(text)).toBe(thousandths))

  it.each([
    ['1,000', ['1000', '1']],
    ['1.000', ['1000', '1']],
    ['12.345', ['12345', '12.3450']]
  ])(
    'rejects the ambiguous amount %j, and accepts each alternative that the error message suggests',
    (text, alternatives) => {
      expect(messageOf(text)).toBe(
        `“${text}” could mean ${alternatives[0]!} or ${alternatives[1]!}. Enter the one that you mean.`
      )
      for (const alternative of alternatives) expect(valueOf(alternative)).not.toBeNull()
    }
  )

  it.each([
    '',
    ' ',
    '0',
    '0.000',
    '-1',
    '−1',
    '1.2345',
    '1e3',
    '.',
    'five',
    '10 00',
    '1 000 00',
    '1,000 000',
    '5 %',
    '1/2',
    '1234567890123456'
  ])('rejects the input %j as an invalid amount', text => expect(messageOf(text)).toContain('an amount above zero'))
})

describe('parsing a fraction', () => {
  it.each([
    ['0,3', '300'],
    ['70%', '700'],
    ['12,5 %', '125'],
    ['1.000', '1000'],
    ['1', '1000']
  ])('parses %j as %s thousandths', (text, thousandths) => expect(valueOf(text, SHARE)).toBe(thousandths))

  it.each(['70', '101%', '0.0001', '0.01%'])('rejects the input %j as an invalid fraction', text =>
    expect(messageOf(text, SHARE)).toBe('Enter a number from 0 to 1, with at most 3 decimal places.')
  )
})

describe('parsing a whole number', () => {
  const rule = wholeNumber(1, 100_000)
  it.each([
    ['1,500', '1500'],
    ['12.0', '12'],
    ['65 536', '65536']
  ])('parses the input %j as the whole number %s', (text, value) => expect(valueOf(text, rule)).toBe(value))

  it('rejects "1.000" as ambiguous when both 1 and 1000 are valid values', () =>
    expect(messageOf('1.000', rule)).toContain('1000 or 1.'))
  it.each(['2.5', '0', '100001'])('rejects the input %j as an invalid whole number', text =>
    expect(messageOf(text, rule)).toBe('Enter a whole number from 1 to 100000.')
  )
})

it.each([0n, 1n, 10n, 1_000n, 1_234n, 1_230n, 12_345n, 1_234_567n, 1_000_000n])(
  'round-trips %s thousandths through formatForInput and parseNumber',
  value => {
    expect(parseNumber(formatForInput(value, 3), { places: 3, min: 0n, max: 10n ** 12n })).toEqual({ ok: true, value })
  }
)
