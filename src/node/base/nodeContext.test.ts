import { expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { createNetwork, TEST_TIME } from '#core/testing/network'
import { NodeCore } from '../full/nodeCore.ts'

const MINUTE_MS = 60_000

it('forgets visitors who are long gone, and none that it has seen lately', () => {
  const { genesis, signers } = createNetwork(1)
  const opened = NodeCore.open({ genesis, signer: signers[0]!, name: null, role: 'full' }, null, TEST_TIME)
  if (!opened.ok) throw new Error(opened.code)
  const { context } = opened.value.keeper
  const visitors = Array.from({ length: 2000 }, (_, number) => `visitor ${number}`)
  for (const visitor of visitors) {
    context.now += MINUTE_MS
    context.noteAlive(visitor, context.now - 1)
    expect(context.lastSeen.get(visitor)).toBe(context.now - 1)
  }
  expect(context.recentlySeen.length).toBeLessThan(200)
  expect(context.recentlySeen).toContain(toHex(signers[0]!.publicKey))
  const since = context.now - 5 * MINUTE_MS
  expect(visitors.filter(visitor => context.isPresent(visitor, since))).toEqual(visitors.slice(-5))
})
