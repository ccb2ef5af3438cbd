import { afterEach, expect, it, vi } from 'vitest'
import { diagnoseLoadFailure } from './loadFailure.ts'

afterEach(() => vi.unstubAllGlobals())

const page = (entry: string) =>
  new Response(`<meta name="quorumble-server" content="" /><script type="module" src="./assets/${entry}"></script>`)

it.each([
  ['a new build', async () => page('index-new.js'), 'build'],
  ['a brief connection loss, when the build is unchanged', async () => page('index-old.js'), 'gap'],
  ['a server that is restarting behind a proxy', async () => new Response('Bad gateway', { status: 502 }), 'away'],
  ['a network’s sign-in page', async () => new Response('<title>Wi-Fi</title>Please sign in.'), 'portal'],
  ['an unreachable server', async () => Promise.reject(new TypeError('Failed to fetch')), 'away']
])('identifies the cause of a failed module load as %s', async (_who, respond, cause) => {
  vi.stubGlobal('fetch', respond)
  expect(await diagnoseLoadFailure('http://room.example/', './assets/index-old.js')).toBe(cause)
})
