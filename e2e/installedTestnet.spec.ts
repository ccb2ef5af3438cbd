/** Runs the testnet example as a developer would, against the installed package. */
import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { install } from './support/installed'

describe('startTestnet in the installed package', () => {
  it('runs the example, prints nothing of its own and lets the process exit', async () => {
    const installed = await install('npm pack')
    onTestFinished(() => installed.remove())
    const example = 'testnet.mjs'
    await copyFile(new URL(`../docs/examples/${example}`, import.meta.url), join(installed.folder, example))
    expect(await installed.node(example)).toEqual({
      code: 0,
      output: expect.stringMatching(/^\d+ 1000005000\nhttp:\/\/127\.0\.0\.1:\d+ \d+\n$/) as string
    })
  })
})
