import { afterEach, expect, it, vi } from 'vitest'
import { likelyBrowserRule } from './browserRules.ts'
import { fetchRoom } from './fetchRoom.ts'

const SECURE_PAGE = 'https://shop.example'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

it.each([
  [SECURE_PAGE, 'http://127.0.0.1:8080', 'permission'],
  [SECURE_PAGE, 'http://localhost:8080', 'permission'],
  [SECURE_PAGE, 'http://[::1]:8080', 'permission'],
  [SECURE_PAGE, 'http://127.0.0.1.example', 'only a server on https'],
  [SECURE_PAGE, 'https://room.example', 'content security policy'],
  ['http://shop.example', 'http://127.0.0.1:8080', 'content security policy']
])('tells a page at %s that cannot reach %s about "%s"', (page, server, rule) => {
  expect(likelyBrowserRule(page, [new URL(server)])).toContain(rule)
})

it.each([
  [SECURE_PAGE, 'not-a-server'],
  [undefined, 'server-unreachable']
])('with the origin %s, a request to loopback that is answered after a minute ends as %s', async (origin, code) => {
  vi.useFakeTimers()
  vi.stubGlobal('origin', origin)
  vi.spyOn(AbortSignal, 'timeout').mockImplementation(ms => {
    const timeout = new AbortController()
    setTimeout(() => timeout.abort(), ms)
    return timeout.signal
  })
  const answerLate = (_url: URL, { signal }: RequestInit) =>
    new Promise((resolve, reject) => {
      setTimeout(() => resolve(new Response('{}')), 60_000)
      signal?.addEventListener('abort', () => reject(new Error('timed out')))
    })
  vi.stubGlobal('fetch', answerLate)
  const failure = fetchRoom('http://127.0.0.1:8080', '0.0.0').catch((error: unknown) => error)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(await failure).toMatchObject({ code })
})
