import type { Connection } from '@libp2p/interface'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import {
  FIRST_PING_DELAY_MS,
  PING_INTERVAL_MS,
  PING_TIMEOUT_MS,
  ACTIVE_PEER_PING_INTERVAL_MS,
  UPKEEP_INTERVAL_MS
} from './limits.ts'
import { isAlive, LivenessMonitor } from './livenessMonitor.ts'

describe('LivenessMonitor', () => {
  let pings: number
  let isDead: boolean
  /** Non-null while the peer is suspended. Calling it answers the pending ping. */
  let wake: (() => void) | null
  let connection: Connection
  let monitor: LivenessMonitor

  beforeEach(() => {
    vi.useFakeTimers({ now: 1_000_000 })
    pings = 0
    isDead = false
    wake = null
    let streams = 0
    const fake = {
      remotePeer: { toString: () => 'peer' },
      status: 'open',
      direct: true,
      timeline: { open: Date.now() },
      abort: () => (fake.status = 'closed'),
      newStream: async () => {
        pings++
        if (isDead) throw new Error('no answer')
        // libp2p allows only one outbound ping stream.
        if (++streams > 1) throw new Error('too many outbound protocol streams')
        if (wake !== null) await new Promise<void>(resolve => (wake = resolve))
        streams--
        return { close: async () => undefined }
      }
    }
    connection = fake as unknown as Connection
    monitor = new LivenessMonitor({ getConnections: () => [connection] })
    return () => void vi.useRealTimers()
  })

  /**
   * Advances the clock and runs the monitor.
   * @param isActive whether the peer keeps sending messages
   * @returns the number of pings sent
   */
  async function advance(ms: number, isActive = false): Promise<number> {
    const before = pings
    for (let left = ms; left > 0; left -= UPKEEP_INTERVAL_MS) {
      await vi.advanceTimersByTimeAsync(UPKEEP_INTERVAL_MS)
      if (isActive) monitor.recordMessage('peer', Date.now())
      monitor.upkeep(Date.now())
    }
    // Let pending responses settle.
    await vi.advanceTimersByTimeAsync(0)
    return pings - before
  }

  it('pings a new link early and records its round-trip time', async () => {
    expect(await advance(FIRST_PING_DELAY_MS)).toBe(1)
    expect(connection.rtt).toBeGreaterThanOrEqual(0)
  })

  it('pings a silent peer often and an active peer rarely', async () => {
    await advance(FIRST_PING_DELAY_MS)
    expect(await advance(ACTIVE_PEER_PING_INTERVAL_MS)).toBe(ACTIVE_PEER_PING_INTERVAL_MS / PING_INTERVAL_MS)
    expect(await advance(ACTIVE_PEER_PING_INTERVAL_MS, true)).toBe(1)
  })

  it('closes a dead link', async () => {
    await advance(FIRST_PING_DELAY_MS)
    isDead = true
    await advance(PING_INTERVAL_MS)
    expect(connection.status).toBe('closed')
    expect(await advance(ACTIVE_PEER_PING_INTERVAL_MS)).toBe(0)
  })

  it('waits for a briefly suspended peer without pinging it again', async () => {
    await advance(FIRST_PING_DELAY_MS)
    wake = () => undefined
    expect(await advance(2.5 * PING_INTERVAL_MS)).toBe(1)
    expect(connection.status).toBe('open')
    wake()
    wake = null
    expect(await advance(2 * PING_INTERVAL_MS)).toBeGreaterThan(0)
    expect(connection.status).toBe('open')
  })

  it('closes the link to a peer that stays suspended beyond the timeout', async () => {
    await advance(FIRST_PING_DELAY_MS)
    wake = () => undefined
    await advance(PING_INTERVAL_MS + PING_TIMEOUT_MS)
    expect(connection.status).toBe('closed')
  })

  it('retries a ping whose stream the peer has aborted', async () => {
    await advance(FIRST_PING_DELAY_MS)
    const newStream = vi
      .spyOn(connection, 'newStream')
      .mockRejectedValueOnce(new Error('stream closed while reading 0/1 bytes'))
    await advance(2 * PING_INTERVAL_MS)
    expect(newStream).toHaveBeenCalledTimes(3)
    expect(connection.status).toBe('open')
  })

  it('closes a dead link although the clock was set back', async () => {
    await advance(2 * PING_INTERVAL_MS, true)
    vi.setSystemTime(Date.now() - 600_000)
    isDead = true
    await advance(2 * PING_INTERVAL_MS)
    expect(connection.status).toBe('closed')
  })

  it('does not count time during which this device was suspended towards the ping timeout', async () => {
    wake = () => undefined
    const alive = isAlive(connection, PING_TIMEOUT_MS)
    vi.setSystemTime(Date.now() + 60 * PING_TIMEOUT_MS)
    // Fire the first timer after the suspension.
    await vi.advanceTimersToNextTimerAsync()
    expect(connection.status).toBe('open')
    wake()
    expect(await alive).toBe(true)
  })
})
