import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { VoteRow } from '#core/consensus/voteGuard'
import { EMPTY_BATCH } from '#node/ports'
import type { CommitBatch } from '#node/ports'
import { WRITES } from '../faults/faultPlan.ts'
import { SimStore } from './simStore.ts'

const row = (height: number, hash: string, kind: VoteRow['kind'] = 'notarise'): VoteRow => ({
  kind,
  height,
  hash,
  parent: 'aa'
})
const commit = (height: number, overrides: Partial<CommitBatch> = {}): CommitBatch => ({
  ...EMPTY_BATCH,
  blocks: [{ hash: `b${height}`, height, bytes: new Uint8Array(1), subjects: [] }],
  final: { height, hash: `b${height}` },
  ...overrides
})
const open = (options = {}): SimStore => {
  const store = new SimStore(new Uint8Array(1), options)
  store.load()
  return store
}

describe('SimStore', () => {
  it('R6: keeps an acknowledged vote and all earlier writes through any crash, and never keeps part of a later write', async () => {
    const step = fc.oneof(fc.constant('vote'), fc.constant('commit'), fc.constant('acknowledge'))
    await fc.assert(
      fc.property(
        fc.array(step, { maxLength: 30 }),
        fc.constantFrom(...WRITES),
        fc.nat(3000),
        (steps, writes, crashAfter) => {
          const store = open()
          let now = 0
          let height = 0
          const accepted: { row: VoteRow; number: number; acknowledged: boolean }[] = []
          let committed = 0
          let committedBeforeAck = 0
          for (const kind of steps) {
            now += 100
            if (kind === 'vote') {
              const vote = row(height + 1, 'cc')
              const { outcome, number } = store.castVote(vote, [], now, 7)
              if (outcome.ok) accepted.push({ row: vote, number, acknowledged: false })
            } else if (kind === 'commit') {
              store.commit(commit(++height), now, 7)
              committed = height
            } else {
              const last = accepted.at(-1)
              if (last === undefined) continue
              store.acknowledge(last.number)
              for (const each of accepted) each.acknowledged = true
              committedBeforeAck = Math.max(committedBeforeAck, last.row.height - 1)
            }
          }
          store.crash(now + crashAfter, writes)
          const { stored } = store.load()
          const final = stored?.final.height ?? 0
          for (const { row: vote, acknowledged } of accepted) {
            if (!acknowledged) continue
            // The vote is either still stored or at a height that is already final.
            expect(
              vote.height <= final ||
                stored!.votes.some(storedVote => storedVote.height === vote.height && storedVote.hash === vote.hash)
            ).toBe(true)
          }
          expect(final).toBeGreaterThanOrEqual(committedBeforeAck)
          expect(final).toBeLessThanOrEqual(committed)
          if (writes === 'kept') expect(final).toBe(committed)
          expect(stored?.blocks.map(block => block.height) ?? []).toEqual(
            Array.from({ length: final }, (_, i) => i + 1)
          )
        }
      ),
      { numRuns: 300 }
    )
  })

  it('a "torn" crash loses only the write in progress, and a "lost" crash also loses completed but unacknowledged writes', () => {
    for (const [writes, final] of [
      ['kept', 3],
      ['torn', 2],
      ['lost', 1]
    ] as const) {
      const store = open()
      store.commit(commit(1), 0, 5)
      const { number } = store.castVote(row(2, 'cc'), [], 10, 5)
      store.acknowledge(number)
      store.commit(commit(2), 20, 5)
      store.commit(commit(3), 30, 50)
      store.crash(40, writes)
      expect(store.load().stored?.final.height).toBe(final)
    }
  })

  it('makes an unacknowledged write durable after a while', () => {
    const store = open()
    store.commit(commit(1), 0, 5)
    store.commit(commit(2), 10_000, 5)
    store.crash(10_001, 'lost')
    expect(store.load().stored?.final.height).toBe(1)
  })

  it.each([true, false])(
    'R6: after its database is lost, rejects votes at or below the greatest height at which its key has signed (backup restored: %s)',
    backup => {
      const store = open()
      store.commit(commit(4), 0, 5)
      for (const height of [5, 6]) {
        const { number } = store.castVote(row(height, 'cc'), [], 10, 5)
        store.acknowledge(number)
      }
      store.crash(20, 'kept')
      store.wipe(backup)
      store.load()
      expect(store.castVote(row(6, 'dd'), [], 30, 5).outcome).toMatchObject({ ok: false, code: 'below-watermark' })
      expect(store.castVote(row(7, 'dd'), [], 30, 5).outcome).toEqual({ ok: true })
      // The database stops counting as outdated once it has stored a new vote. A restart therefore
      // does not make the node abstain again.
      const { number } = store.castVote(row(8, 'dd'), [], 40, 5)
      store.acknowledge(number)
      store.crash(50, 'kept')
      store.load()
      expect(store.castVote(row(8, 'dd', 'finalise'), [], 60, 5).outcome).toEqual({ ok: true })
    }
  )

  it('accepts a conflicting vote after a database wipe if a deliberate bug records the final height instead of the last signed height', () => {
    const store = open({ laggingWatermark: true })
    const { number } = store.castVote(row(1, 'cc', 'finalise'), [], 0, 5)
    store.acknowledge(number)
    store.crash(10, 'kept')
    store.wipe(false)
    store.load()
    expect(store.castVote(row(1, 'dd', 'finalise'), [], 20, 5).outcome).toEqual({ ok: true })
  })

  it('accepts a second, non-conflicting vote at one height after a crash that leaves the database intact', () => {
    const store = open()
    const { number } = store.castVote(row(1, 'cc'), [], 0, 5)
    store.acknowledge(number)
    store.castVote(row(1, 'ee'), [], 6, 5)
    store.crash(7, 'torn')
    store.load()
    expect(store.castVote(row(1, 'cc', 'finalise'), [], 20, 5).outcome).toEqual({ ok: true })
    expect(store.castVote(row(1, 'dd'), [], 20, 5).outcome).toMatchObject({ ok: false, code: 'already-finalised' })
  })
})
