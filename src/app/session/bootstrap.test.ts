import { afterEach, describe, expect, it, vi } from 'vitest'
import { createBootstrap, NO_SERVER, parseBootstrap } from './bootstrap.ts'

const ID = 'cd'.repeat(32)
const serverResponse = {
  networkId: ID,
  genesis: '00ff',
  relays: ['/dns4/host/tcp/80/ws'],
  version: '0.1.0',
  rules: 4
}
const expectedBootstrap = { networkId: ID, genesis: '00ff', relays: serverResponse.relays, iceServers: [], rules: 4 }
const serve = (...responses: (() => Response)[]) =>
  vi.stubGlobal(
    'fetch',
    vi.fn(async () => (responses.length > 1 ? responses.shift()! : responses[0]!)())
  )

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

describe('parseBootstrap', () => {
  it('accepts a valid server response', () => expect(parseBootstrap(serverResponse)).toEqual(expectedBootstrap))
  it('drops malformed fields from the server’s bootstrap response', () => {
    expect(
      parseBootstrap({
        networkId: 'short',
        genesis: 'abc',
        relays: ['http://x', 7, '/ok'],
        iceServers: [{ urls: ['stun:x'] }, { urls: 'y' }, null],
        rules: '5'
      })
    ).toEqual({
      networkId: null,
      genesis: null,
      relays: ['/ok'],
      iceServers: [{ urls: ['stun:x'] }],
      rules: null
    })
  })
  it.each([null, 7, 'text', []])('concludes that there is no server when the response body is %j', raw =>
    expect(parseBootstrap(raw)).toEqual(NO_SERVER)
  )
})

describe('createBootstrap', () => {
  const answer = () => Response.json(serverResponse)
  const errorPage = (status: number) => () => new Response('<h1>Sorry</h1>', { status })
  const refused = () => {
    throw new TypeError('failed to fetch')
  }
  const timedOut = () => {
    throw new DOMException('signal timed out', 'TimeoutError')
  }
  const bootstrapAt = (kind, folder = 'http://host/', isHttpsPage = false) =>
    createBootstrap({ kind, folder: new URL(folder) }, isHttpsPage)

  it('derives the relay’s address from the page’s, and keeps the peer id', async () => {
    serve(() => Response.json({ ...serverResponse, relays: ['/ip4/127.0.0.1/tcp/8080/ws/p2p/12D3'] }))
    const { relays } = await bootstrapAt('own', 'https://host:8443/a/b/')()
    expect(relays).toEqual(['/dns4/host/tcp/8443/tls/ws/http-path/a%2Fb%2Frelay/p2p/12D3'])
    expect(vi.mocked(fetch).mock.calls[0]![0]).toEqual(new URL('https://host:8443/a/b/api/bootstrap'))
  })

  it.each([
    ...[429, 502, 503, 504, 521, 530].map(status => ['unknown', 'unavailable', status, errorPage(status)] as const),
    ['unknown', 'unreachable', null, timedOut],
    ['own', 'unreachable', null, refused],
    [
      'own',
      'unreachable',
      null,
      () => new Response(new ReadableStream({ pull: body => body.error(new TypeError('cut')) }))
    ],
    ['own', 'not-a-server', 404, errorPage(404)],
    ['own', 'not-a-server', 200, errorPage(200)],
    ['default-room', 'unreachable', null, refused]
  ] as const)('waits a minute for a server (%s, %s, %s)', async (kind, cause, status, respond) => {
    vi.useFakeTimers()
    serve(...Array(60).fill(respond), answer)
    const keepWaiting = vi.fn(() => true)
    const pending = bootstrapAt(kind)(keepWaiting)
    await vi.runAllTimersAsync()
    expect(await pending).toEqual(expectedBootstrap)
    expect(keepWaiting).toHaveBeenLastCalledWith({ kind, cause, status, address: 'host' })
  })

  it.each([
    ['http://host/', 'mixed-content'],
    ['http://localhost:8080/', 'unreachable']
  ])('reports the room at %s to an https page as %s', async (folder, cause) => {
    serve(refused)
    const keepWaiting = vi.fn(() => false)
    expect(await bootstrapAt('default-room', folder, true)(keepWaiting)).toEqual(NO_SERVER)
    expect(keepWaiting).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ cause }))
  })

  it('passes on the rules of a later release that describes its room differently', async () => {
    serve(() => Response.json({ version: '99.0.0', rules: 99, room: {} }))
    const keepWaiting = vi.fn(() => false)
    const bootstrap = createBootstrap({ kind: 'own', folder: new URL('http://host/') }, false)
    expect(await bootstrap(keepWaiting)).toEqual({ ...NO_SERVER, rules: 99 })
    expect(keepWaiting).not.toHaveBeenCalled()
  })

  it('returns the last answer while the server is away, so that a restarted node stays in its room', async () => {
    serve(answer, refused)
    const bootstrap = bootstrapAt('unknown')
    expect([await bootstrap(), await bootstrap(() => true)]).toEqual([expectedBootstrap, expectedBootstrap])
  })

  it.each([
    ['a static host', errorPage(404)],
    ['a host that serves its index page for every URL', errorPage(200)],
    ['a static copy that is offline', refused]
  ])('concludes that there is no server in the case of %s', async (_, respond) => {
    serve(respond)
    expect(await bootstrapAt('unknown')(() => true)).toEqual(NO_SERVER)
  })
})
