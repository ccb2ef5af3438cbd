import { runInNewContext } from 'node:vm'
import { expect, it } from 'vitest'
import { instrument } from './conditions.ts'
import { applyEdits, parseModule } from './module.ts'

/** Returns what the code does as it is, and then with each condition forced. */
function outcomes(code: string): string[] {
  const text = `function run(act, yes, no) { act\n${code} }`
  const { edits, conditions, probe } = instrument(text, parseModule(text))
  return Array.from({ length: conditions.length + 1 }, (_, number) => {
    const done = []
    runInNewContext(`${applyEdits(text, edits)}; ${probe}(${number}); run(act, 1, 0)`, { act: step => done.push(step) })
    return done.join()
  })
}

it.each([
  ['no && act(1)', ['', '1']],
  ['yes && no && act(1)', ['', '1']],
  ['yes || act(1)', ['', '1']],
  ['no ? act(1) : act(2)', ['2', '1']],
  ['no && act(1) || act(2)', ['2', '2', '1']],
  ['return no && act(1)', ['', '1']],
  ['act(no && act(1))', ['0', '1,1']],
  // Saved counterexamples count the `if` as the first condition of this line.
  ['no && act(1); if (no) act(2)', ['', '2', '1']]
])('forces the conditions of %s', (code, expected) => {
  expect(outcomes(code)).toEqual(expected)
})
