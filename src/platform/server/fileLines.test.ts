import { constants } from 'node:buffer'
import { closeSync, mkdtempSync, openSync, rmSync, truncateSync, writeFileSync, writeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { readLines } from './fileLines.ts'

const folder = mkdtempSync(join(tmpdir(), 'quorumble-lines-'))
const file = join(folder, 'lines')
afterAll(() => rmSync(folder, { recursive: true }))

function read(text: string | Buffer) {
  writeFileSync(file, text)
  const lines = readLines(file)
  const finished: string[] = []
  let next = lines.next()
  for (; next.done !== true; next = lines.next()) finished.push(next.value)
  return [finished, next.value]
}

it('yields whole lines regardless of where the read chunks end', () => {
  // The character takes three bytes, so chunk boundaries fall inside it.
  const long = '€'.repeat(800_000)
  expect(read(`a\n\n${long}\n${long}b\nend`)).toEqual([['a', '', long, `${long}b`], 'end'])
  expect(read('')).toEqual([[], ''])
  expect(read('a\n')).toEqual([['a'], ''])
})

it.each([
  ['UTF-8', text => Buffer.from(text)],
  ['UTF-16LE', text => Buffer.from(text, 'utf16le')],
  ['UTF-16BE', text => Buffer.from(text, 'utf16le').swap16()]
])('reads %s with a byte order mark and Windows line endings', (_, encode) => {
  // U+010A contains the byte of a line feed in UTF-16.
  const long = 'Ċ🙂'.repeat(200_000)
  expect(read(encode(`\uFEFFZoë\r\n${long}\r\nend`))).toEqual([['Zoë', long], 'end'])
})

it('reads a file that is longer than the maximum string length', { tags: 'slow' }, () => {
  const [lines, bytes] = [19, 32 * 2 ** 20]
  expect(lines * bytes).toBeGreaterThan(constants.MAX_STRING_LENGTH)
  writeFileSync(file, '')
  const handle = openSync(file, 'r+')
  for (let line = 1; line <= lines; line++) writeSync(handle, '\n', line * bytes - 1)
  closeSync(handle)
  let read = 0
  for (const { length } of readLines(file)) read += length + 1
  expect(read).toBe(lines * bytes)
})

it('rejects a file without line breaks before it exhausts memory', () => {
  writeFileSync(file, '')
  truncateSync(file, 2 ** 40)
  expect(() => readLines(file).next()).toThrow('longer than 64 MiB')
})
