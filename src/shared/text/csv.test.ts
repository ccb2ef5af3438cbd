import { describe, expect, it } from 'vitest'
import { toCsv } from './csv.ts'

const cellOf = (text: string): string => toCsv([[text]]).slice(1, -2)

describe('toCsv', () => {
  it('writes a byte order mark, CRLF line ends, quoted text, bare numbers and empty cells', () => {
    expect(
      toCsv([
        ['Name', 'Score', 'Answer'],
        ['Zoë "Z", 李', -1.5, null]
      ])
    ).toBe('\ufeff"Name","Score","Answer"\r\n"Zoë ""Z"", 李",-1.5,\r\n')
  })

  it.each(['=1+1', '+A1', '-A1', '@SUM(A1)', '  =1', '＝1', '#N/A'])('keeps the formula %j as text', text => {
    expect(cellOf(text)).toBe(`"'${text}"`)
  })

  it.each([
    '007',
    '1.10',
    '123456789012',
    '-0',
    '-1+1',
    '2/3',
    '1e5',
    '50%',
    '$5',
    '12:30',
    '3 pm',
    'March 1',
    '1-Mar-24',
    '2024-01-02',
    'TRUE'
  ])('keeps the value %j as text', text => {
    expect(cellOf(text)).toBe(`"'${text}"`)
  })

  it.each(['Anna 2', 'May', '2 of 3', '10', '0', '-1', 'Yes; both do', 'two\nlines', ''])(
    'leaves %j unchanged',
    text => {
      expect(cellOf(text)).toBe(`"${text}"`)
    }
  )

  it('disarms a formula that would start a cell if the semicolon were the separator', () => {
    expect(cellOf('a;=1+1\n@b')).toBe(`"a;'=1+1\n'@b"`)
  })
})
