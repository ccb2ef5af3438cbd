import { describe, expect, it } from 'vitest'
import { countSummary, countVitest, describeSlowestFiles, replayCommandsFor, sumCounts } from './testResults.ts'

const file = (status: string, ...tests: string[]) => ({
  status,
  assertionResults: tests.map(each => ({ status: each }))
})

describe('countVitest', () => {
  it('counts each test once', () => {
    const report = {
      testResults: [file('passed', 'passed', 'passed', 'skipped'), file('failed', 'failed', 'passed', 'todo')]
    }
    expect(countVitest(report, false)).toEqual({ passed: 3, failed: 1, skipped: 2 })
  })

  it('counts a file that could not be loaded as a failure', () => {
    expect(countVitest({ testResults: [file('failed'), file('passed', 'passed')] }, false)).toEqual({
      passed: 1,
      failed: 1,
      skipped: 0
    })
  })

  it('counts a failure when a hook fails after all tests have passed', () => {
    expect(countVitest({ testResults: [file('failed', 'passed')] }, false)).toEqual({
      passed: 1,
      failed: 1,
      skipped: 0
    })
  })

  it('counts a failure if the report is missing, or if the run failed without a failed test', () => {
    expect(countVitest(null, true)).toEqual({ passed: 0, failed: 1, skipped: 0 })
    expect(countVitest({}, true)).toEqual({ passed: 0, failed: 1, skipped: 0 })
    expect(countVitest({ testResults: [file('passed', 'passed')] }, false)).toEqual({
      passed: 1,
      failed: 1,
      skipped: 0
    })
  })
})

it.each([
  ['1 passed, 1 failed\nmore\n5 passed, 2 failed\n', false, 5, 2],
  ['5 passed, 0 failed', true, 5, 0],
  ['5 passed, 0 failed', false, 5, 1],
  ['no summary', true, 0, 1]
])(
  'countSummary reads the pass and fail counts from the command output %j (command succeeded: %s)',
  (output, exitedCleanly, passed, failed) => {
    expect(countSummary(output, exitedCleanly)).toMatchObject({ passed, failed })
  }
)

it('sumCounts adds up the counts of all stages', () => {
  expect(
    sumCounts([
      { passed: 1, failed: 0, skipped: 2 },
      { passed: 3, failed: 4, skipped: 0 }
    ])
  ).toEqual({ passed: 4, failed: 4, skipped: 2 })
})

describe('run summary', () => {
  const test = (fullName: string, status: string) => ({ fullName, status })
  const report = {
    testResults: [
      {
        name: '/q/src/a.test.ts',
        status: 'failed',
        startTime: 1000,
        endTime: 13_000,
        assertionResults: [
          { ...test("R5: it's (so) fast", 'failed'), failureMessages: ['Error: too slow\n    at a.test.ts:1'] },
          test('b', 'passed')
        ]
      },
      { name: '/q/src/b.test.ts', status: 'failed', startTime: 1000, endTime: 81_000, assertionResults: [] },
      {
        name: '/q/src/c.test.ts',
        status: 'passed',
        startTime: 1000,
        endTime: 1000,
        assertionResults: [test('c', 'passed')]
      }
    ]
  }

  it('lists the slowest files first, and leaves out fast ones', () => {
    expect(describeSlowestFiles(report, '/q')).toEqual(['  80 s  src/b.test.ts', '  12 s  src/a.test.ts'])
  })

  it('gives a rerun command and the failure reason for each failed test, and a rerun command for each file that failed to load', () => {
    expect(replayCommandsFor(report, '/q', 'npm run test:unit --')).toEqual([
      `npm run test:unit -- src/a.test.ts -t "R5: it's .so. fast"\n  # Error: too slow (line 1)`,
      'npm run test:unit -- src/b.test.ts'
    ])
  })

  it('gives a replay command for the whole file if its tests cannot run alone', () => {
    expect(replayCommandsFor(report, '/q', 'run', { wholeFiles: true })).toEqual([
      "run src/a.test.ts\n  # R5: it's (so) fast: Error: too slow (line 1)",
      'run src/b.test.ts'
    ])
  })

  it('lists no slow files and no rerun commands if the test run wrote no report', () => {
    expect(describeSlowestFiles(null, '/q')).toEqual([])
    expect(replayCommandsFor(null, '/q', 'npm run test:unit --')).toEqual([])
  })
})
