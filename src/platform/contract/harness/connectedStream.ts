/** Connects two libp2p nodes over a WebSocket, for tests of the layers below gossip. */
import type { Connection, MessageStream, Stream } from '@libp2p/interface'
import { webSockets } from '@libp2p/websockets'
import { onTestFinished } from 'vitest'
import { createNode } from '../../libp2p/createNode.ts'
import type { NodeInit, NodeParts } from '../../libp2p/createNode.ts'

export const STREAM_PROTOCOL = '/test/1'

/** Starts a node of the network `test`, which stops when the current test ends. */
export async function startBareNode(
  listen: string[] = [],
  connectionManager: NodeInit['connectionManager'] = {}
): Promise<NodeParts> {
  const parts = await createNode({
    secretKey: crypto.getRandomValues(new Uint8Array(32)),
    networkId: 'test',
    listen,
    announce: [],
    transports: [webSockets()],
    gater: {},
    connectionManager,
    services: {}
  })
  await parts.libp2p.start()
  onTestFinished(() => parts.libp2p.stop())
  return parts
}

interface ConnectedStream {
  connection: Connection
  /** The connection's WebSocket, and its decrypted content. */
  socket: MessageStream
  secured: MessageStream
  stream: Stream
  /** The other end of the stream. */
  remote: Stream
}

export async function connectStream(): Promise<ConnectedStream> {
  const listener = await startBareNode(['/ip4/127.0.0.1/tcp/0/ws'])
  const dialler = await startBareNode()
  const accepted = Promise.withResolvers<Stream>()
  await listener.libp2p.handle(STREAM_PROTOCOL, stream => accepted.resolve(stream))
  const connection = await dialler.libp2p.dial(listener.libp2p.getMultiaddrs())
  const stream = await connection.newStream(STREAM_PROTOCOL)
  const { maConn, muxer } = connection as Connection & { maConn: MessageStream; muxer: { maConn: MessageStream } }
  return { connection, socket: maConn, secured: muxer.maConn, stream, remote: await accepted.promise }
}
