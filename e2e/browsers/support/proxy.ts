/**
 * A SOCKS5 proxy that forwards only to a test's servers on this machine.
 *
 * It gives every engine a host name that is not a secure context (WebKit has no option to map
 * names), and it rejects the browser's own background requests, such as update checks.
 */
import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'

export const SECURE_HOST = '127.0.0.1'
/** Reserved by RFC 6761, so it never belongs to a real host. Only the proxy resolves it. */
export const INSECURE_HOST = 'class.test'

const VERSION = 5
const NO_AUTHENTICATION = 0
const ADDRESS = { ipv4: 1, name: 3 }
const REPLY = { granted: 0, refused: 2 }

export interface Proxy {
  readonly port: number
  stop(): Promise<void>
}

async function read(socket: Socket, length: number): Promise<Buffer> {
  for (;;) {
    const bytes = socket.read(length) as Buffer | null
    if (bytes?.length === length) return bytes
    if (bytes !== null) throw new Error('The client closed the connection during the handshake.')
    await once(socket, 'readable')
  }
}

/** Performs the handshake of RFC 1928. Returns the requested `host:port`, or null for IPv6. */
async function readTarget(client: Socket): Promise<string | null> {
  const [, methods] = await read(client, 2)
  await read(client, methods!)
  client.write(Uint8Array.of(VERSION, NO_AUTHENTICATION))
  const [, , , kind] = await read(client, 4)
  if (kind !== ADDRESS.ipv4 && kind !== ADDRESS.name) return null
  const host =
    kind === ADDRESS.ipv4 ? (await read(client, 4)).join('.') : String(await read(client, (await read(client, 1))[0]!))
  return `${host}:${(await read(client, 2)).readUInt16BE()}`
}

const reply = (code: number) => Uint8Array.of(VERSION, code, 0, ADDRESS.ipv4, 0, 0, 0, 0, 0, 0)

export async function startProxy(...serverPorts: number[]): Promise<Proxy> {
  const hosts = [SECURE_HOST, INSECURE_HOST, 'localhost']
  const allowed = new Map(serverPorts.flatMap(port => hosts.map(host => [`${host}:${port}`, port])))
  const clients = new Set<Socket>()

  async function serve(client: Socket): Promise<void> {
    const port = allowed.get((await readTarget(client)) ?? '')
    if (port === undefined) return void client.end(reply(REPLY.refused))
    const upstream = connect({ port, host: '127.0.0.1', noDelay: true })
    upstream.on('error', () => client.destroy())
    client.on('close', () => upstream.destroy())
    client.write(reply(REPLY.granted))
    client.pipe(upstream).pipe(client)
  }

  const proxy = createServer({ noDelay: true }, client => {
    clients.add(client)
    client.on('close', () => clients.delete(client))
    client.on('error', () => client.destroy())
    serve(client).catch(() => client.destroy())
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  return {
    port: (proxy.address() as AddressInfo).port,
    async stop() {
      for (const client of clients) client.destroy()
      await once(proxy.close(), 'close')
    }
  }
}
