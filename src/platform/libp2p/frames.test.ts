import type { Stream } from '@libp2p/interface'
import { expect, it } from 'vitest'
import { writeFrame } from './frames'
import { SEND_CHUNK_BYTES } from './limits'

/** A stream that always signals backpressure. The test dispatches its 'drain' events. */
class Unread extends EventTarget {
  sent = 0
  send(): boolean {
    this.sent++
    return false
  }
  /** Resolves immediately, as libp2p's `onDrain` does after the first drain. */
  onDrain = async (): Promise<void> => undefined
}

const settled = (): Promise<void> => new Promise(resolve => setTimeout(resolve))

it('writes exactly one chunk per drain event', async () => {
  const stream = new Unread()
  const written = writeFrame(stream as unknown as Stream, 1, new Uint8Array(4 * SEND_CHUNK_BYTES - 5), new AbortController().signal)
  for (let pieces = 1; pieces <= 4; pieces++) {
    await settled()
    expect(stream.sent).toBe(pieces)
    stream.dispatchEvent(new Event('drain'))
  }
  await written
})

it('rejects a blocked write when its signal aborts or the stream closes', async () => {
  const [late, ended] = [new Unread(), new Unread()]
  const time = new AbortController()
  const given = [
    writeFrame(late as unknown as Stream, 1, new Uint8Array(9), time.signal),
    writeFrame(ended as unknown as Stream, 1, new Uint8Array(9), new AbortController().signal)
  ]
  time.abort(new Error('too slow'))
  ended.dispatchEvent(new Event('close'))
  await expect(given[0]).rejects.toThrow('too slow')
  await expect(given[1]).rejects.toThrow('closed')
})
