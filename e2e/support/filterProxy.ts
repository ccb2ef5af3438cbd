/** A proxy on loopback that treats WebSockets as the filters of schools and hotels do. */
import { createServer, request as forward, type IncomingMessage, type ServerResponse } from 'node:http'
import { connect, type AddressInfo } from 'node:net'
import type { Duplex } from 'node:stream'

/**
 * What happens to a WebSocket handshake. Only `portal` also affects plain requests.
 * - `refuse` answers 403, and `redirect` answers 302.
 * - `drop` never answers.
 * - `strip` forwards it without its Upgrade header, as a plain request.
 * - `cut` closes the connection as soon as the server has accepted it.
 * - `portal` redirects everything to a sign-in page.
 */
export type FilterMode = 'pass' | 'refuse' | 'redirect' | 'drop' | 'strip' | 'cut' | 'portal'

export interface FilterProxy {
  /** `http://127.0.0.1:<port>`, without a trailing slash. */
  readonly url: string
  /** Any mode but `pass` also closes the WebSockets that are open. Dropped ones stay unanswered. */
  setMode(mode: FilterMode): void
  /** Gives the service worker the id of another build, as an upgrade of the server would. */
  renameBuild(): void
  stop(): Promise<void>
}

const SIGN_IN_PATH = '/sign-in'
const WORKER_PATH = '/offline.worker.js'
const REDIRECT = `HTTP/1.1 302 Found\r\nLocation: ${SIGN_IN_PATH}\r\nContent-Length: 0\r\n\r\n`

/** @param prelude code that runs once in the page and in each worker, before their own scripts */
export async function startFilterProxy(serverPort: number, prelude = ''): Promise<FilterProxy> {
  let mode: FilterMode = 'pass'
  let isRenamed = false
  const upgraded = new Set<Duplex>()
  const tunnels = new Set<Duplex>()

  const proxy = createServer((request, response) => {
    if (request.url === SIGN_IN_PATH)
      return void response.writeHead(200, { 'content-type': 'text/html' }).end('Sign in to use this network.')
    if (mode === 'portal') return void response.writeHead(302, { location: SIGN_IN_PATH }).end()
    const { url: path, method, headers } = request
    if (isRenamed && path === WORKER_PATH) return void sendRenamedWorker(serverPort, response)
    const needsPrelude = prelude !== '' && path!.endsWith('.js')
    if (needsPrelude) delete headers['accept-encoding']
    const onward = forward({ host: '127.0.0.1', port: serverPort, path, method, headers }, answer => {
      if (needsPrelude) delete answer.headers['content-length']
      response.writeHead(answer.statusCode!, answer.headers)
      if (needsPrelude) response.write(`if (!globalThis.hasPrelude) { globalThis.hasPrelude = true; ${prelude} }\n`)
      answer.pipe(response)
    })
    request.pipe(onward.on('error', () => response.destroy()))
  })

  proxy.on('upgrade', (request: IncomingMessage, client: Duplex) => {
    upgraded.add(client)
    client.on('error', () => client.destroy()).on('close', () => upgraded.delete(client))
    if (mode === 'drop') return
    if (mode === 'refuse') return void client.end('HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n')
    if (mode === 'redirect' || mode === 'portal') return void client.end(REDIRECT)
    const server = connect(serverPort, '127.0.0.1').on('error', () => client.destroy())
    server.write(requestHead(request, mode === 'strip' ? ['upgrade', 'connection'] : []))
    tunnels.add(client)
    client.on('close', () => {
      tunnels.delete(client)
      server.destroy()
    })
    if (mode === 'cut') server.once('data', accepted => client.end(accepted)).once('data', () => server.destroy())
    else client.pipe(server).pipe(client)
  })

  await new Promise<void>(resolve => proxy.listen(0, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    setMode(next) {
      mode = next
      if (next !== 'pass') for (const client of tunnels) client.destroy()
    },
    renameBuild: () => void (isRenamed = true),
    async stop() {
      const closed = new Promise(resolve => proxy.close(resolve))
      proxy.closeAllConnections()
      for (const client of upgraded) client.destroy()
      await closed
    }
  }
}

async function sendRenamedWorker(serverPort: number, response: ServerResponse): Promise<void> {
  try {
    const code = await (await fetch(`http://127.0.0.1:${serverPort}${WORKER_PATH}`)).text()
    response.writeHead(200, { 'content-type': 'text/javascript' }).end(code.replace('"id":"', '"id":"later-'))
  } catch {
    response.destroy()
  }
}

function requestHead({ url, headers }: IncomingMessage, omitted: readonly string[]): string {
  const lines = Object.entries(headers).flatMap(([name, value]) =>
    omitted.includes(name) ? [] : `${name}: ${String(value)}\r\n`
  )
  return `GET ${url} HTTP/1.1\r\n${lines.join('')}\r\n`
}
