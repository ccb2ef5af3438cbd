/** Vitest fails the run on an uncaught exception, which is how yamux reports these writes. */
import '../server/polyfills'
import { once } from 'node:events'
import type { Connection, MessageStream } from '@libp2p/interface'
import { webSockets } from '@libp2p/websockets'
import { expect, it, onTestFinished } from 'vitest'
import { createNode } from './createNode'

const PROTOCOL = '/test/1'

async function startNode(listen: string[]) {
  const { libp2p } = await createNode({
    secretKey: crypto.getRandomValues(new Uint8Array(32)),
    networkId: 'writes',
    listen,
    announce: [],
    transports: [webSockets()],
    gater: {},
    connectionManager: {},
    services: {}
  })
  await libp2p.start()
  onTestFinished(() => libp2p.stop())
  return libp2p
}

/** Returns a connection with an open stream, and a function that closes it for writing only. */
async function connect() {
  const [listener, dialler] = [await startNode(['/ip4/127.0.0.1/tcp/0/ws']), await startNode([])]
  const accepted = Promise.withResolvers<MessageStream>()
  await listener.handle(PROTOCOL, stream => accepted.resolve(stream))
  const connection = await dialler.dial(listener.getMultiaddrs())
  const stream = await connection.newStream(PROTOCOL)
  // A relayed connection is in this state from the moment that its peer closes it.
  const stopWriting = (): void => {
    ;(connection as Connection & { muxer: { maConn: MessageStream } }).muxer.maConn.writeStatus = 'closed'
  }
  return { connection, stream, remote: await accepted.promise, stopWriting }
}

it('rejects a new stream on a connection that has just closed', async () => {
  const { connection, stopWriting } = await connect()
  stopWriting()
  await expect(connection.newStream(PROTOCOL)).rejects.toBeDefined()
})

it('aborts the streams when it can no longer acknowledge a frame', async () => {
  const { remote, stopWriting, stream } = await connect()
  const closed = once(stream, 'close')
  stopWriting()
  remote.send(Uint8Array.of(7))
  expect((await closed)[0].error).toMatchObject({ name: 'StreamStateError' })
})
