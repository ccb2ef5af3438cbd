import { afterEach, beforeEach, expect, it, vi } from 'vitest'

const frame = (at, networkId) => ({ at, board: { networkId, letters: 'ABCDEF', pupils: [], blocks: [] } })
const LIVE = [frame(1000, 'live'), frame(2000, 'live')]

let ClassHistory

beforeEach(async () => {
  // The transport remembers whether the page has a server.
  vi.resetModules()
  ;({ ClassHistory } = await import('./classHistory.svelte'))
  vi.stubGlobal('document', { baseURI: 'http://class.test/', querySelector: () => null })
  vi.stubGlobal('fetch', async () => Response.json(LIVE))
})
afterEach(() => vi.unstubAllGlobals())

it('keeps each frame once when requests overlap', async () => {
  const history = new ClassHistory()
  await Promise.all([history.fetch(), history.fetch()])
  expect(history.frames).toEqual(LIVE)
})

it('does not replace an opened file with the class that is running on the server', async () => {
  const history = new ClassHistory()
  const frames = [frame(5, 'saved')]
  await history.open(new File([JSON.stringify({ format: 'quorumble-class', frames })], 'class.json'))
  await history.fetch()
  expect(history.frames).toEqual(frames)
})
