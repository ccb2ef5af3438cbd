import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { encode } from '#core/encoding/codec'
import { Block } from '#core/schema'
import type { Stored } from '#node/ports'
import { scaledTimeout } from '#scripts/test/timeouts'
import { fakeStatus } from '../testing/fakeNode.ts'
import { scratchFolder } from '../testing/released.ts'
import { startWatchedServer } from '../testing/watchedServer.ts'
import { ClockReporter, warnOfClockStep } from './clockReporter.ts'
import { DAY_MS, MINUTE_MS } from './roughDuration.ts'

describe('the reports on the clock', () => {
  it('name a difference from room time once, and its end', () => {
    const reporter = new ClockReporter()
    const reports = [0, 4, 10, 11, 4, 6, 0, -180].map(
      minutes => reporter.update({ ...fakeStatus, roomAheadMs: minutes * MINUTE_MS })[0]
    )
    expect(reports).toEqual([
      undefined,
      undefined,
      expect.stringContaining('10 minutes ahead'),
      undefined,
      undefined,
      undefined,
      expect.stringContaining('agrees'),
      expect.stringContaining('3 hours behind')
    ])
  })

  it('name a step of a year, but not a week of sleep', () => {
    const reporter = new ClockReporter()
    const reports = [100, 107, 472, 472].flatMap(days => reporter.update({ ...fakeStatus, at: days * DAY_MS }))
    expect(reports).toEqual([expect.stringContaining('moved 365 days ahead, to 1971-04-18 00:00 UTC')])
  })
})

it('gives an operator at a terminal time to stop a start that is far ahead of the chain', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const printed = vi.fn()
  const report = { warn: printed, isAttended: true }
  const stored = { blocks: [{ bytes: encode(Block, Block.defaultValue()) }] } as Stored
  await warnOfClockStep(stored, 7 * DAY_MS, report)
  expect(printed).not.toHaveBeenCalled()

  const start = vi.fn()
  void warnOfClockStep(stored, 365 * DAY_MS, report).then(start)
  await vi.advanceTimersByTimeAsync(9000)
  expect(printed).toHaveBeenCalledWith(expect.stringContaining('press Ctrl-C within 10 s'))
  expect(start).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(1000)
  expect(start).toHaveBeenCalled()
})

it(
  'warns a server that starts a year ahead, explains the dates once its clock is corrected, and has a remedy that works',
  { tags: 'slow', timeout: scaledTimeout(120_000) },
  async () => {
    const data = scratchFolder()
    const realNow = Date.now
    const clock = vi.spyOn(Date, 'now')
    onTestFinished(() => clock.mockRestore())
    async function run(daysAhead: number, ...args: string[]) {
      clock.mockImplementation(() => realNow() + daysAhead * DAY_MS)
      const server = await startWatchedServer(data, ['--block-interval', '200', ...args])
      await server.node.finalAbove(server.node.status().finalHeight + 2)
      const newest = await server.node.block(server.node.status().finalHeight)
      if (!newest.ok) throw new Error(newest.message)
      return { ...server, datedDaysAhead: Math.abs(Math.round((newest.value.timestamp - realNow()) / DAY_MS)) }
    }

    await (await run(0)).stop()
    const ahead = await run(365)
    expect(ahead.output()).toContain("365 days after the room's newest block")
    await ahead.stop()

    const corrected = await run(0)
    expect(corrected.datedDaysAhead).toBe(365)
    const [, remedy] = await corrected.prints(/dated 365 days ahead[^]*restart the server with (--[\w-]+)/)
    expect(Math.round((await corrected.metric('room_time_offset_seconds')) / 86_400)).toBe(365)
    await corrected.stop()

    const renewed = await run(0, remedy!)
    expect(renewed.datedDaysAhead).toBe(0)
    expect(renewed.output()).not.toContain('clock')
  }
)
