/** Tests the page's network probes. e2e/connection/connectionCheck.spec.ts covers the WebSocket probe. */
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { describe, expect, it, onTestFinished } from 'vitest'
import { relayAddressAt } from '#shared/serverUrl'
import { problemOf } from './diagnoseServerLink.ts'
import { probePage } from './probePage.ts'
import { webSocketUrlOf } from './probeWebSocket.ts'

async function serve(listener: RequestListener) {
  const server = createServer(listener)
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const stop = (): void => server.close().closeAllConnections()
  onTestFinished(stop)
  return { base: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, stop }
}

const answer =
  (status: number, headers: Record<string, string> = {}, body = ''): RequestListener =>
  (_request, response) =>
    void response.writeHead(status, headers).end(body)
const JSON_TYPE = { 'content-type': 'application/json' }

describe('probePage', () => {
  it.each([
    ['server', true, answer(200, JSON_TYPE, '{}')],
    ['server-down', true, answer(502)],
    ['portal', true, answer(302, { location: '/sign-in' })],
    ['portal', true, answer(511)],
    ['portal', false, answer(200, {}, '<h1>Sign in</h1>')],
    ['static', false, answer(200, {}, '<div id="unstarted"></div>')]
  ])('recognises the outcome %s (case %#)', async (outcome, hasServer, listener) => {
    expect((await probePage((await serve(listener)).base, hasServer)).outcome).toBe(outcome)
  })

  it.each([
    ['room-full', 'room-full'],
    ['room-too-large', 'no-space'],
    ['disk-low', 'no-space']
  ])('reads the server’s refusal %s as %s', async (code, refusal) => {
    const { base } = await serve(answer(200, JSON_TYPE, JSON.stringify({ refusal: { code } })))
    expect(await probePage(base, true)).toMatchObject({ outcome: 'server', refusal })
  })

  it('reports a host that has stopped as unreachable', async () => {
    const { base, stop } = await serve(answer(200))
    stop()
    expect(await probePage(base, true)).toMatchObject({ outcome: 'unreachable', clockAheadMs: null })
  })

  it('compares the clock with the host’s, allowing for the time spent in a cache', async () => {
    const date = new Date(Date.now() - 5 * 3_600_000).toUTCString()
    const { base } = await serve(answer(200, { ...JSON_TYPE, date, age: '7200' }, '{}'))
    expect(Math.round((await probePage(base, true)).clockAheadMs! / 3_600_000)).toBe(3)
  })
})

describe('webSocketUrlOf', () => {
  it.each([
    ['http://192.168.0.7:8080/', 'ws://192.168.0.7:8080/'],
    ['http://[fd00::7]/', 'ws://[fd00::7]/'],
    ['https://school.example/year%209/room/', 'wss://school.example/year%209/room/relay']
  ])('finds the relay of the page at %s', (page, url) => {
    expect(webSocketUrlOf(`${relayAddressAt(new URL(page))}/p2p/12D3KooW`)?.href).toBe(url)
  })

  it('returns null for an address that is no WebSocket', () => {
    for (const address of ['', '/ip4/10.0.0.1/tcp/80', '/ip4/10.0.0.1/tcp/99999/ws', '/dns4/a/tcp/1/ws/http-path/%'])
      expect(webSocketUrlOf(address)).toBeNull()
  })
})

describe('problemOf', () => {
  it('blames a filter only if the same server answers plain requests', () => {
    expect(problemOf('refused', 'server')).toBe('refused')
    expect(problemOf('refused', 'unreachable')).toBe('unreachable')
    expect(problemOf('dropped', 'portal')).toBe('portal')
    expect(problemOf('refused', null)).toBe('relay-silent')
    expect(problemOf('open', null)).toBeNull()
  })
})
