/** Uses real streams, because the frames rely on how libp2p reports backpressure and a stream's end. */
import { once } from 'node:events'
import { expect, it, vi } from 'vitest'
import { connectStream } from '../contract/harness/connectedStream.ts'
import { readFrames, writeFrame } from './frames.ts'

/** Several times yamux's first window, so that the writer must wait repeatedly. */
const LARGE_BODY = new Uint8Array(2 * 1024 * 1024)
const never = new AbortController().signal

it('waits for a drain event each time that the stream is full', async () => {
  const { stream, remote } = await connectStream()
  const writesToFullStream: boolean[] = []
  const send = stream.send.bind(stream)
  let [isFull, drains] = [false, 0]
  stream.addEventListener('drain', () => {
    isFull = false
    drains++
  })
  stream.send = data => {
    writesToFullStream.push(isFull)
    isFull = !send(data)
    return !isFull
  }
  const [{ value }] = await Promise.all([
    readFrames(remote, LARGE_BODY.length).next(),
    writeFrame(stream, 1, LARGE_BODY, never)
  ])
  expect(value?.body.length).toBe(LARGE_BODY.length)
  expect(writesToFullStream).not.toContain(true)
  expect(drains).toBeGreaterThan(1)
})

it.each(['signal', 'stream'])('rejects a blocked write when its %s aborts', async aborted => {
  const { stream, remote } = await connectStream()
  remote.pause()
  const timeout = new AbortController()
  const written = writeFrame(stream, 1, LARGE_BODY, timeout.signal)
  await vi.waitFor(() => expect(stream.writableNeedsDrain).toBe(true))
  ;(aborted === 'signal' ? timeout : stream).abort(new Error('too slow'))
  await expect(written).rejects.toThrow('too slow')
})

it('ends at once if the peer has closed its side before the read', async () => {
  const { stream, remote } = await connectStream()
  await Promise.all([once(remote, 'remoteCloseWrite'), stream.close()])
  expect(await readFrames(remote, 1).next()).toEqual({ done: true, value: undefined })
})
