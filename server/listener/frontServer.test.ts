import { once } from 'node:events'
import { createHash } from 'node:crypto'
import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { request as httpRequest } from 'node:http'
import type { IncomingHttpHeaders } from 'node:http'
import { connect, createServer, Server } from 'node:net'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { brotliDecompressSync, gunzipSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { FrontServer } from './frontServer.ts'
import { StartError } from '../startError.ts'
import { RelayGate } from '../http/relayGate.ts'
import { sendJson } from '../http/responses.ts'
import { loadStaticFiles } from './staticFiles.ts'

const SCRIPT = 'console.log("quorum");'.repeat(100)
let root = ''
let port = 0
let hasClass = false
let server: FrontServer

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'quorumble-front-'))
  const dist = join(root, 'dist')
  await mkdir(join(dist, 'assets'), { recursive: true })
  await mkdir(join(dist, '.vite'))
  await writeFile(join(root, 'secret.txt'), 'secret')
  await writeFile(join(dist, 'index.html'), '<!doctype html><html><title>Quorumble</title>')
  await writeFile(join(dist, 'embed.html'), '<!doctype html><title>Quorumble lab</title>')
  await mkdir(join(dist, 'examples'))
  await writeFile(join(dist, 'examples', 'wall.html'), '<script type="module">a\r\nb</script><style>p{}</style>')
  await writeFile(join(dist, 'assets', 'index-B2xYz_9a.js'), SCRIPT)
  await writeFile(join(dist, 'assets', 'node.worker-B2xYz_9a.js'), SCRIPT)
  await writeFile(join(dist, 'assets', 'core-Qwertz12.wasm'), Buffer.alloc(2000))
  await writeFile(join(dist, '.vite', 'manifest.json'), '{}')
  // Windows allows links to files only with special rights.
  if (process.platform !== 'win32') await symlink(join(root, 'secret.txt'), join(dist, 'link.txt'))
  const handler: ConstructorParameters<typeof FrontServer>[0]['handler'] = async (request, response, path) => {
    if (path === '/throws') throw new Error('a bug')
    if (path === '/json') sendJson(request, response, 200, { SCRIPT })
    return path === '/json'
  }
  server = new FrontServer({
    files: await loadStaticFiles(dist),
    handler,
    gate: new RelayGate(() => null),
    hasClass: () => hasClass
  })
  port = await server.listen('127.0.0.1', 0)
})
afterAll(async () => {
  await server.close()
  await rm(root, { recursive: true, force: true })
})

interface RawResponse {
  status: number
  headers: IncomingHttpHeaders
  body: Buffer
}

/** Sends the path unchanged, as an attacker would. `fetch` would normalise paths such as `/../`. */
function rawRequest(
  path: string,
  options: { method?: string; headers?: Record<string, string>; body?: string } = {}
): Promise<RawResponse> {
  return new Promise((resolve, reject) => {
    const request = httpRequest(
      { host: '127.0.0.1', port, path, method: options.method ?? 'GET', headers: options.headers ?? {} },
      response => {
        const chunks: Buffer[] = []
        response.on('data', (chunk: Buffer) => chunks.push(chunk))
        response.on('end', () =>
          resolve({ status: response.statusCode ?? 0, headers: response.headers, body: Buffer.concat(chunks) })
        )
      }
    )
    request.on('error', reject)
    request.end(options.body)
  })
}

describe('FrontServer: static files', () => {
  it('serves the page at / with the security headers', async () => {
    const { status, headers, body } = await rawRequest('/')
    expect(status).toBe(200)
    expect(body.toString()).toContain('Quorumble')
    expect(headers['content-type']).toBe('text/html; charset=utf-8')
    expect(headers['cache-control']).toBe('no-cache')
    expect(headers['x-content-type-options']).toBe('nosniff')
    expect(headers['referrer-policy']).toBe('no-referrer')
    const policy = String(headers['content-security-policy'])
    for (const part of [
      "default-src 'self'",
      "script-src 'self' 'wasm-unsafe-eval'",
      "require-trusted-types-for 'script'",
      "worker-src 'self'"
    ])
      expect(policy).toContain(part)
    expect(policy).not.toContain('unsafe-inline')
    expect(headers['cross-origin-opener-policy']).toBeUndefined()
    expect(headers['cross-origin-embedder-policy']).toBeUndefined()
  })

  it('lets other sites frame only the embedded view, and sends frames there', async () => {
    const policyOf = async (path: string, headers: Record<string, string> = { 'sec-fetch-dest': 'document' }) =>
      (await rawRequest(path, { headers })).headers['content-security-policy']
    // On plain http, released course pages frame the main page, which then moves by itself.
    expect(await policyOf('/', {})).not.toContain('frame-ancestors')
    expect(await policyOf('/')).toContain("frame-ancestors 'self'")
    expect(await policyOf('/index.html')).toContain("frame-ancestors 'self'")
    expect(await policyOf('/embed.html')).toContain("default-src 'self'")
    expect(await policyOf('/embed.html')).not.toContain('frame-ancestors')
    const framed = await fetch(`http://127.0.0.1:${port}/room/?theme=dark`, {
      headers: { 'sec-fetch-dest': 'iframe' },
      redirect: 'manual'
    })
    expect([framed.status, framed.headers.get('location')]).toEqual([302, './embed.html?theme=dark'])
  })

  it.each([
    ['/assets/index-B2xYz_9a.js', 'text/javascript; charset=utf-8'],
    ['/assets/core-Qwertz12.wasm', 'application/wasm']
  ])('serves the asset %s with its content type and an immutable cache header', async (path, type) => {
    const { headers } = await rawRequest(path)
    expect(headers['content-type']).toBe(type)
    expect(headers['cache-control']).toBe('public, max-age=31536000, immutable')
  })

  it('compresses with gzip only if the client accepts it', async () => {
    const gzipped = await rawRequest('/assets/index-B2xYz_9a.js', {
      headers: { 'accept-encoding': 'br;q=0, gzip;q=0.8' }
    })
    expect(gzipped.headers['content-encoding']).toBe('gzip')
    expect(gzipped.body.length).toBeLessThan(SCRIPT.length / 5)
    expect(gunzipSync(gzipped.body).toString()).toBe(SCRIPT)
    const plain = await rawRequest('/assets/index-B2xYz_9a.js', { headers: { 'accept-encoding': 'gzip;q=0' } })
    expect(plain.headers['content-encoding']).toBeUndefined()
    expect(plain.body.toString()).toBe(SCRIPT)
    expect(plain.headers.etag).not.toBe(gzipped.headers.etag)
    expect(plain.headers.vary).toBe('accept-encoding')
  })

  it('prefers Brotli, which has its own ETag', async () => {
    const get = (encodings: string, etag = '') =>
      rawRequest('/assets/index-B2xYz_9a.js', { headers: { 'accept-encoding': encodings, 'if-none-match': etag } })
    const { headers, body } = await get('gzip, deflate, br, zstd')
    expect([headers['content-encoding'], brotliDecompressSync(body).toString()]).toEqual(['br', SCRIPT])
    expect([(await get('br', headers.etag)).status, (await get('gzip', headers.etag)).status]).toEqual([304, 200])
  })

  it('gives a worker the page’s policy, and a script that the page imports no permissions of its own', async () => {
    const policyOf = async (path: string) => (await rawRequest(path)).headers['content-security-policy']
    expect(await policyOf('/assets/node.worker-B2xYz_9a.js')).toContain("script-src 'self' 'wasm-unsafe-eval'")
    expect(await policyOf('/assets/index-B2xYz_9a.js')).toBe("default-src 'none'")
  })

  it('marks the page while a class is running, and does not let a cached copy hide that', async () => {
    const before = await rawRequest('/')
    hasClass = true
    onTestFinished(() => void (hasClass = false))
    const during = await rawRequest('/', { headers: { 'if-none-match': before.headers.etag! } })
    expect([before, during].map(({ body }) => body.includes('<html data-class'))).toEqual([false, true])
  })

  it('compresses JSON, and answers HEAD with the same headers', async () => {
    const headers = { 'accept-encoding': 'gzip' }
    const [plain, gzipped] = [await rawRequest('/json'), await rawRequest('/json', { headers })]
    expect(gunzipSync(gzipped.body)).toEqual(plain.body)
    expect(gzipped.body.length).toBeLessThan(plain.body.length / 5)
    expect([plain.headers['content-encoding'], plain.headers.vary]).toEqual([undefined, 'accept-encoding'])
    const head = await rawRequest('/json', { method: 'HEAD', headers })
    expect(head.body).toHaveLength(0)
    expect(head.headers).toMatchObject({
      'content-encoding': 'gzip',
      'content-length': String(gzipped.body.length),
      vary: 'accept-encoding'
    })
  })

  it('returns 304 when the ETag matches', async () => {
    const { headers } = await rawRequest('/')
    const again = await rawRequest('/', { headers: { 'if-none-match': `"other", ${headers.etag}` } })
    expect(again.status).toBe(304)
    expect(again.body).toHaveLength(0)
    expect((await rawRequest('/', { headers: { 'if-none-match': '"other"' } })).status).toBe(200)
  })

  it('answers HEAD like GET, without the body', async () => {
    const get = await rawRequest('/')
    const head = await rawRequest('/', { method: 'HEAD' })
    expect(head.status).toBe(200)
    expect(head.body).toHaveLength(0)
    expect(head.headers['content-length']).toBe(get.headers['content-length'])
    expect(head.headers.etag).toBe(get.headers.etag)
  })

  it.each([
    '/../secret.txt',
    '/assets/../../secret.txt',
    '/%2e%2e/secret.txt',
    '/..%2fsecret.txt',
    '/..\\secret.txt',
    '//etc/passwd',
    '/link.txt',
    '/.vite/manifest.json',
    '/assets',
    '/assets/',
    '/index.html%00'
  ])('returns 404 and reveals no file for the path %s', async path => {
    const { status, headers, body } = await rawRequest(path)
    expect(status).toBe(404)
    expect(headers['content-type']).toBe('text/html; charset=utf-8')
    expect(body.toString()).not.toContain('secret')
  })
})

describe('FrontServer: limits and errors', () => {
  it.each(['POST', 'PUT', 'DELETE', 'OPTIONS', 'PATCH'])(
    'rejects the HTTP method %s with a 405 JSON error',
    async method => {
      const { status, headers, body } = await rawRequest('/', { method })
      expect(status).toBe(405)
      expect(headers.allow).toBe('GET, HEAD')
      expect(JSON.parse(body.toString())).toMatchObject({ code: 'method-not-allowed', message: expect.any(String) })
    }
  )

  it('lets a client that sends its whole body first read a refusal, even if the connection then closes', async () => {
    const body = Buffer.alloc(50_000_000)
    const socket = connect(port, '127.0.0.1').pause()
    onTestFinished(() => void socket.destroy())
    socket.write(`POST /nowhere HTTP/1.1\r\nHost: a\r\nContent-Length: ${body.length}\r\n\r\n`)
    await new Promise((resolve, reject) =>
      socket.on('error', reject).write(body, error => (error ? reject(error) : resolve(null)))
    )
    expect(Buffer.concat(await socket.toArray()).toString()).toMatch(/^HTTP\/1.1 405 .*method-not-allowed/s)
  })

  it('rejects a GET request with a body, an overlong URL or oversized headers', async () => {
    expect((await rawRequest('/', { headers: { 'content-length': '5' }, body: 'hello' })).status).toBe(413)
    expect((await rawRequest(`/${'a'.repeat(3000)}`)).status).toBe(414)
    expect((await rawRequest('/', { headers: { 'x-long': 'a'.repeat(20_000) } })).status).toBe(431)
  })

  it.each([
    ['/%23/lab/lesson/1', '../../../#/lab/lesson/1'],
    ['/course/%23/lab?r=vision&s=7', '../#/lab?r=vision&s=7'],
    ['/%23', './#']
  ])('redirects %s, whose # was percent-encoded, to the page', async (path, location) => {
    expect(await rawRequest(path)).toMatchObject({ status: 302, headers: { location } })
  })

  it('returns 500 when a handler throws, logs the cause and keeps serving', async () => {
    const log = vi.spyOn(console, 'error').mockImplementation(() => undefined)
    onTestFinished(() => log.mockRestore())
    const { status, body } = await rawRequest('/throws')
    expect(status).toBe(500)
    expect(JSON.parse(body.toString())).toMatchObject({ code: 'internal' })
    expect(log.mock.calls).toEqual([['%s', 'GET /throws failed with an internal error:', new Error('a bug')]])
    expect((await rawRequest('/')).status).toBe(200)
  })

  it('throws a helpful StartError when the port is in use or the host address does not belong to this machine', async () => {
    const other = createServer()
    await new Promise<void>(resolve => other.listen(0, '127.0.0.1', resolve))
    const taken = (other.address() as AddressInfo).port
    const second = new FrontServer({ files: new Map(), handler: async () => false, gate: new RelayGate(() => null) })
    await expect(second.listen('127.0.0.1', taken)).rejects.toThrow(StartError)
    await expect(second.listen('127.0.0.1', taken)).rejects.toThrow(/taken.*--port \d+/)
    await expect(second.listen('203.0.113.7', 0)).rejects.toThrow(/HOST.*127\.0\.0\.1/)
    await new Promise(resolve => other.close(resolve))
  })

  it.each(['0.0.0.0', '::'])('refuses to listen on %s beside another program on 127.0.0.1', async host => {
    // As on macOS and Windows, the wildcard address does not conflict with the loopback address.
    const { listen } = Server.prototype
    const spy = vi.spyOn(Server.prototype, 'listen').mockImplementation(function (wanted, done) {
      return listen.call(this, { ...wanted, port: wanted.host === host ? 0 : wanted.port, host: '127.0.0.1' }, done)
    })
    onTestFinished(() => spy.mockRestore())
    const other = createServer().listen({ port: 0 })
    await once(other, 'listening')
    const taken = (other.address() as AddressInfo).port
    const second = new FrontServer({ files: new Map(), handler: async () => false, gate: new RelayGate(() => null) })
    onTestFinished(() => second.close())
    await expect(second.listen(host, taken)).rejects.toThrow(`Port ${taken} is taken`)
    await new Promise(resolve => other.close(resolve))
    await expect(second.listen(host, taken)).resolves.toBeGreaterThan(0)
  })

  it.each([
    [80, /above 1023, for example --port 8080\.$/],
    [8080, /reserved port 8080.*--port 28080\.$/],
    [50_000, /reserved port 50000.*--port 8080\.$/]
  ])('suggests another port when the system denies port %i', async (denied, message) => {
    const spy = vi.spyOn(Server.prototype, 'listen').mockImplementation(function () {
      this.emit('error', Object.assign(new Error('denied'), { code: 'EACCES' }))
      return this
    })
    onTestFinished(() => spy.mockRestore())
    const second = new FrontServer({ files: new Map(), handler: async () => false, gate: new RelayGate(() => null) })
    await expect(second.listen('127.0.0.1', denied)).rejects.toThrow(message)
  })

  it('explains how to build the page when it is missing', async () => {
    const bare = new FrontServer({
      files: await loadStaticFiles(join(root, 'nothing')),
      handler: async () => false,
      gate: new RelayGate(() => null)
    })
    const barePort = await bare.listen('127.0.0.1', 0)
    const answer = await fetch(`http://127.0.0.1:${barePort}/`)
    expect(answer.status).toBe(404)
    expect(await answer.text()).toContain('npm run build')
    await bare.close()
  })
})

describe('FrontServer: slow clients', () => {
  const GET = 'GET / HTTP/1.1\r\nhost: a\r\n\r\n'

  /** Starts a server that answers every request with `body`, and counts its responses. */
  async function serve(body: Buffer | string, maxConnections?: number) {
    const handler = vi.fn(async (_, response) => (response.end(body), true))
    const front = new FrontServer({ files: new Map(), handler, gate: new RelayGate(() => null), maxConnections })
    const at = await front.listen('127.0.0.1', 0)
    onTestFinished(() => front.close())
    const send = async (text: string) => {
      const socket = connect(at, '127.0.0.1').on('error', () => undefined)
      await once(socket, 'connect')
      socket.write(text)
      return socket
    }
    return { handler, send, url: `http://127.0.0.1:${at}/` }
  }

  it('serves a new visitor while unfinished requests hold every connection', async () => {
    const { send, url } = await serve('hello', 4)
    const slow = []
    for (let i = 0; i < 4; i++) slow.push((await send('GET / HTTP/1.1\r\n')).resume())
    expect(await (await fetch(url)).text()).toBe('hello')
    await vi.waitFor(
      () => expect(slow.map(each => each.closed)).toEqual([true, false, false, false]),
      scaledTimeout(5000)
    )
  })

  it('announces that an idle connection stays open for longer than the two minutes of Caddy', async () => {
    const { send } = await serve('hello')
    const [answer] = (await once(await send(GET), 'data')) as [Buffer]
    expect(Number(/keep-alive: timeout=(\d+)/i.exec(String(answer))?.[1])).toBeGreaterThan(120)
  })

  it('gives a new visitor the place of an idle connection before that of an older stream', async () => {
    const { handler, send, url } = await serve('hello', 2)
    handler.mockImplementationOnce(async (_, response) => (response.write('event'), true))
    const stream = await send(GET)
    await once(stream, 'data')
    const idle = await send(GET)
    await once(idle, 'data')
    expect(await (await fetch(url)).text()).toBe('hello')
    await vi.waitFor(() => expect([stream.closed, idle.closed]).toEqual([false, true]), scaledTimeout(5000))
  })

  it('prepares one response at a time for a client that pipelines requests, and sends them all', async () => {
    // The response must be larger than the socket buffers.
    const large = Buffer.alloc(32 * 1024 * 1024)
    const { handler, send } = await serve(large)
    const socket = (await send(GET.repeat(4))).pause()
    await vi.waitFor(() => expect(handler).toHaveBeenCalled(), scaledTimeout(5000))
    // Windows accepts one write of any size while its buffer has room, so the second response waits instead.
    const maxPrepared = process.platform === 'win32' ? 2 : 1
    expect(handler.mock.calls.length).toBeLessThanOrEqual(maxPrepared)
    socket.resume()
    await vi.waitFor(() => expect(socket.bytesRead).toBeGreaterThan(4 * large.length), scaledTimeout(10_000))
  })

  it('disconnects a client that pipelines hundreds of requests', async () => {
    const { handler, send } = await serve('hello')
    const socket = (await send(GET.repeat(200))).resume()
    await vi.waitFor(() => expect(socket.closed).toBe(true), scaledTimeout(5000))
    expect(handler.mock.calls.length).toBeLessThan(200)
  })

  it(
    'disconnects a client that stops reading its response, and keeps a client that continues reading',
    { tags: 'slow' },
    async () => {
      // The response must be larger than the socket buffers.
      const large = Buffer.alloc(64 * 1024 * 1024)
      const handler: ConstructorParameters<typeof FrontServer>[0]['handler'] = async (_, response) => {
        response.end(large)
        return true
      }
      const shortTimeoutServer = new FrontServer({
        files: new Map(),
        handler,
        gate: new RelayGate(() => null),
        idleTimeoutMs: 1000
      })
      const at = await shortTimeoutServer.listen('127.0.0.1', 0)
      const received = (reads: boolean): Promise<number> =>
        new Promise(resolve => {
          const socket = connect(at, '127.0.0.1', () =>
            socket.write('GET / HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n')
          )
          socket.on('error', () => undefined)
          socket.on('data', () => undefined)
          if (!reads) socket.pause()
          // A paused socket notices the disconnect only when it resumes reading.
          if (!reads) setTimeout(() => socket.resume(), 5000)
          socket.on('close', () => resolve(socket.bytesRead))
        })
      const [silent, reader] = await Promise.all([received(false), received(true)])
      expect(reader).toBeGreaterThan(large.length)
      expect(silent).toBeLessThan(large.length)
      await shortTimeoutServer.close()
    }
  )
})

it('lets an example application run its own inline code and no other', async () => {
  const hashOf = (text: string) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`
  const { headers } = await rawRequest('/room/examples/wall.html')
  expect(String(headers['content-security-policy']).split('; ').slice(0, 3)).toEqual([
    "default-src 'none'",
    `script-src 'self' 'wasm-unsafe-eval' ${hashOf('a\nb')}`,
    `style-src ${hashOf('p{}')}`
  ])
})
