import { mkdtemp, rm, truncate } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { plotSeedAt } from '#agent/plotting'
import { plotRoot } from '#core/families/spacetime/plot'
import { toHex } from '#core/encoding/bytes'
import { plotFolderName } from '#node/plots/plotStorage'
import { openServerPlots, startPlotThread } from './plotThread.ts'
import { PAGE_FUNCTION } from '#core/plots/leafFunctions'
import { consoleReporter } from '#platform/server/output'

const owner = new Uint8Array(32).fill(7)
const LEAVES = 1 << 13
let folder
beforeAll(async () => void (folder = await mkdtemp(join(tmpdir(), 'quorumble-plots-'))))
afterAll(() => rm(folder, { recursive: true }))

const waitUntilComplete = async thread => {
  for (;;) {
    const [plot] = await thread.plots()
    if (plot.state === 'whole') return plot
    await new Promise(resolve => setTimeout(resolve, 20))
  }
}

it(
  'a worker thread produces proofs from a proof-of-space plot, even after the plot’s file is truncated and the thread is restarted',
  { tags: 'slow', timeout: 60_000 },
  async () => {
    expect(await openServerPlots(folder, owner, true, consoleReporter), 'no plots are stored yet').toBeNull()
    const first = await openServerPlots(folder, owner, false, consoleReporter)
    expect(await first.thread.open(owner)).toBe('disk')
    await first.thread.make(plotSeedAt(1), LEAVES)
    const { name, root, bytes } = await waitUntilComplete(first.thread)
    expect(root).toBe(toHex(plotRoot(owner, plotSeedAt(1), LEAVES, PAGE_FUNCTION)))
    const challenge = new Uint8Array(32).fill(1)
    const [answer] = await first.thread.answer(
      [{ challenge, difficulty: 256 * 64, sampling: { kind: 'full' } }],
      [root]
    )
    first.end()
    await truncate(join(folder, plotFolderName(owner), name), bytes - 1000)
    const second = await openServerPlots(folder, owner, true, consoleReporter)
    await second.thread.open(owner)
    expect(
      await second.thread.answer([{ challenge, difficulty: 256 * 64, sampling: { kind: 'full' } }], [root])
    ).toEqual([answer])
    await second.thread.check(name)
    expect(await second.thread.plots()).toMatchObject([
      { name, root, repairedParts: expect.any(Number), problem: null }
    ])
    second.end()
  }
)

it('rejects waiting and later calls when the thread dies of an error, and prints the cause', async () => {
  const errorLog = vi.spyOn(console, 'error').mockImplementation(() => undefined)
  const unref = vi.spyOn(Worker.prototype, 'unref')
  const { thread, end } = startPlotThread(folder, consoleReporter)
  onTestFinished(() => void vi.restoreAllMocks())
  const waiting = thread.plots()
  end()
  unref.mock.contexts[0].emit('error', new Error('out of memory'))
  const message = /^The plot thread has failed \(out of memory\)\. Restart/
  await expect(waiting).rejects.toThrow(message)
  await expect(thread.free()).rejects.toThrow(message)
  expect(errorLog.mock.calls).toEqual([[expect.stringMatching(message)]])
})
