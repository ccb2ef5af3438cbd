import { createServer } from 'node:net'

/**
 * Finds a loopback port that is currently free. libp2p can pick one itself, but only reveals it
 * once started, and the runtime starts the network later.
 */
export async function findFreePort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer()
    server.once('error', reject)
    server.listen({ port: 0, host: '127.0.0.1', exclusive: true }, () => {
      const address = server.address()
      server.close(() =>
        typeof address === 'object' && address
          ? resolve(address.port)
          : reject(new Error('the listening socket has no TCP address'))
      )
    })
  })
}
