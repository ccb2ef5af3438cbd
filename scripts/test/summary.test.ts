import { expect, it } from 'vitest'
import { formatSummary, summaryOf } from './summary.ts'

it.each([
  ['1 passed, 1 failed\nmore\n5 passed, 2 failed\n', false, { passed: 5, failed: 2, replays: ['all'] }],
  ['5 passed, 0 failed', true, { passed: 5, failed: 0, replays: [] }],
  ['5 passed, 0 failed', false, { passed: 5, failed: 1, replays: ['all'] }],
  ['no summary', true, { passed: 0, failed: 1, replays: ['all'] }]
])('reads the output %j of a command (succeeded: %s)', (output, ok, summary) =>
  expect(summaryOf({ ok, output }, 'all')).toEqual(summary)
)

it('passes the replay commands of a part on unchanged', () => {
  const printed = formatSummary({ passed: 3, failed: 2, replays: ['one\n  # why', 'two'] })
  expect(formatSummary(summaryOf({ ok: false, output: `log\n${printed}\nmore` }, 'all'))).toBe(printed)
})
