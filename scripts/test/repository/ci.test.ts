/**
 * Tests .ci/run with a stub for npm.
 * @module-tag slow
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { root } from '../../build/runCommand.ts'

/** @param browsers the shell commands that the stub runs for `npm run test:browsers` */
function runCi({ browsers = 'echo "3 passed, 0 failed"' }) {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-ci-'))
  const npm = `case "$*" in --version) echo 11;; 'run test:browsers') ${browsers};; *) echo "ran $*"; echo '10 passed, 0 failed';; esac`
  writeFileSync(join(folder, 'npm'), `#!/bin/sh\n${npm}\n`, { mode: 0o755 })
  const { status, stdout } = spawnSync('bash', [join(root, '.ci/run')], {
    encoding: 'utf8',
    env: { PATH: [folder, process.env.PATH].join(delimiter) }
  })
  rmSync(folder, { recursive: true })
  return { status, stdout, lastLine: stdout.trimEnd().split('\n').at(-1) }
}

it('the workflow runs every shard', () => {
  const read = (path: string) => readFileSync(join(root, path), 'utf8')
  const shards = [...read('.github/workflows/ci.yml').matchAll(/--shard (\S+)/g)].map(([, shard]) => shard)
  expect(shards).toEqual(shards.map((_, index) => `${index + 1}/${shards.length}`))
  expect(shards).not.toEqual([])
})

describe.skipIf(process.platform === 'win32')('with bash', () => {
  it('the CI script adds up the test counts of its steps', () => {
    const { status, stdout, lastLine } = runCi({})
    expect([status, lastLine]).toEqual([0, '43 passed, 0 failed'])
    expect(stdout).toContain('ran run test:networks')
  })

  it('the CI script’s summary includes the command that reruns a failed step', () => {
    const { stdout } = runCi({ browsers: 'echo "To replay: this"; echo "1 passed, 2 failed"; exit 1' })
    expect(stdout.slice(stdout.indexOf('FAIL'))).toContain('To replay: this')
  })

  it.each([
    ['reports failures', 'echo "1 passed, 2 failed"; exit 1', '41 passed, 2 failed'],
    ['crashes', 'exit 1', '40 passed, 1 failed'],
    ['prints no summary', 'true', '40 passed, 1 failed'],
    ['exits with an error after a clean summary', 'echo "3 passed, 0 failed"; exit 1', '43 passed, 1 failed']
  ])('the CI script fails but still runs the later steps when an earlier step %s', (_, browsers, lastLine) => {
    expect(runCi({ browsers })).toMatchObject({ status: 1, lastLine })
  })
})
