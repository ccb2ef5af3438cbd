import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { createMetrics } from './metrics'
import type { ServerNode } from '../node/serverNode'

it('reads each part of the node’s state only once per metrics scrape, and reads it afresh for the next scrape', async () => {
  const calls = { status: 0, slices: 0, mining: 0 }
  const node = {
    counters: { plotChallenges: 7 },
    status: () => ({
      height: ++calls.status,
      paused: null,
      finalHeight: 1,
      mempool: 0,
      quorum: { validators: 1, weight: 1, present: 1 },
      peers: []
    }),
    slices: () => ({
      round: null,
      storage: { blocks: ++calls.slices, usedBytes: 1, troubles: [], cache: { states: 0, hits: 0, misses: 0 } },
      info: {
        validation: { checkedHeight: 1, mismatch: null },
        worstGapMs: 0,
        signatures: {},
        verdicts: { accept: 0, ignore: 0, reject: 0, reasons: {} },
        deliveries: {}
      }
    }),
    mining: () => ({
      eligible_pool_size: ++calls.mining,
      my_slot: 0,
      claims_total: 0,
      blocks_produced: 0,
      winning_slots: []
    })
  }
  const metrics = createMetrics(
    () => node as unknown as ServerNode,
    () => 0
  )
  expect(await metrics.metrics()).toContain('quorumble_height 1\n')
  expect(calls).toEqual({ status: 1, slices: 1, mining: 1 })
  expect(await metrics.metrics()).toContain('event="plotChallenges"} 7')
  await setImmediate()
  expect(await metrics.metrics()).toContain('quorumble_store_blocks 2\n')
  expect(calls).toEqual({ status: 2, slices: 2, mining: 2 })
})
