/** @module-tag slow */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { root } from '../build/runCommand.ts'
import { loadRecord, saveRecord } from './longRunRecord.ts'
import { scaledTimeout } from './timeouts.ts'

it('reports, repeats and verifies the seeds of the latest run', { timeout: scaledTimeout(120_000) }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-long-run-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'record.json')
  const program = ['scripts/test/longRun.ts', '--record', file]
  const run = (flag: string) => spawnSync(process.execPath, [...program, flag], { cwd: root, encoding: 'utf8' })
  const batch = { scenario: 'short', flags: { family: 'chaos', minutes: 2 }, firstSeed: 1, seeds: 1 }

  saveRecord(file, new Map([[1, { batch, logHash: null, failure: 'FAIL  a bug that is now fixed' }]]))
  expect(run('--status').stdout).toBe('FAIL  a bug that is now fixed\n0 passed, 1 failed\n')
  expect(run('--again').stdout).toMatch(/\n1 passed, 0 failed\n$/)
  const { logHash, failure } = loadRecord(file).get(1)!
  expect(failure).toBeNull()

  saveRecord(file, new Map([[1, { batch, logHash: '00', failure }]]))
  expect(run('--verify')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining(`was 00 and is now ${logHash}`)
  })
})
