/**
 * Checks that the server and the library open what release 7d81f30b wrote: hosted applications, a class that shows a
 * student's offer, and an outbox with pending work.
 * @module-tag slow
 */
import '#platform/server/polyfills'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts.mjs'
import { readOptions } from './cli/options/options'
import { replayRecording } from './cli/replay'
import { verifyProofFile } from './cli/verifyCommand'
import { startNode } from './library/library'
import { openNode } from './node/openNode'
import { startServer } from './server'
import { fieldsOf, RELEASE_7D81F30B as samples } from './testing/released'

const POLL = { timeout: scaledTimeout(60_000), interval: 50 }
const LONG = { timeout: scaledTimeout(120_000) }
/** The last final block of each data folder. */
const ROOMS = {
  apps: { height: 16, hash: 'd04ea740a8882a4b21bc0f0ee263e3f8c8467131b27db264827c277c43f436c2' },
  'class-offer': { height: 51, hash: '3fadbe9f4d30910be37ff38a846a4a1a1242dee6a6c1b1dceac080fa887372b9' },
  outbox: { height: 29, hash: 'e6d1808bd936932cc6c3ac859855a91059c65dc8147051f641e8e3451712e540' }
}
const TALLY = { initial: 0, apply: (sum, { add }) => sum + Math.max(0, add) }

const json = name => JSON.parse(samples.text(`http/${name}.json`))

async function resume(room) {
  const folder = samples.unpack(`server/midnight-${room}.tar.gz`)
  const options = { ...readOptions(['--data', join(folder, 'data'), '--host', '127.0.0.1'], {}), port: 0 }
  const server = await startServer(options, openNode, join(folder, 'no page'))
  onTestFinished(() => server.stop())
  const url = `http://127.0.0.1:${server.port}`
  const get = async path => (await fetch(new URL(path, url))).json()
  expect(await get(`/api/blocks/${ROOMS[room].height}`)).toMatchObject({ ...ROOMS[room], status: 'final' })
  const { finalHeight } = await get('/api/status')
  await expect.poll(async () => (await get('/api/status')).finalHeight, POLL).toBeGreaterThan(finalHeight)
  return { folder, url, get }
}

async function joinLight(options) {
  const node = await startNode({ role: 'light', ...options })
  onTestFinished(() => node.stop())
  return node
}

beforeAll(() => samples.setClock())

it('serves the same applications, launches and messages, and every field of the release', LONG, async () => {
  const { url, get } = await resume('apps')
  expect(await get('/api/apps')).toMatchObject(json('api-apps'))
  expect(await get('/api/apps/378d49f5718c')).toMatchObject(json('api-apps-id'))
  const { height: _height, ...launch } = json('api-channels-launch')
  expect(await get(`/api/channels/${launch.channel}`)).toMatchObject(launch)
  expect(Object.keys(await get('/api/status'))).toEqual(expect.arrayContaining(Object.keys(json('api-status'))))
  const namesOf = ({ paths, components }) => [
    ...Object.entries(paths).flatMap(([path, methods]) => Object.keys(methods).map(method => `${method} ${path}`)),
    ...fieldsOf(components.schemas).flatMap(
      field => /^\.(\w+).*\.properties\.(\w+)$/.exec(field)?.slice(1).join('.') ?? []
    )
  ]
  const current = new Set(namesOf(await get('/api/openapi.json')))
  expect(namesOf(json('openapi')).filter(name => !current.has(name))).toEqual([])

  const reader = await joinLight({ join: url })
  expect(await reader.app({ channel: launch.channel, ...TALLY })).toMatchObject({ state: 42, length: 3 })
  expect(Object.keys(reader.status())).toEqual(expect.arrayContaining(Object.keys(json('library-status-light'))))
})

it('resumes the class with the student’s application on show', LONG, async () => {
  const { get } = await resume('class-offer')
  expect((await get('/api/class')).board.app).toMatchObject({
    id: 'e0c2fd904c25',
    author: 'Zoë',
    launch: 'eb2c287bd90b'
  })
  expect((await get('/api/apps/e0c2fd904c25')).html).toBe(samples.text('apps/tally.html'))
})

it('sends each action of a program’s outbox once, and completes its payment', LONG, async () => {
  const { folder, url } = await resume('outbox')
  const zoe = await joinLight({ join: url, data: join(folder, 'zoe') })
  const tally = await zoe.app({ channel: 'tally', ...TALLY })
  await expect.poll(() => [tally.state, tally.length, tally.pending.length], POLL).toEqual([920, 41, 0])
  const payment = '8cf777be75a7a52384f7b0888a6aa1fec75082363060f04870b4edbc2e254d14'
  await expect.poll(() => zoe.transaction(payment), POLL).toMatchObject({ value: { status: 'final' } })
  expect(await zoe.account()).toMatchObject({ value: { balance: '98500' } })
})

it('replays the recording of the room with applications', async () => {
  const data = join(samples.unpack('server/midnight-apps.tar.gz'), 'data')
  const file = join(data, '..', 'recording.jsonl')
  writeFileSync(file, samples.text('recording/midnight-apps.jsonl.gz'))
  expect(await replayRecording(readOptions(['--data', data], {}), file)).toContain(
    '108 steps replayed, and all of them match'
  )
})

it.each([
  ['payment.json', /4aabad16.* paid .*9dad7206.* 1\.5 in final block #15/s],
  ['action.json', /9dad7206.* posted .* in final block #13/s],
  ['agent.json', /Zoë Ångström.* has a balance of 98\.5 as of final block #15/]
])('verifies the proof %s', async (name, claim) => {
  const verdict = await verifyProofFile([samples.path(`proofs/${name}`)])
  expect(verdict).toMatchObject({ exitCode: 0, output: expect.stringMatching(claim) })
})

it('gives the same verdict on a proof as JSON', async () => {
  const { output } = await verifyProofFile([samples.path('proofs/payment.json'), '--json'])
  expect(JSON.parse(output)).toMatchObject(JSON.parse(samples.text('proofs/payment-verdict.json')))
})
