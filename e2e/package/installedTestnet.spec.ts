/** Uses the testnet as a developer would, from the installed package. */
import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { install } from '../support/installed.ts'
import type { Installed } from '../support/installed.ts'
import { installRunners, runnerFailure, SET_UPS } from '../support/testRunners.ts'

describe('startTestnet in the installed package', () => {
  let installed: Installed
  beforeAll(async () => {
    installed = await install('npm pack')
  })
  afterAll(() => installed.remove())

  it('runs the example, prints nothing of its own and lets the process exit', async () => {
    const example = 'testnet.mjs'
    await copyFile(new URL(`../../docs/examples/${example}`, import.meta.url), join(installed.folder, example))
    expect(await installed.node(example)).toEqual({
      code: 0,
      output: expect.stringMatching(/^\d+ 1000005000\nhttp:\/\/127\.0\.0\.1:\d+ \d+\n$/) as string
    })
  })

  it('says so if it was loaded while timers were faked', async () => {
    const script =
      "require('node:test').mock.timers.enable(); require('quorumble').startTestnet().catch(error => console.log(error.code))"
    expect(await installed.node('--no-warnings', '-e', script)).toEqual({ code: 0, output: 'fake-timers\n' })
  })

  it('runs once the timers under which it was loaded are restored', async () => {
    const script = `const { timers } = require('node:test').mock
timers.enable()
const { startTestnet } = require('quorumble')
timers.reset()
startTestnet({ nodes: 1 }).then(async net => {
  timers.enable()
  console.log((await net.transfer({ from: net.accounts[0], to: net.accounts[1], amount: 1 })).kind)
  timers.reset()
  await net.stop()
})`
    expect(await installed.node('--no-warnings', '-e', script)).toEqual({ code: 0, output: 'transfer\n' })
  })

  describe('in a test runner', () => {
    beforeAll(() => installRunners(installed.folder))

    it.each(SET_UPS)('works with fake timers under $name', async setUp => {
      expect(await runnerFailure(installed.folder, setUp)).toBe('')
    })
  })
})
