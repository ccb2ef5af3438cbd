import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { expect, it, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { connectStream } from '../../contract/harness/connectedStream.ts'
import { readFrames, writeFrame } from '../frames.ts'

/** Yamux returns credit once half of the window is used, and its smallest window has 256 KiB. */
const MIN_WINDOW_UPDATE_BYTES = 128 * 1024
/** The largest window that yamux grants. */
const MAX_WINDOW_BYTES = 16 * 1024 * 1024
const eventually = () => ({ timeout: scaledTimeout(10_000), interval: 10 })

it('receives small messages without answering each', async () => {
  const { socket, stream, remote } = await connectStream()
  const writes = vi.spyOn(socket, 'send')
  for (let count = 0; count < 500; count++) {
    remote.send(new Uint8Array(100))
    await once(stream, 'message')
  }
  // Identify may still be running.
  expect(writes.mock.calls.length).toBeLessThan(25)
})

it('returns the credit for frames of every size, so that a long stream never stalls', { tags: 'slow' }, async () => {
  const { stream, remote } = await connectStream()
  const sizes = [1, 1000, MIN_WINDOW_UPDATE_BYTES - 1, MIN_WINDOW_UPDATE_BYTES, 1_000_000]
  const sent = Array.from({ length: 100 }, (_, index) => randomBytes(sizes[index % sizes.length]!))
  expect(Buffer.concat(sent).length).toBeGreaterThan(MAX_WINDOW_BYTES)
  const received: Uint8Array[] = []
  const reading = async (): Promise<void> => {
    for await (const { body } of readFrames(stream, Infinity)) received.push(body)
  }
  const writing = async (): Promise<void> => {
    for (const body of sent) await writeFrame(remote, 0, body, new AbortController().signal)
    await remote.close()
  }
  await Promise.all([reading(), writing()])
  expect(Buffer.concat(received).equals(Buffer.concat(sent))).toBe(true)
})

it('holds a sender back while the reader is paused', async () => {
  const { stream, remote } = await connectStream()
  let received = 0
  stream.addEventListener('message', ({ data }) => void (received += data.byteLength))
  stream.pause()
  expect(remote.send(new Uint8Array(2_000_000))).toBe(false)
  await vi.waitFor(() => expect(stream.readBufferLength + remote.writeBufferLength).toBe(2_000_000), eventually())
  expect(remote.writeBufferLength).toBeGreaterThan(0)
  stream.resume()
  await vi.waitFor(() => expect(received).toBe(2_000_000), eventually())
})
