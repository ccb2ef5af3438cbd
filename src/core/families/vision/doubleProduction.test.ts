/**
 * Measures how often the lottery winner and its first backup both produce a block. It compares a
 * flawed timing, in which nodes poll for the chain tip, with the vision family's timing. The
 * two-node model exists only for this comparison and omits the draw, execution and votes.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { u32le } from '../../encoding/bytes.ts'
import { taggedHash } from '../../crypto/hash.ts'
import { indexOfDraw, u64FromSeed } from './lottery.ts'
import { DEFAULT_JITTER_MAX_MS, DEFAULT_JITTER_MIN_MS, DEFAULT_SLOT_MS } from './parameters.ts'

const HEIGHTS = 4000
const SNAPSHOT_MS = 1000
const TICK_MS = 250

/** Returns a deterministic generator of integers below n. */
function createRandom(seed: number): (n: number) => number {
  let drawn = 0
  return n => indexOfDraw(u64FromSeed(taggedHash('model', u32le(seed), u32le(drawn++))), n)
}

interface Draws {
  /**
   * Three network delays: the parent block to each of the two nodes, and the lottery winner's block
   * to the backup proposer.
   */
  delays: readonly [number, number, number]
  jitters: readonly [number, number]
  /**
   * The phase offsets of each node's two periodic timers. The snapshot timer samples the chain tip.
   * The tick timer acts on the latest sample.
   */
  snapshotAt: readonly [number, number]
  tickAt: readonly [number, number]
}

function drawsFor(randomBelow: (n: number) => number, latencyMs: number): Draws {
  const delay = (): number => Math.floor(latencyMs / 2) + randomBelow(latencyMs + 1)
  const jitter = (): number => DEFAULT_JITTER_MIN_MS + randomBelow(DEFAULT_JITTER_MAX_MS - DEFAULT_JITTER_MIN_MS)
  return {
    delays: [delay(), delay(), delay()],
    jitters: [jitter(), jitter()],
    snapshotAt: [randomBelow(SNAPSHOT_MS), randomBelow(SNAPSHOT_MS)],
    tickAt: [randomBelow(TICK_MS), randomBelow(TICK_MS)]
  }
}

/** Returns the first tick of a periodic timer at or after `time`. */
const nextBeat = (time: number, phase: number, period: number): number =>
  phase + Math.ceil((time - phase) / period) * period

/**
 * Returns whether the lottery winner and its backup both produce a block under the flawed timing,
 * in which nodes poll with timers. A node samples the chain tip once a second and notices a new tip
 * at its next timer tick. It then waits for its slot plus a random delay, and checks its latest
 * sample again. That sample may be up to a second old.
 */
function bothProduceFlawed({ delays, jitters, snapshotAt, tickAt }: Draws): boolean {
  const noticedAt = [0, 1].map(node =>
    nextBeat(nextBeat(delays[node]!, snapshotAt[node]!, SNAPSHOT_MS), tickAt[node]!, TICK_MS)
  )
  const producedAt = noticedAt[0]! + jitters[0]
  const backupAt = noticedAt[1]! + DEFAULT_SLOT_MS + jitters[1]
  const seenAt = nextBeat(producedAt + delays[2], snapshotAt[1], SNAPSHOT_MS)
  return backupAt < seenAt
}

/**
 * Returns whether the lottery winner and its backup both produce a block with the timing that
 * Quorumble uses. Slots count from the parent's timestamp, and the random delay falls within the
 * slot. A node knows every block as soon as the block arrives.
 */
function bothProduceOnSchedule({ delays, jitters }: Draws): boolean {
  const producedAt = Math.max(jitters[0], delays[0])
  const backupAt = Math.max(DEFAULT_SLOT_MS + jitters[1], delays[1])
  return backupAt < producedAt + delays[2]
}

function doubleProductionRate(both: (draws: Draws) => boolean, latencyMs: number): number {
  const randomBelow = createRandom(latencyMs)
  let count = 0
  for (let height = 0; height < HEIGHTS; height++) if (both(drawsFor(randomBelow, latencyMs))) count++
  return count / HEIGHTS
}

describe('duplicate blocks from the lottery winner and its backup proposer', () => {
  it.each([
    [20, 0.06, 0.1],
    [100, 0.1, 0.17],
    [300, 0.18, 0.29]
  ])(
    'at %i ms latency, polling timers make the lottery winner and its backup both propose at 6 to 29% of heights, while slots timed from the parent block never do',
    (latencyMs, minRate, maxRate) => {
      const flawedRate = doubleProductionRate(bothProduceFlawed, latencyMs)
      expect(flawedRate).toBeGreaterThan(minRate)
      expect(flawedRate).toBeLessThan(maxRate)
      expect(doubleProductionRate(bothProduceOnSchedule, latencyMs)).toBe(0)
    }
  )

  it('the lottery winner and its backup can both propose if latency exceeds one slot, even when slots are timed from the parent block', () => {
    expect(doubleProductionRate(bothProduceOnSchedule, 3000)).toBeGreaterThan(0.2)
  })
})
