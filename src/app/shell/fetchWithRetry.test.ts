import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { fetchWithRetry } from './fetchWithRetry.ts'

const URL = 'http://host/a.js'
const ok = async () => new Response('code')
const fail = () => Promise.reject(new TypeError('Failed to fetch'))

function stubFetch(first, later = first) {
  const fetch = vi.fn(later).mockImplementationOnce(first)
  vi.stubGlobal('fetch', fetch)
  return fetch
}

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('dispatchEvent', vi.fn())
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it.each([
  ['fails', fail],
  ['hangs', () => new Promise(() => undefined)],
  ['gets a 502 from a proxy', async () => new Response('', { status: 502 })]
])('retries a request that %s', async (_what, first) => {
  const fetch = stubFetch(first, ok)
  const done = fetchWithRetry(URL)
  await vi.advanceTimersByTimeAsync(20_000)
  await done
  expect(fetch).toHaveBeenCalledTimes(2)
})

it('outlasts a long restart, and does not reuse a cached error page', async () => {
  let status = 504
  const fetch = stubFetch(async () => new Response('', { status }))
  const done = fetchWithRetry(URL)
  await vi.advanceTimersByTimeAsync(300_000)
  status = 200
  await vi.advanceTimersByTimeAsync(5000)
  await done
  expect(fetch).toHaveBeenLastCalledWith(URL, { cache: 'reload' })
})

it('asks the user to reload the page after a download has failed four times', async () => {
  const fetch = stubFetch(fail)
  const rejected = expect(fetchWithRetry(URL)).rejects.toThrow('Reload it')
  await vi.advanceTimersByTimeAsync(12_000)
  await rejected
  expect(fetch).toHaveBeenCalledTimes(4)
})

it('does not retry a file that the server no longer has', async () => {
  const fetch = stubFetch(async () => new Response('', { status: 404 }))
  await expect(fetchWithRetry(URL)).rejects.toThrow('Reload it')
  expect(fetch).toHaveBeenCalledTimes(1)
})
