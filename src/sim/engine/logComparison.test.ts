import { expect, it } from 'vitest'
import { LogComparison } from './logComparison'
import { encodeRun } from './runFile'
import { faultyScenario } from '../testing/runs'

const header = encodeRun({ scenario: faultyScenario({ seed: 1 }), plan: [] })
const legacyHeader = JSON.stringify({ ...JSON.parse(header), recoveryRevision: undefined })
const events = [1, 2, 3].map(t => ({ t, n: 0, k: 'tick' }))
const [first, second, third] = events.map(event => JSON.stringify(event))

function* file(lines, unterminated) {
  yield* lines
  return unterminated
}

it.each([
  ['an equal log', [header, first, second, third], '', true, 'the same, 3 lines'],
  ['an equal log without a last line feed', [header, first, second], third, true, 'the same, 3 lines'],
  ['a log that ends within a line', [header, first], second.slice(0, 5), false, 'cut short'],
  ['a log that ends between lines', [header, first], '', false, 'cut short'],
  ['a changed log', [header, first, third, third], '', false, '1 lines of the log differ'],
  ['a longer log', [header, first, second, third, third], '', false, '1 lines of the log differ'],
  ['a changed log of an earlier release', [legacyHeader, first, third], '', true, 'earlier recovery rules'],
  ['a truncated log of an earlier release', [legacyHeader, third], '{"t"', false, 'cut short']
])(
  'comparing a replay with its saved event log gives the right verdict and message (the saved file holds %s)',
  (_, lines, unterminated, isAccepted, message) => {
    const log = new LogComparison(file(lines, unterminated))
    for (const event of events) log.compare(event)
    const verdict = log.finish()
    expect([verdict.isAccepted, verdict.lines.at(-1)]).toEqual([isAccepted, expect.stringContaining(message)])
  }
)
