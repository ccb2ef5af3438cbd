import { describe, expect, it } from 'vitest'
import { awaitBodies } from './awaitBodies.ts'

/** Returns how long the wait takes on a virtual clock if the body arrives at `arrivesAt`. */
async function waitedMs(hash, arrivesAt) {
  let now = 0
  const clock = { now: () => now, after: (ms: number, callback) => ((now += ms), callback(), () => undefined) }
  const tree = { get: hex => (hex === '01' ? { transactions: now >= arrivesAt ? [] : null } : undefined) }
  await awaitBodies(tree, [Uint8Array.of(hash)], clock)
  return now
}

describe('awaitBodies', () => {
  it('does not wait for a complete or an unknown block', async () => {
    expect([await waitedMs(1, 0), await waitedMs(2, Infinity)]).toEqual([0, 0])
  })

  it('waits until a missing body arrives, but not for ever', async () => {
    expect([await waitedMs(1, 100), await waitedMs(1, Infinity)]).toEqual([100, 600])
  })
})
