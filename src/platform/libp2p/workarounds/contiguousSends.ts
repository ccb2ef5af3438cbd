import type { ConnectionEncrypter, MessageStream } from '@libp2p/interface'

/**
 * Wraps a connection encrypter so that each encrypted message is written as one buffer. Noise
 * passes the length prefix and the ciphertext as two buffers, and the WebSocket transport sends
 * each as a separate message, which doubles the work for both peers and any proxy. The receiver
 * reads a byte stream and sees no difference.
 */
export function withContiguousSends<Components>(
  create: (components: Components) => ConnectionEncrypter
): (components: Components) => ConnectionEncrypter {
  return components => {
    const encrypter = create(components)
    const secureInbound = encrypter.secureInbound.bind(encrypter)
    const secureOutbound = encrypter.secureOutbound.bind(encrypter)
    encrypter.secureInbound = (connection, options) => secureInbound(flattenSends(connection), options)
    encrypter.secureOutbound = (connection, options) => secureOutbound(flattenSends(connection), options)
    return encrypter
  }
}

function flattenSends(connection: MessageStream): MessageStream {
  const send = connection.send.bind(connection)
  connection.send = data => send(data.subarray())
  return connection
}
