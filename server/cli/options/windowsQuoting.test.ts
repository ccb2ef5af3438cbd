import { expect, it } from 'vitest'
import { repairWindowsQuoting } from './windowsQuoting.ts'

/** Each case has the command line, the arguments into which Windows splits it, and those that were meant. */
it.each([
  ['".\\my class\\"', ['.\\my class"'], ['.\\my class\\']],
  ['".\\my class\\" --runs 5', ['.\\my class" --runs 5'], ['.\\my class\\', '--runs', '5']],
  ['--runs 5 "C:\\"', ['--runs', '5', 'C:"'], ['--runs', '5', 'C:\\']],
  ['".\\a b\\" --out "c d.csv"', ['.\\a b" --out c', 'd.csv'], ['.\\a b\\', '--out', 'c d.csv']],
  ['".\\a b\\" ".\\c d\\" --csv', ['.\\a b" .\\c', 'd"', '--csv'], ['.\\a b\\', '.\\c d\\', '--csv']],
  ['"my class" --file ""', ['my class', '--file', ''], ['my class', '--file', '']]
])('understands %s on Windows', (_, received, meant) => {
  expect(repairWindowsQuoting(received, 'win32')).toEqual(meant)
})

it('keeps quotes on systems whose file names may contain them', () => {
  expect(repairWindowsQuoting(['the "best" one.js'], 'linux')).toEqual(['the "best" one.js'])
})
