import { mkdtemp, rm } from 'node:fs/promises'
import { request } from 'node:http'
import type { OutgoingHttpHeaders } from 'node:http'
import { hostname, tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { readOptions } from '../cli/options/options.ts'
import { startServer } from '../listener/server.ts'
import type { RunningServer } from '../listener/server.ts'
import type { OpenNode } from '../room/roomHost.ts'
import { FakeNode } from '../testing/fakeNode.ts'

let folder = ''
let server: RunningServer
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorumble-access-'))
  const options = readOptions(['--data', folder, '--allow-host', 'Allowed.example'], {})!
  const openNode: OpenNode = async store => ({
    node: Object.assign(new FakeNode(), { stop: () => store.close() }),
    acceptWebSocket: ({ socket }) => socket.destroy()
  })
  server = await startServer({ ...options, port: 0 }, openNode, join(folder, 'dist'))
})
afterAll(async () => {
  await server.stop()
  await rm(folder, { recursive: true, force: true })
})
beforeEach(() => {
  const log = vi.spyOn(console, 'error').mockImplementation(() => undefined)
  return () => log.mockRestore()
})

/** Sends exactly these headers to the test server. Returns the error code, or "ok". */
function send(headers: OutgoingHttpHeaders, body?: object, path = '/api/class'): Promise<string> {
  return new Promise((resolve, reject) => {
    request({ host: '127.0.0.1', port: server.port, path, method: body ? 'POST' : 'GET', headers }, response => {
      json(response).then(answer => resolve((answer as { code?: string }).code ?? 'ok'), reject)
    })
      .on('error', reject)
      .end(body && JSON.stringify(body))
  })
}
const asTeacher = (headers: OutgoingHttpHeaders): Promise<string> => send(headers, { teacher: server.secret })

const BROWSER = { 'accept-language': 'en' }
const PROXY = { 'x-forwarded-proto': 'https', 'x-forwarded-for': '192.0.2.7' }

describe('the origin of a class request', () => {
  it.each([
    ['another site over plain http', { origin: 'http://other.example' }],
    ['another site over https', { origin: 'https://other.example', 'sec-fetch-site': 'cross-site' }],
    ['another port of the same host', { host: 'localhost:8080', origin: 'http://localhost:3000' }],
    ['a sibling domain', { 'sec-fetch-site': 'same-site' }],
    ['a sandboxed frame', { origin: 'null' }]
  ])('is refused for %s, even with the teacher’s secret', async (_, headers) => {
    expect([await asTeacher(headers), await send(headers)]).toEqual(['cross-origin', 'cross-origin'])
  })

  it.each([
    ['a program', {}],
    ['the server’s own page', { host: '192.168.0.7:8080', origin: 'http://192.168.0.7:8080' }],
    ['a proxy that adds the default port', { host: 'laptop.local:443', origin: 'https://laptop.local' }],
    ['the development server', { origin: 'http://localhost:5173', 'sec-fetch-site': 'same-origin' }],
    ['the development server on a LAN', { origin: 'http://10.0.0.2:5173', 'x-forwarded-host': '10.0.0.2:5173' }]
  ])('is accepted for %s', async (_, headers) => {
    expect(await asTeacher(headers)).toBe('ok')
  })
})

describe('the host of a class request', () => {
  it.each(['10.0.0.2:8080', '[fe80::1]:8080', 'laptop', 'Laptop.local.:8080', 'pc.home.arpa', 'allowed.example'])(
    'may be %s',
    async host => {
      expect(await send({ ...BROWSER, host })).toBe('ok')
    }
  )

  it('may be the name of this machine, or a host name with an underscore', async () => {
    for (const host of [hostname(), 'room_12:8080']) expect(await send({ ...BROWSER, host })).toBe('ok')
  })

  it('may be any name behind a TLS proxy, for browsers and for programs', async () => {
    const proxied = { ...PROXY, host: 'class.example' }
    const overHttps = { ...BROWSER, 'sec-fetch-site': 'same-origin', 'sec-fetch-mode': 'cors' }
    expect([await send({ ...proxied, ...overHttps }), await send(proxied)]).toEqual(['ok', 'ok'])
  })

  it.each(['other.example', 'localhost.other.example', '127.0.0.1.other.example', 'other.notlocal'])(
    'may not be %s, even if the page forges a proxy’s headers',
    async host => {
      const rebound = { ...BROWSER, ...PROXY, host, 'x-forwarded-host': 'localhost' }
      expect([
        await send({ host }),
        await send(rebound),
        await send(rebound, undefined, '/api/class/past'),
        await send({ ...rebound, origin: `http://${host}` }, { teacher: 'a'.repeat(22) })
      ]).toEqual(Array(4).fill('unknown-host'))
      expect(vi.mocked(console.error).mock.calls).toEqual([[expect.stringContaining(`--allow-host ${host}.`)]])
    }
  )

  it('may be a name under which the teacher has opened the class', async () => {
    const headers = { ...BROWSER, host: 'lab.school.example:8080' }
    expect([await send(headers), await asTeacher(headers), await send(headers)]).toEqual(['unknown-host', 'ok', 'ok'])
  })
})

it('serves the rest of the API to any origin under any host', async () => {
  const headers = { ...BROWSER, host: 'other.example', origin: 'https://static.example' }
  for (const path of ['/api/status', '/api/bootstrap']) expect(await send(headers, undefined, path)).toBe('ok')
})
