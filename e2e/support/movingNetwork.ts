/**
 * A network in which a server on loopback can change its address. Browsers reach it through a
 * SOCKS5 proxy, because a node would otherwise still find the server at the address it announces.
 */
import { connect, createServer } from 'node:net'
import type { AddressInfo, Socket } from 'node:net'
import type { BrowserContextOptions } from 'playwright-core'

const [OLD_HOST, NEW_HOST] = ['127.0.0.1', '127.0.0.2']
const NO_AUTHENTICATION = Uint8Array.of(5, 0)
const CONNECTED = Uint8Array.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0)

export interface MovingNetwork {
  /** Puts a browser context on this network. */
  options: BrowserContextOptions
  /**
   * Drops all traffic to the old address without closing any connection, as a change of Wi-Fi does.
   * @returns the server's new URL
   */
  move(): string
  close(): void
}

/** Chromium sends every host as a name: its length in the fifth byte, followed by the text. */
const hostOf = (request: Buffer): string => request.toString('latin1', 5, 5 + request[4]!)

export async function openMovingNetwork(serverPort: number): Promise<MovingNetwork> {
  const sockets: Socket[] = []
  let serverHost = OLD_HOST
  const track = (socket: Socket): Socket => {
    sockets.push(socket.on('error', () => socket.destroy()))
    return socket
  }
  const proxy = createServer(client => {
    track(client).once('data', () => {
      client.write(NO_AUTHENTICATION)
      client.once('data', (request: Buffer) => {
        if (hostOf(request) !== serverHost) return
        client.write(CONNECTED)
        client.pipe(track(connect(serverPort, OLD_HOST))).pipe(client)
      })
    })
  })
  await new Promise<void>(resolve => proxy.listen(0, OLD_HOST, resolve))
  const { port } = proxy.address() as AddressInfo
  return {
    options: { proxy: { server: `socks5://${OLD_HOST}:${port}`, bypass: '<-loopback>' } },
    move() {
      serverHost = NEW_HOST
      for (const socket of sockets) socket.unpipe()
      return `http://${NEW_HOST}:${serverPort}`
    },
    close() {
      proxy.close()
      for (const socket of sockets) socket.destroy()
    }
  }
}
