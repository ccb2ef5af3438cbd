/** Tests what the server does for clients and proxies that it cannot configure. */
import { createHash } from 'node:crypto'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer, request } from 'node:http'
import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http'
import type { AddressInfo } from 'node:net'
import { once } from 'node:events'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { readOptions } from '../cli/options/options.ts'
import { findRoom } from '../node/roomDiscovery.ts'
import { startServer } from './server.ts'
import type { RunningServer } from './server.ts'
import type { OpenNode } from '../room/roomHost.ts'
import { FakeNode } from '../testing/fakeNode.ts'
import { encode } from '#core/encoding/codec'
import { publicKeyOf } from '#core/crypto/ed25519'
import { Genesis } from '#core/schema'
import { firstGenesis } from '../room/firstGenesis.ts'

let folder = ''
let server: RunningServer
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorumble-proxy-'))
  const dist = join(folder, 'dist')
  await mkdir(join(dist, 'assets'), { recursive: true })
  await writeFile(join(dist, 'index.html'), '<meta name="quorumble-server" content="" /><script>start()</script>')
  await writeFile(join(dist, 'assets', 'a.js'), 'code')
  const openNode: OpenNode = async store => ({
    node: Object.assign(new FakeNode(), { stop: () => store.close() }),
    acceptWebSocket: ({ socket }) => socket.destroy()
  })
  server = await startServer({ ...readOptions(['--data', join(folder, 'data')], {})!, port: 0 }, openNode, dist)
})
afterAll(async () => {
  await server.stop()
  await rm(folder, { recursive: true, force: true })
})

async function send(path: string, headers: OutgoingHttpHeaders = {}, method = 'GET', body?: string) {
  const sent = request({ host: '127.0.0.1', port: server.port, path, method, headers }).end(body)
  const [response] = (await once(sent, 'response')) as [IncomingMessage]
  return { status: response.statusCode, headers: response.headers, body: await text(response) }
}

describe('below a path that the proxy does not strip', () => {
  it.each(['/q/', '/q/index.html', '/~class/q/assets/a.js', '/q/api/status', '//api/class'])('serves %s', async path =>
    expect((await send(path)).status).toBe(200)
  )

  it.each(['/q/metrics', '/q/assets/', '/q/assets/b.js', '/../', '/%2e%2e/api/status', '/q/api/x/api/status'])(
    'does not serve %s',
    async path => expect((await send(path)).status).toBe(404)
  )

  it('adds the closing slash for a browser, with a relative redirect', async () => {
    const { status, headers } = await send('/a/q?role=light', { accept: 'text/html' })
    expect([status, headers.location]).toEqual([302, './q/?role=light'])
    for (const path of ['/q/x.png', '//other.example', '/assets/x'])
      expect((await send(path, { accept: 'text/html' })).status).toBe(404)
  })
})

it('marks its page as served, and allows exactly that page’s inline script', async () => {
  const { body, headers } = await send('/')
  expect(body).toContain('content="./"')
  expect(headers['content-security-policy']).toContain(
    `script-src 'self' 'wasm-unsafe-eval' 'sha256-${createHash('sha256').update('start()').digest('base64')}';`
  )
})

it('answers a proxy that sends the name of its upstream as the host', async () => {
  expect((await send('/api/bootstrap', { host: 'quorumble_backend' })).status).toBe(200)
})

it('ignores an offer to upgrade to HTTP/2, and still reads the body', async () => {
  const offer = { connection: 'Upgrade, HTTP2-Settings', upgrade: 'h2c', 'http2-settings': 'AAMAAABk' }
  expect((await send('/api/status', offer)).status).toBe(200)
  const body = JSON.stringify({ teacher: server.secret })
  for (const framing of [{}, { 'transfer-encoding': 'chunked' }])
    expect((await send('/api/class', { ...offer, ...framing }, 'POST', body)).status).toBe(200)
})

describe('a CORS preflight', () => {
  const asking = {
    origin: 'https://static.example',
    'access-control-request-method': 'POST',
    'access-control-request-headers': 'content-type, x-requested-with'
  }

  it('succeeds for the public API', async () => {
    expect(await send('/api/transactions', asking, 'OPTIONS')).toMatchObject({
      status: 204,
      headers: {
        'access-control-allow-origin': '*',
        'access-control-allow-methods': expect.stringContaining('POST'),
        'access-control-allow-headers': 'content-type, x-requested-with'
      }
    })
  })

  it.each(['/api/class', '/api/class/past', '/q/api/class', '//api/class'])('fails for %s', async path => {
    const { status, headers } = await send(path, asking, 'OPTIONS')
    expect([status, headers['access-control-allow-origin']]).toEqual([405, undefined])
  })
})

it('accepts a class request with a rewritten Host only with the header that needs a preflight', async () => {
  const post = async (headers: OutgoingHttpHeaders) =>
    (await send('/api/class', headers, 'POST', JSON.stringify({ teacher: server.secret }))).status
  const origin = 'http://school.example:8200'
  expect([await post({ origin }), await post({ origin, 'x-requested-with': 'quorumble' })]).toEqual([403, 200])
})

it('lets a program find a room below a path while the proxy recovers from a restart', { tags: 'slow' }, async () => {
  const founder = { publicKey: publicKeyOf(new Uint8Array(32).fill(1)), name: 'Ada' }
  const genesis = encode(Genesis, firstGenesis(founder, readOptions([], {})!, { time: 1, salt: new Uint8Array(32) }))
  const answer = { genesis: Buffer.from(genesis).toString('hex'), relays: ['/ip4/127.0.0.1/tcp/8080/ws/p2p/12D3'] }
  const statuses = [502, 522]
  const proxy = createServer(({ url }, response) => {
    const status = url === '/q/api/bootstrap' ? (statuses.shift() ?? 200) : 404
    response.writeHead(status, { connection: 'close' }).end(status === 200 ? JSON.stringify(answer) : '<h1>Sorry</h1>')
  })
  onTestFinished(() => void proxy.close())
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  const { port } = proxy.address() as AddressInfo
  for (const path of ['/q', '/q/', '/q/index.html#/chain'])
    expect((await findRoom(`127.0.0.1:${port}${path}`)).relays).toEqual([
      `/ip4/127.0.0.1/tcp/${port}/ws/http-path/q%2Frelay/p2p/12D3`
    ])
})
