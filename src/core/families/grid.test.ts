import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Header } from '../schema.ts'
import { featuresOf, FIRST_VERSION } from '../state/version.ts'
import type { WorldState } from '../state/worldState.ts'
import { createNetwork, TEST_TIME } from '../testing/network.ts'
import { checkGridTimestamp, firstGridTimestamp, gridTimestamp } from './grid.ts'

const SLOT_MS = 1200
const DAY_MS = 86_400_000
const networks = new Map(
  [FIRST_VERSION.promptPace - 1, FIRST_VERSION.promptPace].map(schemaVersion => [
    schemaVersion,
    createNetwork(1, { schemaVersion })
  ])
)

/** @param scheduledMs the block interval of a scheduled change whose epoch has not started yet */
function stateAt(timestamp: number, version: number, scheduledMs: number | null = null): WorldState {
  const state = networks.get(version)!.tree.final.state!
  const edit = state.edit()
  edit.view.blocks.chain.timestamp = timestamp
  edit.config = { ...state.config, slotMs: SLOT_MS }
  if (scheduledMs !== null) edit.scheduled = { epoch: 9, config: { ...state.config, blockIntervalMs: scheduledMs } }
  return edit.finish()
}

/** Returns the timestamp `hours` after 00:00 UTC on the day of TEST_TIME. */
const day = (hours: number): number => Math.floor(TEST_TIME / DAY_MS) * DAY_MS + hours * 3_600_000
const nextDaily = (hours: number, version: number) =>
  (firstGridTimestamp(0, DAY_MS, stateAt(day(hours), version)) - day(0)) / DAY_MS

describe('firstGridTimestamp (R10)', () => {
  it('schedules the next block at the next interval boundary if its parent is between boundaries, but older rules (before version 5) wait at least a full interval', () => {
    expect([14, 23.9, 24, 24.1].map(hours => nextDaily(hours, FIRST_VERSION.promptPace))).toEqual([1, 1, 2, 2])
    expect([14, 23.9, 24, 24.1].map(hours => nextDaily(hours, FIRST_VERSION.promptPace - 1))).toEqual([2, 2, 2, 3])
  })

  it('schedules a block at least one slot after its parent', () => {
    const midnight = day(24)
    expect(firstGridTimestamp(0, DAY_MS, stateAt(midnight - SLOT_MS, FIRST_VERSION.promptPace))).toBe(midnight)
    expect(firstGridTimestamp(0, DAY_MS, stateAt(midnight - SLOT_MS + 1, FIRST_VERSION.promptPace))).toBe(
      midnight + DAY_MS
    )
  })

  it('applies a scheduled block interval immediately if it is shorter than the current one, but not if it is longer', () => {
    const after = (scheduledMs: number, version: number) =>
      firstGridTimestamp(0, DAY_MS, stateAt(day(24), version, scheduledMs)) - day(24)
    expect(after(2000, FIRST_VERSION.promptPace)).toBe(2000)
    expect(after(2000, FIRST_VERSION.promptPace - 1)).toBe(DAY_MS)
    expect(firstGridTimestamp(TEST_TIME, 2000, stateAt(TEST_TIME + 4000, FIRST_VERSION.promptPace, DAY_MS))).toBe(
      TEST_TIME + 6000
    )
  })

  const moment = fc.record({
    intervalMs: fc.integer({ min: 100, max: DAY_MS }),
    decided: fc.option(fc.integer({ min: 100, max: DAY_MS })),
    parentAt: fc.integer({ min: 0, max: 3 * DAY_MS }).map(ms => TEST_TIME + ms),
    version: fc.constantFrom(...networks.keys())
  })

  it('returns the earliest valid block timestamp, and a proposer that is on time uses that timestamp', async () => {
    await fc.assert(
      fc.property(moment, fc.nat(3 * DAY_MS), ({ intervalMs, decided: scheduledMs, parentAt, version }, lateMs) => {
        const parent = stateAt(parentAt, version, scheduledMs)
        const accepts = (timestamp: number) =>
          checkGridTimestamp(TEST_TIME, intervalMs, parent, { timestamp } as Header) === null
        const first = firstGridTimestamp(TEST_TIME, intervalMs, parent)
        const periodMs = featuresOf(version).promptPace ? Math.min(intervalMs, scheduledMs ?? intervalMs) : intervalMs
        expect(first).toBeGreaterThan(parentAt)
        expect(
          gridTimestamp(TEST_TIME, intervalMs, parent, first),
          'a proposer at the start of the round uses the first grid point'
        ).toBe(first)
        expect(accepts(first)).toBe(true)
        expect(accepts(first - periodMs)).toBe(false)
        expect(accepts(first + 1)).toBe(false)
        expect(accepts(gridTimestamp(TEST_TIME, intervalMs, parent, parentAt + lateMs))).toBe(true)
      }),
      { numRuns: 300 }
    )
  })

  it('returns the parent’s timestamp plus one block interval when the interval has not changed, under every rules version', async () => {
    await fc.assert(
      fc.property(moment, fc.nat(1000), ({ intervalMs, version }, periods) => {
        const parentAt = TEST_TIME + periods * intervalMs
        expect(firstGridTimestamp(TEST_TIME, intervalMs, stateAt(parentAt, version))).toBe(parentAt + intervalMs)
      })
    )
  })
})
