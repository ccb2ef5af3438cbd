/** A TCP proxy on loopback, through which a test makes a server's connections fail. */
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import type { AddressInfo, Socket } from 'node:net'
import { onTestFinished } from 'vitest'

export interface UnreliableProxy {
  url: string
  /** The port to which new connections lead. */
  target: number
  /** `silent` discards all data, and tells neither end that the other has closed. */
  mode: 'working' | 'no-websockets' | 'silent'
  /** The number of WebSocket handshakes that clients have begun. */
  upgrades: number
  /** The `name:password` without which it answers 401, or null. */
  password: string | null
  dropConnections(): void
}

function lacksPassword(data: Buffer, password: string | null): boolean {
  const head = data.toString('latin1', 0, 2048)
  return password !== null && /^(?:GET|POST) \//.test(head) && !head.includes(Buffer.from(password).toString('base64'))
}

/** Starts a proxy that ends with the test. */
export async function unreliableProxy(target: number): Promise<UnreliableProxy> {
  const sockets = new Set<Socket>()
  const forward = (from: Socket, to: Socket): void => {
    sockets.add(from)
    from.on('error', () => undefined)
    from.on('end', () => proxy.mode === 'silent' || to.end())
    from.on('close', () => proxy.mode === 'silent' || to.end())
    from.on('data', (data: Buffer) => {
      const isUpgrade = /^GET [^]*\r\nupgrade: websocket/i.test(data.toString('latin1', 0, 1024))
      if (isUpgrade) proxy.upgrades++
      if (lacksPassword(data, proxy.password)) from.end('HTTP/1.1 401 Unauthorized\r\ncontent-length: 0\r\n\r\n')
      else if (isUpgrade && proxy.mode === 'no-websockets') from.end('HTTP/1.1 400 Bad Request\r\n\r\n')
      else if (proxy.mode !== 'silent') to.write(data)
    })
  }
  const listener = createServer({ allowHalfOpen: true }, client => {
    const server = connect(proxy.target, '127.0.0.1')
    forward(client, server)
    forward(server, client)
  })
  await once(listener.listen(0, '127.0.0.1'), 'listening')
  const proxy: UnreliableProxy = {
    url: `http://127.0.0.1:${(listener.address() as AddressInfo).port}`,
    target,
    mode: 'working',
    upgrades: 0,
    password: null,
    dropConnections: () => {
      for (const socket of sockets) socket.destroy()
      sockets.clear()
    }
  }
  onTestFinished(() => {
    listener.close()
    proxy.dropConnections()
  })
  return proxy
}
