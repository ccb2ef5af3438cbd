import { expect, it } from 'vitest'
import { ScriptReporter } from './scriptReporter.ts'

function textsOf(atHeight: (reporter: ScriptReporter, height: number) => void): string[] {
  const texts: string[] = []
  const reporter = new ScriptReporter(({ text }) => texts.push(text))
  for (let height = 1; height <= 500; height++) atHeight(reporter, height)
  return texts
}

it('reports a repeated error ever more rarely, and a different one at once', () => {
  const texts = textsOf((reporter, height) => reporter.error(height, `No block ${height}`, height === 50 ? 9 : 2))
  expect(texts).toEqual([
    'No block 1',
    'No block 10 (10 times so far)',
    'No block 50',
    'No block 101 (100 times so far)'
  ])
})

it('does not flood when every error is different', () => {
  expect(textsOf((reporter, height) => reporter.error(height, 'x'.repeat(height), 1))).toHaveLength(32 + 3)
})

it('reports a note only when it changes', () => {
  expect(textsOf((reporter, height) => reporter.note(height, height < 9 ? 'early' : 'late'))).toEqual(['early', 'late'])
})
