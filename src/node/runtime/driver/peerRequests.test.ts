import { expect, it } from 'vitest'
import { RequestError } from '../../ports.ts'
import type { InboundVerifier } from './inboundVerifier.ts'
import { PeerRequests } from './peerRequests.ts'

it('doubles the timeout after a request times out, and resets it once replies are fast again', async () => {
  let now = 0
  /** How long the network takes to reply. */
  let latencyMs = 10_000
  const timeouts: number[] = []
  const network = {
    request: async (_peer: string, _bytes: Uint8Array, timeoutMs: number) => {
      timeouts.push(timeoutMs)
      now += Math.min(latencyMs, timeoutMs)
      if (latencyMs > timeoutMs) throw new RequestError('timeout', 'the request timed out')
      return new Uint8Array(1)
    }
  }
  const answer = { ok: true, value: {} }
  const requests = new PeerRequests(network, {
    clock: { now: () => now },
    reply: () => answer
  } as unknown as InboundVerifier)
  const ask = () => requests.ask('peer', 'helloRequest', new Uint8Array(1))
  expect([await ask(), await ask()].map(({ ok }) => ok)).toEqual([false, false])
  expect(await ask()).toBe(answer)
  latencyMs = 50
  await ask()
  await ask()
  expect(timeouts).toEqual([4000, 8000, 16_000, 16_000, 4000])
})
