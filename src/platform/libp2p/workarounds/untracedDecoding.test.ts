import { once } from 'node:events'
import { expect, it } from 'vitest'
import { connectStream } from '../../contract/harness/connectedStream.ts'

const isTraced = (): boolean => new Error('probe').stack!.includes('\n')

it('records no stack traces while noise decodes, and all of them elsewhere', async () => {
  const { socket, stream, remote } = await connectStream()
  const traced = { decoder: true, reader: false }
  socket.addEventListener('message', () => void (traced.decoder = isTraced()))
  stream.addEventListener('message', () => void (traced.reader = isTraced()))
  remote.send(Uint8Array.of(7))
  await once(stream, 'message')
  expect(traced).toEqual({ decoder: false, reader: true })
  expect(isTraced()).toBe(true)
})
