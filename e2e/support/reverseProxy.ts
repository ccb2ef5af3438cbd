/**
 * A reverse proxy with nginx's unhelpful defaults: it rewrites the Host header, adds no
 * X-Forwarded-* headers, and answers with an HTML page and status 502 while the server is down.
 */
import { once } from 'node:events'
import { createServer, request as httpRequest } from 'node:http'
import type { IncomingMessage } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'

export interface ReverseProxy {
  readonly port: number
  /** While set, the proxy behaves as if the server were down. */
  isDown: boolean
  stop(): void
}

/**
 * Forwards `/kept…` to the port unchanged, and `/stripped…` without that prefix. It does not add a
 * closing slash to either.
 */
export async function startReverseProxy(upstreamPort: number): Promise<ReverseProxy> {
  const sockets = new Set<Socket>()
  const forward = ({ url = '', method, headers }: IncomingMessage) =>
    httpRequest({
      host: '127.0.0.1',
      port: upstreamPort,
      agent: false,
      method,
      path: url.replace(/^\/stripped\/?/, '/'),
      headers: { ...headers, host: `127.0.0.1:${upstreamPort}` }
    })
  const isMounted = ({ url = '' }: IncomingMessage) => /^\/(?:kept|stripped)\b/.test(url)
  const server = createServer((request, response) => {
    const fail = (status: number) => response.writeHead(status, { 'content-type': 'text/html' }).end('<h1>Sorry</h1>')
    if (!isMounted(request) || proxy.isDown) return void fail(isMounted(request) ? 502 : 404)
    request
      .pipe(forward(request))
      .on('response', answer => answer.pipe(response.writeHead(answer.statusCode!, answer.headers)))
      .on('error', () => (response.headersSent ? response.destroy() : fail(502)))
  })
  server.on('connection', socket => sockets.add(socket))
  server.on('upgrade', (request, client) => {
    client.on('error', () => client.destroy())
    if (!isMounted(request) || proxy.isDown) return void client.destroy()
    forward(request)
      .on('upgrade', ({ headers }, upstream, head) => {
        const lines = Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}\r\n`)
        client.write(`HTTP/1.1 101 Switching Protocols\r\n${lines.join('')}\r\n`)
        client.write(head)
        client.pipe(upstream.on('error', () => client.destroy())).pipe(client)
        client.once('close', () => upstream.destroy())
      })
      .on('response', () => client.destroy())
      .on('error', () => client.destroy())
      .end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const proxy: ReverseProxy = {
    port: (server.address() as AddressInfo).port,
    isDown: false,
    stop() {
      server.close()
      for (const socket of sockets) socket.destroy()
    }
  }
  return proxy
}
