import { connect, createServer } from 'node:net'
import type { AddressInfo, Socket } from 'node:net'

export interface OldNetwork {
  /** The server's address on this network, which is an origin of its own. */
  url: string
  /** Drops all traffic from now on without closing any connection, as a change of Wi-Fi does. */
  vanish(): void
  close(): void
}

/** Forwards a free loopback port to a server, to stand for an address that the server will lose. */
export async function openOldNetwork(serverPort: number): Promise<OldNetwork> {
  const sockets: Socket[] = []
  let hasVanished = false
  const track = (socket: Socket): Socket => {
    sockets.push(socket.on('error', () => socket.destroy()))
    return socket
  }
  const forwarder = createServer(client => {
    track(client)
    if (!hasVanished) client.pipe(track(connect(serverPort, '127.0.0.1'))).pipe(client)
  })
  await new Promise<void>(resolve => forwarder.listen(0, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(forwarder.address() as AddressInfo).port}`,
    vanish() {
      hasVanished = true
      for (const socket of sockets) socket.unpipe()
    },
    close() {
      forwarder.close()
      for (const socket of sockets) socket.destroy()
    }
  }
}
