import { afterEach, describe, expect, it, vi } from 'vitest'
import { fetchBootstrap, NO_SERVER, parseBootstrap } from './bootstrap'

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

describe('fetchBootstrap', () => {
  it('resolves the API URL relative to the page’s folder', async () => {
    serve(() => Response.json(serverResponse))
    expect(await fetchBootstrap('http://host/some/folder/index.html')).toEqual({
      ...expectedBootstrap,
      relays: ['/dns4/host/tcp/80/ws/http-path/some%2Ffolder%2Frelay']
    })
    expect(vi.mocked(fetch).mock.calls[0]![0]).toEqual(new URL('http://host/some/folder/api/bootstrap'))
  })

  it('waits for a server that is still starting instead of creating a second network', async () => {
    vi.useFakeTimers()
    serve(
      () => new Response('', { status: 503 }),
      () => new Response('', { status: 503 }),
      () => Response.json(serverResponse)
    )
    const pending = fetchBootstrap('http://host/')
    await vi.runAllTimersAsync()
    expect(await pending).toEqual(expectedBootstrap)
    expect(fetch).toHaveBeenCalledTimes(3)
  })

  it('retries after a request times out', async () => {
    vi.useFakeTimers()
    serve(
      () => {
        throw new DOMException('signal timed out', 'TimeoutError')
      },
      () => Response.json(serverResponse)
    )
    const pending = fetchBootstrap('http://host/')
    await vi.runAllTimersAsync()
    expect(await pending).toEqual(expectedBootstrap)
  })

  it.each([
    ['never finishes starting', () => new Response('', { status: 503 })],
    [
      'never responds',
      () => {
        throw new DOMException('signal timed out', 'TimeoutError')
      }
    ]
  ])('gives up on a server that %s', async (_, respond) => {
    vi.useFakeTimers()
    serve(respond)
    const pending = fetchBootstrap('http://host/')
    await vi.runAllTimersAsync()
    expect(await pending).toEqual(NO_SERVER)
  })

  it.each([
    ['a static host', () => new Response('not found', { status: 404 })],
    ['a host that serves its index page for every URL', () => new Response('<!doctype html>')],
    [
      'a failed connection',
      () => {
        throw new TypeError('failed to fetch')
      }
    ]
  ])('concludes that there is no server in the case of %s', async (_, respond) => {
    serve(respond)
    expect(await fetchBootstrap('http://host/')).toEqual(NO_SERVER)
  })
})
