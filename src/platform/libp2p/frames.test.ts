import type { Stream } from '@libp2p/interface'
import { expect, it } from 'vitest'
import { writeFrame } from './frames'
import { SEND_CHUNK_BYTES } from './limits'

/** A stream that always signals backpressure. The test dispatches its 'drain' events. */
class BlockedStream extends EventTarget {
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
  const stream = new BlockedStream()
  const written = writeFrame(
    stream as unknown as Stream,
    1,
    new Uint8Array(4 * SEND_CHUNK_BYTES - 5),
    new AbortController().signal
  )
  for (let chunks = 1; chunks <= 4; chunks++) {
    await settled()
    expect(stream.sent).toBe(chunks)
    stream.dispatchEvent(new Event('drain'))
  }
  await written
})

it('rejects a blocked write when its signal aborts or the stream closes', async () => {
  const [late, ended] = [new BlockedStream(), new BlockedStream()]
  const timeout = new AbortController()
  const writes = [
    writeFrame(late as unknown as Stream, 1, new Uint8Array(9), timeout.signal),
    writeFrame(ended as unknown as Stream, 1, new Uint8Array(9), new AbortController().signal)
  ]
  timeout.abort(new Error('too slow'))
  ended.dispatchEvent(new Event('close'))
  await expect(writes[0]).rejects.toThrow('too slow')
  await expect(writes[1]).rejects.toThrow('closed')
})
