/** Connects the bridge to its host through a real message channel. The node has an empty chain and signs nothing. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { problemOf } from '#app/apps/frameProblems'
import { openClass } from '#app/session/openClass.svelte.js'
import { MAX_APP_CHANNELS, MAX_APP_PENDING_ACTIONS } from '#shared/apps/apps'
import { START_CURSOR } from '#shared/apps/channels'
import { frameNode } from '../frame/frameNode.ts'
import { HostLink } from '../frame/hostLink.ts'
import { FrameHost } from './frameHost.ts'
import { LaunchChannels } from './launchChannels.ts'
import { WorkerSource } from './workerSource.ts'

const STATUS = {
  publicKey: 'aa',
  name: 'Ada',
  isCurrent: true,
  divergence: null,
  finalHeight: 1,
  registration: { registeredAt: 0 }
}
const EMPTY = { ok: true, value: { messages: [], cursor: START_CURSOR, progress: null, finalHeight: 1 } }
const counter = (channel: string) => ({ channel, initial: 0, apply: count => count + 1 })

function openSource(signingResult: object | null = null) {
  const api = {
    status: () => Promise.resolve(STATUS),
    transactions: () => Promise.resolve({ ok: true, value: [] }),
    journalled: () => Promise.resolve({ ok: true, value: [] }),
    sign: vi.fn(requests => Promise.resolve({ ok: true, value: requests.map(() => signingResult) })),
    adopt: vi.fn(() => Promise.resolve({ ok: true, value: true })),
    readChannel: vi.fn((_channel, cursor) => new Promise(resolve => cursor ?? resolve(EMPTY)))
  }
  const source = new WorkerSource(api, STATUS)
  onTestFinished(() => source.close())
  return { api, source }
}

async function openFrame(source: WorkerSource, launch = 'one', nameMask = () => null) {
  const { port1, port2 } = new MessageChannel()
  const events = []
  const onEvent = event => events.push(event)
  const host = new FrameHost(port1, { source, channels: new LaunchChannels(launch), place: 'room', nameMask, onEvent })
  onTestFinished(() => host.close())
  return { node: frameNode(await HostLink.open(port2)), port: port2, events }
}

it('signs only posts to the launch’s channels, whatever the frame sends', async () => {
  const { api, source } = openSource()
  const { port } = await openFrame(source)
  const send = { type: 'send', number: 0, text: '1', kind: 'transfer', fee: '9' }
  for (const message of [null, { type: 'submit' }, { ...send, channel: ['a'] }, { ...send, channel: '../a' }])
    port.postMessage(message)
  port.postMessage({ ...send, channel: 'two.a' })
  await vi.waitFor(() => expect(api.sign).toHaveBeenCalled(), 10_000)
  expect(api.sign.mock.calls[0][0].map(({ intent }) => intent)).toEqual([
    { kind: 'post', channel: 'one.two.a', text: '1' }
  ])
})

it('limits the channels, and shortens a name that would not fit', async () => {
  const { api, source } = openSource()
  const { node } = await openFrame(source, 'twelveletter')
  for (let i = 0; i < MAX_APP_CHANNELS; i++) await node.app(counter(`${'x'.repeat(63)}${i}`))
  await expect(node.app(counter('another'))).rejects.toThrow(`at most ${MAX_APP_CHANNELS} channels`)
  const names = new Set(api.readChannel.mock.calls.map(([channel]) => channel))
  expect([...names].filter(name => name.length <= 64)).toHaveLength(MAX_APP_CHANNELS)
})

it('opens an application once a peer has its earlier actions, and says that it waits', { tags: 'slow' }, async () => {
  const { api, source } = openSource()
  const pruned = { ok: false, code: 'channel-pruned', message: 'No node has them.' }
  api.readChannel.mockResolvedValue(pruned)
  const { node, events } = await openFrame(source)
  const opening = node.app(counter('a'))
  await vi.waitFor(() => expect(events).toEqual([{ type: 'waiting', isWaiting: true }]), 10_000)
  const messages = [{ sender: 'bb', name: 'Ben', nonce: 0, index: 0, height: 1, time: 0, seed: '00', text: '1' }]
  api.readChannel.mockResolvedValueOnce({ ok: true, value: { ...EMPTY.value, messages } })
  const app = await opening
  expect([app.state, events.at(-1)]).toEqual([1, { type: 'waiting', isWaiting: false }])
  await vi.waitFor(() => expect(app.failure).toEqual(pruned), 10_000)
})

it('tells the application and its user that the room has replaced its channel', async () => {
  const { api, source } = openSource()
  api.readChannel.mockResolvedValue({ ok: false, code: 'channel-expired', message: 'Gone.' })
  const { node, events } = await openFrame(source)
  await expect(node.app(counter('a'))).rejects.toMatchObject({ code: 'channel-expired' })
  expect(events.map(problemOf)).toEqual([{ line: null, text: expect.stringMatching(/actions are gone.*“Reset”/) }])
})

it('limits the pending actions, and shows them to a reloaded frame but not to another launch', async () => {
  const { source } = openSource()
  const open = async (launch: string) => (await openFrame(source, launch)).node.app(counter('a'))
  const app = await open('one')
  for (let i = 0; i < MAX_APP_PENDING_ACTIONS; i++) void app.send(i)
  expect(await app.send('more')).toMatchObject({ code: 'busy' })
  const copies = [app, await open('one'), await open('on')]
  expect(copies.map(copy => copy.pendingState)).toEqual([MAX_APP_PENDING_ACTIONS, MAX_APP_PENDING_ACTIONS, 0])
})

it.each([
  ['too-many-channels', /used up its channels.*start another room/],
  ['channel-full', /“Reset”/]
])('tells the application and its user of %s', async (code, remedy) => {
  const { node, events } = await openFrame(openSource({ ok: false, code, message: 'No.' }).source)
  expect(await (await node.app(counter('a'))).send(1)).toMatchObject({ code })
  expect(events.map(problemOf)).toEqual([{ line: null, text: expect.stringMatching(remedy) }])
})

it.each([
  [null, /Press “Rejoin”/],
  ['cc', /not sent\. Dropped/]
])('explains a signed action that is dropped in a class, and replaced by %s', async (replacedBy, remedy) => {
  openClass.board = {}
  onTestFinished(() => void (openClass.board = null))
  const { api, source } = openSource({ ok: true, value: { id: 'bb', nonce: 1, bytes: '' } })
  const { node, events } = await openFrame(source)
  const result = (await node.app(counter('a'))).send(1)
  await vi.waitFor(() => expect(api.adopt).toHaveBeenCalled(), 10_000)
  const dropped = { id: 'bb', status: 'dropped', reason: 'invalid', message: 'Dropped.', replacedBy, permanent: true }
  source.take({ transactions: [dropped] })
  expect(await result).toMatchObject({ code: 'dropped' })
  expect(events.map(problemOf)).toEqual([{ line: null, text: expect.stringMatching(remedy) }])
})

it('gives the application the members’ names and nothing else about them', async () => {
  const { source } = openSource()
  source.take({
    agents: [
      { publicKey: 'aa', name: 'Ada' },
      { publicKey: 'bb', name: 'Ben', balance: '5' }
    ]
  })
  const { node } = await openFrame(source)
  const { slices } = await new Promise(resolve => node.subscribe(resolve))
  expect(slices.agents).toEqual([
    { publicKey: 'aa', name: 'Ada' },
    { publicKey: 'bb', name: 'Ben' }
  ])
})

it('tells the application neither a name that is not on the chain nor anything about the device', async () => {
  const { source } = openSource()
  const status = {
    ...STATUS,
    name: 'private name',
    peerId: 'private id',
    peers: [{ peerId: 'private peer' }],
    storage: { message: 'private disk' }
  }
  source.take({ status })
  const { node } = await openFrame(source)
  expect(node.status()).toMatchObject({ publicKey: 'aa', name: '' })
  expect(JSON.stringify(node.status())).not.toContain('private')
  source.take({ status: { ...status, finalHeight: 2 }, agents: [{ publicKey: 'aa', name: 'Ada' }] })
  await vi.waitFor(() => expect(node.status()).toMatchObject({ finalHeight: 2, name: 'Ada' }), 10_000)
  expect(JSON.stringify(node.status())).not.toContain('private')
})

it('hides the members’ names while the projector does', async () => {
  const { source } = openSource()
  source.take({ agents: [{ publicKey: 'bb', name: 'Ben' }] })
  const nameMask = vi.fn(() => 'A student')
  const { node } = await openFrame(source, 'one', nameMask)
  const names = []
  node.subscribe(({ slices }) => names.push(...(slices.agents ?? []).map(({ name }) => name)))
  await vi.waitFor(() => expect(names).toEqual(['A student']), 10_000)
  nameMask.mockReturnValue(null)
  source.take({ status: STATUS })
  await vi.waitFor(() => expect(names).toEqual(['A student', 'Ben']), 10_000)
})

it('signs the open application’s action before the queue of an earlier one', async () => {
  const { api, source } = openSource()
  const earlier = await (await openFrame(source, 'old')).node.app(counter('a'))
  for (let i = 0; i < 100; i++) void earlier.send(i)
  await vi.waitFor(() => expect(source.outbox.open).toHaveLength(100), 10_000)
  void (await (await openFrame(source, 'new')).node.app(counter('a'))).send('vote')
  await vi.waitFor(() => expect(api.sign.mock.lastCall[0][0].intent.channel).toBe('new.a'), 10_000)
})

it('passes on only a store that fits, and disconnects a frame that floods it', async () => {
  const { port, events } = await openFrame(openSource().source)
  for (const entries of [[['a', 'x'.repeat(20_000)]], Array(2 ** 32 - 1), [[1, 2]], [['a', 'b']]])
    port.postMessage({ type: 'store', entries, before: [], save: 1 })
  for (let i = 0; i < 50_000; i++) port.postMessage(null)
  await vi.waitFor(
    () => expect(events).toEqual([{ type: 'store', entries: [['a', 'b']], before: [], save: 1 }, { type: 'flood' }]),
    10_000
  )
})
