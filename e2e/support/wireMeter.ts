/**
 * A TCP proxy that counts the bytes that a server sends over WebSockets. This is what a tab
 * downloads from its peers, including the overhead of Noise encryption and multiplexing.
 */
import { connect, createServer } from 'node:net'
import type { AddressInfo, Socket } from 'node:net'

export interface WireMeter {
  /**
   * The proxy's URL, `http://127.0.0.1:<port>`, without a trailing slash. Use it in place of the
   * server's URL.
   */
  readonly url: string
  /** Returns the WebSocket bytes sent by the server since the start or the last `reset`. */
  bytes(): number
  reset(): void
  /** Returns the bytes of all other responses, with their headers. */
  httpBytes(): number
  /** Returns the paths of all GET requests. */
  requests(): string[]
  stop(): Promise<void>
}

/**
 * Starts the proxy.
 * @param port the port of the server on this machine
 */
export async function startWireMeter(port: number): Promise<WireMeter> {
  let bytes = 0
  let httpBytes = 0
  const requests: string[] = []
  const open = new Set<Socket>()
  const server = createServer(client => {
    const upstream = connect(port, '127.0.0.1')
    let isWebSocket = false
    client.on('data', (chunk: Buffer) => {
      // A connection can carry several HTTP requests, but it stays a WebSocket once it is upgraded.
      if (!isWebSocket) isWebSocket = /\r\nupgrade: websocket\r\n/i.test(chunk.toString('latin1'))
      if (!isWebSocket) requests.push(...(/(?<=^GET )\S+/.exec(chunk.toString('latin1')) ?? []))
      upstream.write(chunk)
    })
    upstream.on('data', (chunk: Buffer) => {
      if (isWebSocket) bytes += chunk.length
      else httpBytes += chunk.length
      client.write(chunk)
    })
    for (const [one, other] of [
      [client, upstream],
      [upstream, client]
    ] as const) {
      open.add(one)
      one.setNoDelay(true)
      one.on('end', () => other.end())
      one.on('error', () => other.destroy())
      one.on('close', () => open.delete(one))
    }
  })
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(0, '127.0.0.1', resolve)
  })
  const { port: own } = server.address() as AddressInfo
  return {
    url: `http://127.0.0.1:${own}`,
    bytes: () => bytes,
    httpBytes: () => httpBytes,
    requests: () => requests,
    reset: () => {
      bytes = 0
    },
    stop: async () => {
      for (const socket of open) socket.destroy()
      await new Promise(resolve => server.close(resolve))
    }
  }
}
