import { afterEach, expect, it, vi } from 'vitest'
import { whyMissing } from './pageFiles'

afterEach(() => vi.unstubAllGlobals())

const page = (entry: string) => new Response(`<!doctype html><script type="module" src="./assets/${entry}"></script>`)

it.each([
  ['another build', async () => page('index-new.js'), 'build'],
  ['the same build: only the connection was gone', async () => page('index-old.js'), 'gap'],
  ['a proxy whose server is being started anew', async () => new Response('Bad gateway', { status: 502 }), 'away'],
  ['nobody', async () => Promise.reject(new TypeError('Failed to fetch')), 'away']
])('detects %s', async (_who, answer, lack) => {
  vi.stubGlobal('fetch', answer)
  expect(await whyMissing('http://room.example/', './assets/index-old.js')).toBe(lack)
})
