import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { transactionRoot } from '#core/crypto/signing'
import { ok } from '#core/result'
import { systemClock } from '#platform/systemClock'
import { lookUpCurrent } from './currentLookup.ts'
import type { LookupHost } from './currentLookup.ts'

const busyBlock = (height: number) => ({ height, txRoot: new Uint8Array(32).fill(1) })
const emptyBlock = (height: number) => ({ height, txRoot: transactionRoot([]) })

/** A node that has verified the state at height 5, and whose peer proves the state at `peer.height`. */
function setUp(height: number, descendants: ReturnType<typeof busyBlock>[] = []) {
  const core = { head: { height: 5 }, stalledSince: null as number | null, trust: { headerChain: { blocks: [] } } }
  const peer = { height }
  const lookUp = vi.fn(async () => ok({ height: peer.height, proof: { header: { descendants } } }))
  const host = { core, clock: systemClock, hasStopped: () => false, lookUp } as unknown as LookupHost
  return { core, peer, lookUp, result: lookUpCurrent(host, 'head') }
}

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

it('waits for the next block if the last block of an epoch has transactions, and then asks once more', async () => {
  const { core, peer, lookUp, result } = setUp(5, [busyBlock(6)])
  await vi.advanceTimersByTimeAsync(2000)
  core.head.height = peer.height = 7
  await vi.runAllTimersAsync()
  expect(await result).toMatchObject({ value: { height: 7 } })
  expect(lookUp).toHaveBeenCalledTimes(2)
})

it('does not wait if the last block of the epoch is empty', async () => {
  expect(await setUp(5, [emptyBlock(6)]).result).toMatchObject({ value: { height: 5 } })
})

it('gives the newest provable state if the room stalls at the end of an epoch', async () => {
  const { core, result } = setUp(5, [busyBlock(6)])
  core.stalledSince = 1
  expect(await result).toMatchObject({ value: { height: 5 } })
})

it('asks again after a peer has lagged', async () => {
  const { peer, result } = setUp(3)
  peer.height = 5
  await vi.runAllTimersAsync()
  expect(await result).toMatchObject({ value: { height: 5 } })
})

it('fails rather than give an older state than it has verified', async () => {
  const { result } = setUp(3)
  await vi.runAllTimersAsync()
  expect(await result).toMatchObject({ code: 'not-current' })
})
