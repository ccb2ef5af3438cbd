/** Interrupts a forced restart at each write of its evidence, and asks which of two copies may then sign. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { encodeWatermark } from '#node/storage/store/watermarkStore'
import { writeStamped } from '#platform/server/stampedFile'
import { printedErrors } from '../../testing/fullDisk.ts'
import { scratchFolder } from '../../testing/released.ts'
import { readOriginMark } from './originMark.ts'
import { OutsideCounts } from './outsideCounts.ts'
import { RestoreGuard } from './restoreGuard.ts'
import { consoleReporter } from '#platform/server/output'

/** Two copies as release 0.10.0 leaves them: `live` has 90 vote records, and `backup` has 50. */
async function twoCopies() {
  printedErrors()
  const top = scratchFolder()
  const stateDirectory = join(top, 'state')
  const sign = (name, promises) =>
    writeFileSync(join(top, name, 'promises/key'), encodeWatermark({ height: promises, promises, writer: 1 }))
  for (const name of ['live/node', 'live/promises', 'state/watermarks']) mkdirSync(join(top, name), { recursive: true })
  sign('live', 50)
  await writeStamped(join(top, 'live/node/origin'), {})
  cpSync(join(top, 'live'), join(top, 'backup'), { recursive: true })
  sign('live', 90)
  await writeStamped(join(stateDirectory, 'watermarks/key'), { votes: 90, isExact: true })

  /** Leaves the guard open, as a kill does. */
  async function maySign(name, forcesRestart = false) {
    const dataDirectory = join(top, name)
    const options = { dataDirectory, stateDirectory, forcesRestart }
    return !(await RestoreGuard.open(options, 'key', await readOriginMark(dataDirectory), consoleReporter)).isRestored
  }
  return { maySign }
}

it('reads the evidence of release 0.10.0', async () => {
  const { maySign } = await twoCopies()
  expect([await maySign('backup'), await maySign('live'), await maySign('live')]).toEqual([false, true, true])
})

const ORDERS = [
  ['live', 'backup'],
  ['backup', 'live']
]

it.each([
  ['before the outside count', 'live', false],
  ['after the outside count', 'backup', true]
])('a forced restart that ends %s leaves only "%s" able to sign', async (_, winner, isCounted) => {
  const { write } = OutsideCounts.prototype
  const spy = vi.spyOn(OutsideCounts.prototype, 'write')
  onTestFinished(() => spy.mockRestore())
  for (const order of ORDERS) {
    const { maySign } = await twoCopies()
    spy.mockImplementationOnce(async function (...args) {
      if (isCounted) await write.apply(this, args)
      throw new Error('killed')
    })
    await expect(maySign('backup', true)).rejects.toThrow('killed')
    for (const name of [...order, ...order]) expect([name, await maySign(name)]).toEqual([name, name === winner])
  }
})

it('a kill right after a forced restart keeps the choice, although the clock is then set back', async () => {
  const { maySign } = await twoCopies()
  await maySign('backup', true)
  expect([await maySign('live'), await maySign('backup')]).toEqual([false, true])
  const clock = vi.spyOn(Date, 'now').mockReturnValue(1)
  onTestFinished(() => clock.mockRestore())
  await maySign('live', true)
  expect([await maySign('backup'), await maySign('live')]).toEqual([false, true])
})
