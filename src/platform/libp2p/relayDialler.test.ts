import type { Connection, Libp2p } from '@libp2p/interface'
import { multiaddr } from '@multiformats/multiaddr'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { MAX_RELAY_DIAL_TIMEOUT_MS, RELAY_DIAL_TIMEOUT_MS } from './limits.ts'
import { RelayDialler } from './relayDialler.ts'

const ADDRESS = multiaddr('/ip4/192.168.0.7/tcp/8080/ws')
const NEVER = 3_600_000

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }))
afterEach(() => void vi.useRealTimers())

/** `server/library/slowLink.test.ts` has the same dials with libp2p and real sockets. */
function dialling() {
  const link = { openingMs: 0, handshakeMs: 0 }
  const dial: Libp2p['dial'] = (_address, { signal, onProgress } = {}) =>
    new Promise((resolve, reject) => {
      signal!.addEventListener('abort', () => reject(signal!.reason as Error))
      setTimeout(() => onProgress!({ type: 'upgrader:encrypt-outbound-connection' } as never), link.openingMs)
      setTimeout(() => resolve({} as Connection), link.openingMs + link.handshakeMs)
    })
  const dialler = new RelayDialler({ dial })
  /** Returns `connected`, or the virtual time after which the dial gave up. */
  const attempt = async (openingMs: number, handshakeMs: number, address = ADDRESS) => {
    Object.assign(link, { openingMs, handshakeMs })
    const startedAt = performance.now()
    const outcome = dialler.dial(address, 0).then(
      () => 'connected',
      () => performance.now() - startedAt
    )
    await vi.runAllTimersAsync()
    return outcome
  }
  return { dialler, attempt }
}

it.each([
  ['opens no socket', NEVER, 0],
  ['opens a socket and then says nothing', 0, NEVER]
])('soon gives up on a starting relay that %s, also after its next start', async (_, openingMs, handshakeMs) => {
  const { attempt } = dialling()
  for (let start = 0; start < 2; start++) {
    expect(await attempt(openingMs, handshakeMs)).toBe(RELAY_DIAL_TIMEOUT_MS)
    expect(await attempt(10, 10)).toBe('connected')
  }
})

it('gives the handshake longer if the socket was slow to open', async () => {
  expect(await dialling().attempt(5600, 8400)).toBe('connected')
})

it('waits longer after each timeout, and remembers what the link needed', async () => {
  const { attempt } = dialling()
  const outcomes = []
  for (let dials = 0; dials < 4; dials++) outcomes.push(await attempt(15_000, 9000))
  expect(outcomes).toEqual([RELAY_DIAL_TIMEOUT_MS, 2 * RELAY_DIAL_TIMEOUT_MS, 'connected', 'connected'])
  expect(await attempt(NEVER, 0)).toBe(MAX_RELAY_DIAL_TIMEOUT_MS)
  expect(await attempt(NEVER, 0, multiaddr('/ip4/10.0.0.7/tcp/8080/ws'))).toBe(RELAY_DIAL_TIMEOUT_MS)
})

it('ends a dial that is cancelled', async () => {
  const { dialler } = dialling()
  const dial = dialler.dial(ADDRESS, 0)
  dialler.cancel(new Error('moved'))
  await expect(dial).rejects.toThrow('moved')
})
