import { once } from 'node:events'
import type { Stream } from '@libp2p/interface'
import { expect, it, vi } from 'vitest'
import { connectStream } from '../../contract/harness/connectedStream.ts'
import { flushWrites, MAX_COALESCED_BYTES } from './coalescedWrites.ts'

async function readAll(stream: Stream): Promise<number[]> {
  const bytes: number[] = []
  for await (const chunk of stream) bytes.push(...chunk.subarray())
  return bytes
}

it('sends the frames of one task in order, in one packet', async () => {
  const { socket, stream, remote } = await connectStream()
  const [writes, received] = [vi.spyOn(socket, 'send'), readAll(remote)]
  const sent = Array.from({ length: 50 }, (_, index) => index)
  for (const byte of sent) {
    stream.send(Uint8Array.of(byte))
    await Promise.resolve()
  }
  await stream.close()
  expect(writes).not.toHaveBeenCalled()
  await once(socket, 'idle')
  expect(writes).toHaveBeenCalledOnce()
  expect(await received).toEqual(sent)
})

it('does not delay a batch that is complete', async () => {
  const { socket, stream } = await connectStream()
  const writes = vi.spyOn(socket, 'send')
  stream.send(Uint8Array.of(7))
  flushWrites()
  expect(writes).toHaveBeenCalledOnce()
})

it('holds back only a bounded amount', async () => {
  const { socket, stream } = await connectStream()
  const writes = vi.spyOn(socket, 'send')
  stream.send(new Uint8Array(MAX_COALESCED_BYTES))
  expect(writes).toHaveBeenCalledOnce()
})

it('sends what is waiting before the connection closes', async () => {
  const { connection, stream, remote } = await connectStream()
  const received = readAll(remote)
  stream.send(Uint8Array.of(7))
  await connection.close()
  expect(await received).toEqual([7])
})

it('tells a writer to wait while the socket is full', async () => {
  const { secured, stream } = await connectStream()
  secured.writableNeedsDrain = true
  expect(stream.send(Uint8Array.of(7))).toBe(false)
  const drained = once(stream, 'drain')
  secured.dispatchEvent(new Event('drain'))
  await drained
  expect(stream.send(Uint8Array.of(8))).toBe(true)
})
