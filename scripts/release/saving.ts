/** The ways in which editors and spreadsheets save a text. */
import fc from 'fast-check'

export const savings = fc.record({
  lineBreak: fc.constantFrom('\n', '\r\n'),
  ending: fc.constantFrom('\n', '', '\n\n'),
  encoding: fc.constantFrom('utf8', 'utf8', 'utf8 with a mark', 'latin1', 'utf16le')
})
export type Saving = typeof savings extends fc.Arbitrary<infer T> ? T : never

export function saved(text: string, { lineBreak, ending, encoding }: Saving): Buffer {
  const whole = (text + ending).replaceAll('\n', lineBreak)
  if (encoding === 'utf16le') return Buffer.from(`\ufeff${whole}`, 'utf16le')
  if (encoding === 'latin1' && !/[\u0100-\uffff]/.test(whole)) return Buffer.from(whole, 'latin1')
  return Buffer.from(encoding === 'utf8 with a mark' ? `\ufeff${whole}` : whole)
}

export function tableText(rows: readonly (readonly string[])[], separator: string, quotesAll: boolean): string {
  const cell = (text: string): string =>
    quotesAll || text.includes(separator.charAt(0)) || /["\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
  return rows.map(row => row.map(cell).join(separator)).join('\n')
}
