import { beforeEach, describe, expect, it, vi } from 'vitest'
import { RELAY_SILENCE_MS } from './limits.ts'
import { RelayWatch } from './relayWatch.ts'

describe('RelayWatch', () => {
  let watch: RelayWatch
  let answers: boolean[]
  const ask = () => void watch.staysSilent().then(answer => answers.push(answer))

  beforeEach(() => {
    vi.useFakeTimers()
    watch = new RelayWatch()
    answers = []
    return () => void vi.useRealTimers()
  })

  it('leaves forwarding to a server that is heard in time', async () => {
    ask()
    await vi.advanceTimersByTimeAsync(RELAY_SILENCE_MS - 1)
    watch.noteGossip()
    ask()
    await vi.advanceTimersByTimeAsync(RELAY_SILENCE_MS - 1)
    expect(answers).toEqual([false])
  })

  it('waits for a silent server only once, until it is heard again', async () => {
    ask()
    await vi.advanceTimersByTimeAsync(RELAY_SILENCE_MS - 1)
    ask()
    await vi.advanceTimersByTimeAsync(1)
    ask()
    await vi.advanceTimersByTimeAsync(0)
    expect(answers).toEqual([true, true, true])
    watch.noteGossip()
    ask()
    await vi.advanceTimersByTimeAsync(1)
    expect(answers).toHaveLength(3)
  })

  /** Lets the server stay silent for `ms` after a message, and returns whether the tab forwarded it. */
  async function forwardsAfter(ms: number): Promise<boolean> {
    const answer = watch.staysSilent()
    await vi.advanceTimersByTimeAsync(ms)
    watch.noteGossip()
    return answer
  }

  it('stops forwarding for a server that is merely slow, for as long as it is slow', async () => {
    const forwarded: boolean[] = []
    for (let round = 0; round < 100; round++) forwarded.push(await forwardsAfter(3 * RELAY_SILENCE_MS))
    expect(forwarded.lastIndexOf(true)).toBe(1)
    expect(await forwardsAfter(4 * RELAY_SILENCE_MS)).toBe(true)
    await vi.advanceTimersByTimeAsync(60_000)
    expect(await forwardsAfter(RELAY_SILENCE_MS)).toBe(true)
  })
})
