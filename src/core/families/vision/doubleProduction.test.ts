/**
 * Measures how often the lottery winner and its first backup both produce a block. It compares the
 * timing of the original design with that of the vision family. The two-node model exists only for
 * this comparison and omits the draw, execution and votes.
 */
import { describe, expect, it } from 'vitest'
import { u32le } from '../../encoding/bytes'
import { taggedHash } from '../../crypto/hash'
import { indexOfDraw, u64FromSeed } from './lottery'
import { DEFAULT_JITTER_MAX_MS, DEFAULT_JITTER_MIN_MS, DEFAULT_SLOT_MS } from './parameters'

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
   * Delays of the parent block to each of the two nodes, and of the winner's block to the backup.
   */
  delays: readonly [number, number, number]
  jitters: readonly [number, number]
  /**
   * The time offsets of each node's two periodic timers: the one that samples the chain tip
   * (snapshot) and the one that acts on it (tick).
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
 * Returns whether both nodes produce a block under the original design. A node samples the chain
 * tip once a second (a snapshot) and notices a new tip at its next timer tick. It waits for its
 * slot and jitter, then checks its latest snapshot again, which may be up to a second old.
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
 * Returns whether both nodes produce a block under the vision family's timing. Slots count from the
 * parent's timestamp, the jitter falls within the slot, and a node knows every block that has
 * arrived.
 */
function bothProduceAnchored({ delays, jitters }: Draws): boolean {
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

describe('double production by the winner and its backup', () => {
  it.each([
    [20, 0.06, 0.1],
    [100, 0.1, 0.17],
    [300, 0.18, 0.29]
  ])(
    'at %i ms latency, the winner and its backup both produce a block at 6 to 29% of heights with polling timers, but never with slots timed from the parent',
    (latencyMs, minRate, maxRate) => {
      const flawedRate = doubleProductionRate(bothProduceFlawed, latencyMs)
      expect(flawedRate).toBeGreaterThan(minRate)
      expect(flawedRate).toBeLessThan(maxRate)
      expect(doubleProductionRate(bothProduceAnchored, latencyMs)).toBe(0)
    }
  )

  it('the winner and its backup can both produce a block when latency exceeds a slot, even with slots timed from the parent', () => {
    expect(doubleProductionRate(bothProduceAnchored, 3000)).toBeGreaterThan(0.2)
  })
})
