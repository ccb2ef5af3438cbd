/** @module-tag slow */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { root, runCommand, toolCommand } from '../build/runCommand.ts'
import { summaryOf } from './summary.ts'
import { scaledTimeout } from './timeouts.ts'

it('counts each kind of failure, and prints a command that replays it', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'quorumble-reporter-'))
  const files = {
    'sum.test.ts':
      "describe('sums', () => { it('adds (1 + 1)', () => expect(1 + 1).toBe(3)) }); it('passes', () => {}); it.skip('waits', () => {})",
    'hook.test.ts':
      "describe('room', () => { beforeAll(() => { throw new Error('no server') }); it('joins', () => {}) })",
    'import.test.ts': "throw new Error('no module')",
    'page.spec.ts': "it('opens', () => { throw new Error('no page') })",
    'stray.test.ts':
      "it('leaves a rejection', async () => { Promise.reject(new Error('stray')); await new Promise(done => setTimeout(done, 50)) })"
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder.path, name), text)
  const run = async (...args: string[]) => {
    const options = ['--root', folder.path, '--globals', `--reporter=${join(root, 'scripts/test/reporter.ts')}`]
    const command = [...toolCommand('vitest'), 'run', ...options, ...args]
    return summaryOf(await runCommand(command, { timeoutMs: scaledTimeout(60_000) }), 'all')
  }

  const { passed, failed, replays } = await run()
  expect([passed, failed]).toEqual([2, 5])
  for (const replay of [
    'npm run test:unit -- sum.test.ts -t "adds .1 . 1."\n  # expected 2 to be 3',
    'npm run test:unit -- hook.test.ts\n  # no server (line 1)',
    'npm run test:unit -- import.test.ts\n  # no module',
    'npm run test:e2e -- page.spec.ts\n  # no page',
    '\n  # stray'
  ])
    expect(replays.join()).toContain(replay)
  expect(await run('sum.test.ts', '-t', 'adds .1 . 1.')).toMatchObject({ passed: 0, failed: 1 })
  expect(await run('sum.test.ts', '-t', 'misspelt'), 'a run without tests').toMatchObject({ passed: 0, failed: 1 })
})
