/** @module-tag slow */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { root, runCommand, toolCommand } from '../build/runCommand.ts'
import { scaledTimeout } from './timeouts.ts'

it('prints the failures of tests, hooks and imports with their stage and cause', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorumble-reporter-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const files = {
    'test.test.js': "it('adds', () => expect(1 + 1).toBe(3)); it('passes', () => {})",
    'hook.test.js':
      "describe('room', () => { beforeAll(() => { throw new Error('no server') }); it('joins', () => {}) })",
    'import.test.js': "throw new Error('no module')"
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
  const reporter = `--reporter=${join(root, 'scripts/test/progressReporter.ts')}`
  const command = [...toolCommand('vitest'), 'run', '--root', folder, '--globals', '--maxWorkers=1', reporter]
  const { ok, output } = await runCommand(command, {
    timeoutMs: scaledTimeout(60_000),
    env: { QUORUMBLE_STAGE: 'demo' }
  })
  expect(ok).toBe(false)
  const failures = output.split('FAIL  demo: ').slice(1).sort()
  expect(failures).toEqual([
    expect.stringMatching(/^hook\.test\.js\n[^]*no server/),
    expect.stringMatching(/^import\.test\.js\n[^]*no module/),
    expect.stringMatching(/^test\.test\.js > adds\n[^]*expected 2 to be 3/)
  ])
})
