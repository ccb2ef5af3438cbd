import { expect, it } from 'vitest'
import { LogComparison } from './logComparison.ts'
import { encodeRun } from './runFile.ts'
import { faultyScenario } from '../testing/runs.ts'

const header = encodeRun({ scenario: faultyScenario({ seed: 1 }), plan: [] })
const legacyHeader = JSON.stringify({ ...JSON.parse(header), recoveryRevision: undefined })
const events = [
  { t: 1000, n: 0, k: 'tick' },
  { t: 2000, n: 0, k: 'final', h: 1, hash: 'aa' },
  { t: 60_000, n: 0, k: 'final', h: 2, hash: 'bb' }
]
const [first, second, third] = events.map(event => JSON.stringify(event))

function* file(lines, unterminated) {
  yield* lines
  return unterminated
}

it.each([
  ['an equal log', [header, first, second, third], '', true, 'the same, 3 lines'],
  ['an equal log without a last line feed', [header, first, second], third, true, 'the same, 3 lines'],
  [
    'an equal log with spaces',
    [header, first.replaceAll(':', ': '), ' ', second, third],
    '',
    true,
    'the same, 3 lines'
  ],
  ['a log that ends within a line', [header, first], second.slice(0, 5), false, 'cut short: the file ends at line 3'],
  ['a log that ends within its first event', [header], first.slice(0, 5), false, 'cut short'],
  ['a log that ends between lines', [header, first], '', false, 'line 2, after 1.0 s of the run’s 60.0 s'],
  ['a changed log', [header, '', first, third, third], '', false, `line 4\n  file: ${third}\n  now:  ${second}`],
  ['a line that is no event', [header, first, 'null', third], '', false, 'first differs at line 3'],
  ['a longer log', [header, first, second, third, third], '', false, 'now:  the run has ended'],
  ['another block', [header, first, second, third.replace('bb', 'cc')], '', false, 'agree up to block #1'],
  ['the same chain from an earlier release', [legacyHeader, second, third], '', true, 'same; last final block: #2 bb'],
  ['an earlier release’s log that ends within a line', [legacyHeader, third], '{"t"', false, 'cut short'],
  ['an earlier release’s log that ends between lines', [legacyHeader, second], '', false, 'cut short']
])(
  'comparing a replay with its saved event log gives the right verdict and message (the saved file holds %s)',
  (_, lines, unterminated, isAccepted, message) => {
    const log = new LogComparison(file(lines, unterminated))
    for (const event of events) log.compare(event)
    const verdict = log.finish()
    expect([verdict.isAccepted, verdict.lines.join('\n')]).toEqual([isAccepted, expect.stringContaining(message)])
  }
)

it('accepts a run without a log', () => {
  const log = new LogComparison(file([], header))
  for (const event of events) log.compare(event)
  expect(log.finish()).toEqual({ isAccepted: true, lines: [] })
})

it.each([
  ['', 'The file is empty.'],
  [header.slice(0, 50), 'cut short'],
  ['\u001F\uFFFD\u0008', 'gunzip'],
  ['{"quorumble":"recording","version":2}', 'Replay it with "quorumble --replay"'],
  ['name,score', 'Give a file that --export or --shrink wrote']
])('says what is wrong with a file that holds %j', (text, message) => {
  expect(() => new LogComparison(file([], text))).toThrow(message)
})
