/**
 * Tests which plots are read when there is not enough time for all of them.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { plotSeedAt } from '#agent/plotting'
import { toHex } from '#core/encoding/bytes'
import { scanLeavesFast } from '#core/plots/fastScan'
import { plotPages } from '#core/plots/pages'
import { MemoryFolder } from '../runtime/plots/memoryFolder.ts'
import { sortByPriority, PlotRecord, describePlotStats } from './plotRecord.ts'
import { PlotService } from '../runtime/plots/plotService.ts'

const owner = new Uint8Array(32).fill(5)
const LEAVES = 1 << 13
const question = number => ({ challenge: new Uint8Array(32).fill(number), difficulty: 0, sampling: { kind: 'full' } })

/**
 * Creates plots with individual read times. The clock advances only during reads.
 * @param readTimesMs the duration of one read for each plot, or null to make its reads fail
 */
async function createTimedPlots(readTimesMs) {
  const folder = new MemoryFolder()
  const names = []
  let now = 0
  let reads = 0
  const { open } = folder
  folder.open = async name => {
    const number = names.push(name) - 1
    const handle = await open.call(folder, name)
    const read = async (...wanted) => {
      reads++
      now += Number(readTimesMs[number])
      if (readTimesMs[number] === null) throw new Error('Bad sector.')
      return handle.read(...wanted)
    }
    return { ...handle, read }
  }
  const thread = new PlotService({
    folderOf: async () => folder,
    yieldToEventLoop: () => new Promise(resolve => setImmediate(resolve)),
    now: () => now,
    spawnHelper: () => ({
      thread: {
        pages: async (...wanted) => plotPages(...wanted),
        scan: async (...wanted) => scanLeavesFast(...wanted)
      },
      end: () => undefined
    }),
    gpuGenerator: async () => null,
    gpuScanner: async () => null
  })
  await thread.open(owner)
  for (const number of readTimesMs.keys()) await thread.make(plotSeedAt(number), LEAVES)
  while ((await thread.plots()).some(({ state }) => state !== 'whole'))
    await new Promise(resolve => setImmediate(resolve))
  const roots = (await thread.plots()).map(({ root }) => root)
  return { thread, roots, reads: () => reads }
}

describe("an agent's proof-of-space plot files", () => {
  it('are read fastest first, and the slowest are skipped when time runs short', async () => {
    const { thread, roots } = await createTimedPlots([30, 45, 1])
    // Read every plot once to measure its speed.
    expect(await thread.answer([question(1)], roots)).not.toContain(null)
    const known = await thread.plots()
    expect(known.map(({ rank, reads, missed }) => [rank, reads, missed])).toEqual([
      [2, 1, 0],
      [3, 1, 0],
      [1, 1, 0]
    ])
    expect(known[2].bytesPerSecond / known[0].bytesPerSecond).toBeCloseTo(30, 3)
    for (let i = 2; i < 6; i++)
      expect(
        await thread.answer([question(i)], roots, 50),
        'the plots that were read still give an answer'
      ).not.toContain(null)
    expect((await thread.plots()).map(({ reads, missed }) => [reads, missed])).toEqual([
      [5, 0],
      [1, 4],
      [5, 0]
    ])
    expect((await thread.plots()).reduce((sum, { proofs }) => sum + proofs, 0)).toBe(5)
  })

  it('are scanned earlier after being skipped many times, so that none is starved', () => {
    const [first, second] = [{ record: new PlotRecord() }, { record: new PlotRecord() }]
    first.record.read(1000, 10)
    second.record.read(1000, 15)
    expect(sortByPriority([second, first])).toEqual([first, second])
    for (let i = 0; i < 9; i++) second.record.miss()
    expect(sortByPriority([second, first])).toEqual([second, first])
    second.record.read(1000, 15)
    expect(sortByPriority([second, first])).toEqual([first, second])
  })

  it('are read last while their reads fail', () => {
    const [broken, slow, unknown] = [new PlotRecord(), new PlotRecord(), new PlotRecord()].map(record => ({ record }))
    slow.record.read(1, 1000)
    for (let i = 0; i < 99; i++) broken.record.noteReadError()
    expect(sortByPriority([broken, slow, unknown])).toEqual([unknown, slow, broken])
    broken.record.read(1000, 1)
    expect(sortByPriority([slow, broken])).toEqual([broken, slow])
  })

  it('still report their last read error while there is no time to read them again', async () => {
    const ms = [1, 30]
    const { thread, roots } = await createTimedPlots(ms)
    ms[0] = null
    const errors = async () => (await thread.plots()).map(({ problem, missed }) => [problem, missed])
    expect(await thread.answer([question(1)], roots)).not.toContain(null)
    expect(await errors()).toEqual([
      ['Disk access failed: Error: Bad sector.', 1],
      [null, 0]
    ])
    expect(await thread.answer([question(2)], roots, 20)).not.toContain(null)
    expect(await errors()).toEqual([
      ['Disk access failed: Error: Bad sector.', 2],
      [null, 0]
    ])
  })

  it('are read only once for a challenge that serves both to prove disk space and to propose a block', async () => {
    const { thread, roots, reads } = await createTimedPlots([1])
    const [withShares] = await thread.answer([{ ...question(1), difficulty: 256 * 64 }], roots)
    const before = reads()
    expect(await thread.answer([question(1)], roots)).toEqual([withShares])
    expect(reads()).toBe(before)
    expect(
      await thread.answer([{ ...question(1), difficulty: 256 * 32 }], roots),
      'a lower difficulty yields more shares'
    ).not.toEqual([withShares])
  })

  it('yield a proof for each of two challenges that share one timeout', async () => {
    const { thread, roots } = await createTimedPlots([10, 10])
    const answers = await thread.answer([question(1), question(2)], roots, 100)
    expect(answers.every(answer => answer?.proof != null)).toBe(true)
    expect(roots).toContain(toHex(answers[1].proof.root))
  })

  it('have their statistics summarised in one sentence', () => {
    const stats = { rank: 1, reads: 41, missed: 2, proofs: 12, wins: 3, bytesPerSecond: 91_400_000 }
    expect(describePlotStats(stats, true)).toBe(
      'Read 41 times since start-up at 91 MB/s, gave your best answer 12 times, produced 3 blocks, missed a challenge twice, first in reading order.'
    )
    expect(describePlotStats({ ...stats, reads: 1, missed: 0, wins: 0 }, false)).toBe(
      'Read once since start-up at 91 MB/s, produced no blocks.'
    )
    expect(describePlotStats({ ...stats, reads: 0, missed: 0 }, true)).toBeNull()
  })
})
