/** Vitest fails the run on an uncaught exception, which is how yamux reports these writes. */
import { once } from 'node:events'
import { expect, it } from 'vitest'
import { connectStream, STREAM_PROTOCOL } from '../../contract/harness/connectedStream.ts'

/** Yamux returns credit once half of the window is used, and its smallest window has 256 KiB. */
const MIN_WINDOW_UPDATE_BYTES = 128 * 1024

it('rejects a new stream on a connection that has just closed', async () => {
  const { connection, secured } = await connectStream()
  // A relayed connection is in this state from the moment that its peer closes it.
  secured.writeStatus = 'closed'
  await expect(connection.newStream(STREAM_PROTOCOL)).rejects.toBeDefined()
})

it('aborts the streams when it can no longer acknowledge a frame', async () => {
  const { remote, secured, stream } = await connectStream()
  const closed = once(stream, 'close')
  secured.writeStatus = 'closed'
  remote.send(new Uint8Array(MIN_WINDOW_UPDATE_BYTES))
  expect((await closed)[0].error).toMatchObject({ name: 'StreamStateError' })
})
