import { beforeEach, describe, expect, it, vi } from 'vitest'
import { RELAY_SILENCE_MS } from './limits'
import { RelayWatch } from './relayWatch'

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
})
