import { multiaddr } from '@multiformats/multiaddr'
import { afterEach, expect, it, vi } from 'vitest'
import { isKnownToBeAway } from './serverProbe.ts'

const RELAY = multiaddr('/ip4/192.168.0.7/tcp/8080/ws')
const ORIGIN = 'http://192.168.0.7:8080'

function serve(outcome: number | Error) {
  const fetch = vi.fn(async (_url: URL) => {
    if (outcome instanceof Error) throw outcome
    return new Response('', { status: outcome })
  })
  vi.stubGlobal('fetch', fetch)
  return fetch
}
afterEach(() => vi.unstubAllGlobals())

it.each([
  [true, 'refuses the connection', new TypeError('Failed to fetch')],
  [true, 'is down behind its proxy', 502],
  [true, 'is starting', 503],
  [false, 'answers', 200],
  [false, 'is behind a proxy that hides the route', 404],
  [false, 'is slow', Object.assign(new Error(), { name: 'TimeoutError' })]
])('returns %s for a server that %s', async (isAway, _, outcome) => {
  serve(outcome)
  expect(await isKnownToBeAway(RELAY, ORIGIN)).toBe(isAway)
})

it.each([
  ['/ip6/::1/tcp/8080/ws', 'http://[::1]:8080/healthz'],
  ['/dns4/school.example/tcp/443/tls/ws/http-path/a%2Fclass%2Frelay', 'https://school.example/a/class/healthz'],
  ['/dns4/school.example/tcp/443/wss', 'https://school.example/healthz']
])('asks the relay at %s at %s', async (relay, url) => {
  const fetch = serve(200)
  await isKnownToBeAway(multiaddr(relay), new URL(url).origin)
  expect(fetch.mock.calls.map(([asked]) => asked.href)).toEqual([url])
})

it('asks no host but the page’s own', async () => {
  const fetch = serve(503)
  expect(await isKnownToBeAway(RELAY, 'http://192.168.0.7:9000')).toBe(false)
  expect(fetch).not.toHaveBeenCalled()
})
