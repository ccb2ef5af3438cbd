/**
 * Runs a user's test file under the common test runners. Their versions are locked in `runners/`,
 * apart from the project's own dependencies, because only one spec needs them.
 */
import { execFile } from 'node:child_process'
import { cp, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { environment, npm } from './installed.ts'
import { scaleTimeout } from './wait.ts'

/** The time after which a runner that hangs is ended. */
const RUN_MS = 120_000

export interface SetUp {
  name: string
  /** The test file's name, whose extension selects the module system. */
  file: string
  /** Node's arguments, which precede the file's name. */
  command: string[]
  /** The start of the file. It defines `fakeTime` and `restoreTime`. */
  head: string
  /** Further tests. */
  tail?: string
}

const REQUIRE = "const assert = require('node:assert/strict')\nconst { startTestnet } = require('quorumble')"
const IMPORT = "import assert from 'node:assert/strict'\nimport { startTestnet } from 'quorumble'"

const fakeTimeOf = (tool: 'jest' | 'vi'): string => `
const fakeTime = () => ${tool}.useFakeTimers({ now: 0 })
const restoreTime = () => ${tool}.useRealTimers()`

/** Time is faked before the start, and faked again, with a fixed date, while the testnet runs. */
const TEST = `
it('transfers, times out and stops while time is faked', async () => {
  fakeTime()
  const net = await startTestnet({ nodes: 2, accounts: 2, balance: 100, timeoutMs: ${RUN_MS} })
  try {
    const [from, to] = net.accounts
    const { fields } = await net.transfer({ from, to, amount: 1 })
    assert.deepEqual(fields, { to: to.publicKey, amount: '1' })
    restoreTime()
    fakeTime()
    const realNow = Date.now
    Date.now = () => 0
    await net.transfer({ from, to, amount: 1 }).finally(() => (Date.now = realNow))
    assert.equal(await net.balance(to), '102')
    for await (const block of net.nodes[0].finalBlocks(1)) if (block instanceof Object) break
    await assert.rejects(net.waitForHeight(1e6, { timeoutMs: 10 }), error => error instanceof Error && error.code === 'timeout')
  } finally {
    await net.stop()
    restoreTime()
  }
  assert.equal(net.nodes[0].running, false)
})`

const JEST = ['../node_modules/jest/bin/jest.js', '--no-watchman', '--testRegex=test', `--testTimeout=${RUN_MS}`]
const VITEST = ['../node_modules/vitest/vitest.mjs', 'run', '--globals', `--testTimeout=${RUN_MS}`]

export const SET_UPS: readonly SetUp[] = [
  {
    name: 'node:test with import',
    file: 'node.test.mjs',
    command: ['--test'],
    head: `${IMPORT}
import { it, mock } from 'node:test'
const fakeTime = () => mock.timers.enable()
const restoreTime = () => mock.timers.reset()`
  },
  {
    name: 'Mocha and Sinon with require',
    file: 'mocha.test.cjs',
    command: ['../node_modules/mocha/bin/mocha.js', `--timeout=${RUN_MS}`],
    head: `${REQUIRE}
const { install } = require('@sinonjs/fake-timers')
let clock
const fakeTime = () => (clock = install({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'setImmediate', 'Date', 'performance'] }))
const restoreTime = () => clock.uninstall()`,
    tail: `
it('says that a faked process.nextTick is the trouble', async () => {
  clock = install()
  await assert.rejects(startTestnet(), { code: 'fake-timers', message: /nextTick/ }).finally(restoreTime)
})
it('has every export of the library', async () => {
  const main = await import('./node_modules/quorumble/program/libraryMain.mjs')
  assert.deepEqual(Object.keys(require('quorumble')).sort(), Object.keys(main))
})`
  },
  { name: 'Jest with require', file: 'jest.test.cjs', command: JEST, head: REQUIRE + fakeTimeOf('jest') },
  {
    name: 'Jest and jsdom with import',
    file: 'jestDom.test.mjs',
    command: ['--experimental-vm-modules', ...JEST, '--env=jsdom'],
    head: `${IMPORT}\nimport { jest } from '@jest/globals'${fakeTimeOf('jest')}`
  },
  { name: 'Vitest', file: 'vitest.test.mjs', command: VITEST, head: IMPORT + fakeTimeOf('vi') },
  {
    name: 'Vitest and jsdom',
    file: 'vitestDom.test.mjs',
    command: [...VITEST, '--environment=jsdom'],
    head: IMPORT + fakeTimeOf('vi'),
    tail: `
it('leaves the memory of other buffers alone', async () => {
  const net = await startTestnet({ nodes: 2, accounts: 2, timeoutMs: ${RUN_MS} })
  // Small buffers share pools, so one of these lies at the start of almost every pool.
  const markers = []
  const timer = setInterval(() => markers.push(...Array.from({ length: 300 }, () => Buffer.allocUnsafe(32).fill(7))), 5)
  await net.waitForHeight(net.nodes[0].status().finalHeight + 10).finally(() => net.stop())
  clearInterval(timer)
  assert.equal(markers.filter(marker => marker.some(byte => byte !== 7)).length, 0)
})
it('says what to do about a feature that jsdom breaks', () =>
  assert.rejects(startTestnet({ data: 'unused' }), { code: 'dom-environment', message: /--pool=vmForks/ }))`
  },
  {
    name: 'Vitest and jsdom in a sandbox',
    file: 'vitestVm.test.mjs',
    command: [...VITEST, '--environment=jsdom', '--pool=vmForks'],
    head: IMPORT + fakeTimeOf('vi'),
    tail: `
it('attaches a node', async () => {
  const net = await startTestnet({ nodes: 1, accounts: 0, timeoutMs: ${RUN_MS} })
  await net.attach().finally(() => net.stop())
})`
  }
]

/** Installs the runners one level above the user's folder, where Node finds them. */
export async function installRunners(folder: string): Promise<void> {
  await cp(new URL('runners', import.meta.url), join(folder, '..'), { recursive: true })
  await npm(join(folder, '..'), 'ci', '--ignore-scripts')
}

/** @returns the runner's output if it fails or does not exit, and otherwise an empty string */
export async function runnerFailure(folder: string, { file, command, head, tail = '' }: SetUp): Promise<string> {
  await writeFile(join(folder, file), head + TEST + tail)
  const options = { cwd: folder, env: environment, timeout: Math.ceil(scaleTimeout(RUN_MS)) }
  return new Promise(resolve => {
    const child = execFile(process.execPath, [...command, file], options, (error, output) =>
      resolve(error === null && !child.killed ? '' : `${error?.message ?? 'It did not exit.'}\n${output}`)
    )
  })
}
