/** @module-tag slow */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
// oxlint-disable-next-line no-restricted-imports -- an application must work as a user's Svelte store
import { get } from 'svelte/store'
import { expect, it, onTestFinished, vi } from 'vitest'
import { startNode, startTestnet } from '../library/library.ts'
import { testnetWithoutChannels } from '../testing/testnet.ts'

vi.setConfig({ testTimeout: 180_000 })

const AUCTION = {
  channel: 'auction-1',
  initial: { price: 0, winner: null },
  apply(state, bid, { sender }) {
    if (!(bid.price > state.price)) throw new Error('The bid is too low.')
    return { price: bid.price, winner: sender }
  }
}
const LOG = { channel: 'log', initial: [], apply: (log, entry) => void log.push(entry) }
const range = (length: number) => Array.from({ length }, (_, i) => i)

async function testnet(options = {}) {
  const net = await startTestnet({ accounts: 1, ...options })
  onTestFinished(() => net.stop())
  return net
}

async function joinAs(url: string, role) {
  const node = await startNode({ join: url, role })
  onTestFinished(() => node.stop())
  return node
}

it('orders bids from both sides of a partition, and shows each side its own meanwhile', async () => {
  const net = await testnet()
  const copies = await Promise.all(net.nodes.map(node => node.app(AUCTION)))
  const [left, , right] = copies
  expect(await left.send({ price: 5 })).toMatchObject({ ok: true, value: { index: 0 } })
  expect(left.state).toEqual({ price: 5, winner: net.nodes[0].publicKey })
  await net.checkApp(left)

  await net.partition([0, 1], [2, 3])
  const bids = [left.send({ price: 7 }), right.send({ price: 7 })]
  expect([left.pending, left.pendingState.price, left.state.price]).toEqual([[{ price: 7 }], 7, 5])
  expect(right.pendingState.winner).toBe(net.nodes[2].publicKey)
  expect(left.preview({ price: 6 })).toEqual({ ok: false, code: 'refused', message: 'The bid is too low.' })
  expect(left.preview({ price: 8 })).toMatchObject({ ok: true, value: { price: 8 } })
  expect(await left.send({ price: 6 }, { timeoutMs: 1500 })).toMatchObject({ code: 'timeout' })
  await net.heal()

  const results = await Promise.all(bids)
  expect(results.filter(({ ok }) => !ok)).toEqual([{ ok: false, code: 'refused', message: 'The bid is too low.' }])
  const winner = net.nodes[results[0].ok ? 0 : 2].publicKey
  expect(await net.checkApp('auction-1')).toEqual({ price: 7, winner })
  expect(copies.map(({ length, pending }) => [length, pending.length])).toEqual(copies.map(() => [4, 0]))
  expect(get(right)).toBe(right.state)
})

it('stops rules that call hasOwnProperty on the state, and continues once they are corrected', async () => {
  const net = await testnet({ nodes: 1 })
  const open = has => {
    const apply = (seen, word) => void (seen[word] = word !== 'first' && has(seen, word))
    return net.nodes[0].app({ channel: 'words', initial: {}, apply })
  }
  // oxlint-disable-next-line no-prototype-builtins -- the old idiom is what is tested
  const oldIdiom = (seen, word) => seen.hasOwnProperty(word)
  const failure = { code: 'bad-app', message: expect.stringContaining('Object.hasOwn(object, key)') }
  const app = await open(oldIdiom)
  await app.send('first')
  expect(await app.send('constructor')).toMatchObject(failure)
  expect(app).toMatchObject({ failure, length: 1, state: { first: false } })
  await expect(open(oldIdiom)).rejects.toMatchObject(failure)
  expect(JSON.stringify((await open(Object.hasOwn)).state)).toBe('{"first":false,"constructor":false}')
})

it('names the first action at which a library’s coin toss makes copies differ, even on a single node', async () => {
  const net = await testnet({ nodes: 1 })
  // Like lodash, this takes the function before apply() runs.
  const { random } = Math
  const draw = () => random() < 0.5
  const apply = (state, action) => ({ game: { turns: [action === 'roll' && draw()] } })
  const game = await net.nodes[0].app({ channel: 'dice', initial: {}, apply })
  await Promise.all(['wait', 'wait', 'roll', 'wait'].map(action => game.send(action)))
  await expect(net.checkApp(game)).rejects.toMatchObject({
    code: 'app-disagreement',
    message: expect.stringMatching(
      /first differ at action 2, which .* sent in block \d+: "roll"\. Afterwards, state\.game\.turns\[0\] is \w+ for node 0, but \w+ for a later replay/
    ),
    action: { index: 2, text: '"roll"' }
  })
})

it('warns as soon as two copies differ', async () => {
  const net = await testnet({ nodes: 2 })
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined)
  onTestFinished(() => warn.mockRestore())
  const [game] = await Promise.all(net.nodes.map(node => node.app({ channel: 'dice', initial: 0, apply: Math.random })))
  await Promise.all([game.send(1), game.send(2)])
  await expect(net.checkApp('dice')).rejects.toThrow(/action 0.* for node 0, but .* for node 1/)
  expect(warn.mock.calls).toEqual([[expect.stringContaining('first differ at action 0'), expect.anything()]])
})

it('continues through restarts, for full and light nodes, and refuses what strangers send', async () => {
  const data = await mkdtemp(join(tmpdir(), 'quorumble-apps-'))
  const net = await startTestnet({ accounts: 1, data })
  onTestFinished(() => net.stop().then(() => rm(data, { recursive: true, force: true })))
  const copies = await Promise.all(net.nodes.map(node => node.app(LOG)))
  const light = await joinAs(net.url, 'light')
  const onLight = await light.app(LOG)
  const long = (i: number) => `${i} ${'x'.repeat(480)}`
  const sent = await Promise.all(range(300).flatMap(i => [copies[1].send(long(i)), onLight.send(long(i))]))
  expect(sent.filter(({ ok }) => !ok)).toEqual([])
  await net.submit(net.accounts[0], { kind: 'post', channel: 'log', text: 'not JSON' })
  expect(light.transactions().filter(({ status }) => status !== 'final')).toEqual([])

  // The server then holds the older messages only in its store.
  await net.waitForHeight(net.nodes[0].status().finalHeight + 140, { timeoutMs: 90_000 })
  await net.restart(0)
  expect(await onLight.send('last')).toMatchObject({ ok: true, value: { index: 601 } })
  const state = await net.checkApp('log')
  expect(state).toHaveLength(601)
  expect(onLight.state).toEqual(state)
  for (const role of ['light', 'full']) {
    const progress = []
    const late = await (await joinAs(net.url, role)).app({ ...LOG, onProgress: each => progress.push(each) })
    expect(late.state).toEqual(state)
    expect(progress.length).toBeGreaterThan(1)
    expect(progress.at(-1)).toEqual({ done: 602, total: 602 })
  }
})

it('refuses what is past a limit at once, with the cause', async () => {
  const net = await testnet({ nodes: 1 })
  const light = await joinAs(net.url, 'light')
  await expect(light.app({ ...LOG, channel: 'my game' })).rejects.toMatchObject({ code: 'bad-channel' })
  await expect(light.app({ ...LOG, apply: undefined })).rejects.toThrow(/'apply' must be a function/)
  await expect(light.app({ ...LOG, initial: new Date() })).rejects.toThrow(/holds a Date/)
  const app = await light.app(LOG)
  expect(await app.send('x'.repeat(600))).toMatchObject({
    code: 'bad-post',
    message: expect.stringContaining('512 bytes')
  })
  expect(await app.send(undefined)).toMatchObject({ code: 'bad-option' })
  expect(await app.send({ tags: new Set(['red']) })).toMatchObject({ code: 'bad-option' })
  expect(app.preview(NaN)).toMatchObject({ code: 'bad-option' })
  expect(app.pending).toEqual([])
  const opened = await Promise.all(range(32).map(i => light.submit({ kind: 'post', channel: `c${i}`, text: '' })))
  await light.waitForTransaction(opened.at(-1).value.id)
  expect(await (await light.app(LOG)).send(1)).toMatchObject({ code: 'too-many-channels' })

  const waiting = (await net.nodes[0].app(LOG)).send(1)
  await net.stop()
  expect(await waiting).toMatchObject({ ok: false })
  const older = await testnetWithoutChannels()
  await expect(older.nodes[0].app(LOG)).rejects.toMatchObject({ code: 'no-channels' })
  const inOlder = await joinAs(older.url, 'light')
  expect(await inOlder.submit({ kind: 'post', channel: 'a', text: '' })).toMatchObject({
    message: expect.stringContaining('rules version 9')
  })
})

it('says that the room has been replaced, to an open application and to a new one', async () => {
  const first = await startTestnet({ nodes: 1 })
  const light = await joinAs(first.url, 'light')
  const app = await light.app(LOG)
  const failures = []
  app.subscribe(() => failures.push(app.failure?.code))
  await first.stop()
  await testnet({ nodes: 1, port: Number(new URL(first.url).port), seed: 2 })
  await vi.waitFor(() => expect(failures).toEqual([undefined, 'room-replaced']), { timeout: 90_000 })
  expect(await app.send(1)).toBe(app.failure)
  await expect(light.app(LOG)).rejects.toMatchObject({ code: 'room-replaced' })
})

it('compares copies of a state that holds itself, and prints a bug in apply with its line', async () => {
  const net = await testnet({ nodes: 2 })
  const print = vi.spyOn(console, 'error').mockImplementation(() => undefined)
  onTestFinished(() => print.mockRestore())
  const apply = (state, key) => void (state[key].owner = state)
  const [app] = await Promise.all(net.nodes.map(node => node.app({ channel: 'ring', initial: { a: {} }, apply })))
  expect(await app.send('a')).toMatchObject({ ok: true })
  expect(await app.send('b\n\u001b[2J')).toMatchObject({ code: 'refused' })
  const state = await net.checkApp(app)
  expect(state.a.owner).toBe(state)
  const [report] = print.mock.calls[0]
  expect(report).toMatch(/^In ring, action 1 .*\n {4}TypeError.*\n {4}at .*apps\.test\.ts:\d+/)
  expect(report).not.toContain('\u001b')
})

it('reports each final action once with its verdict, to a reader that was there and to a latecomer', async () => {
  const net = await testnet({ nodes: 1 })
  const [seen, replayed] = [[], []]
  const app = await net.nodes[0].app({ ...AUCTION, onAction: final => seen.push(final) })
  for (const price of [5, 4]) await app.send({ price })
  expect(seen).toMatchObject([
    { index: 0, action: { price: 5 }, refusal: null, sender: net.nodes[0].publicKey },
    { index: 1, action: { price: 4 }, refusal: 'The bid is too low.' }
  ])
  await net.nodes[0].app({ ...AUCTION, onAction: final => replayed.push(final) })
  expect(replayed).toEqual(seen)
})

it('has a store that changes with the pending actions, and otherwise keeps its value', async () => {
  const net = await testnet({ nodes: 1 })
  const { store, send } = await net.nodes[0].app(LOG)
  const before = store.getSnapshot()
  expect(get(store)).toBe(before)
  const sending = send('a')
  expect(get(store)).toEqual({ state: [], pending: ['a'], pendingState: ['a'], failure: null })
  expect(before.pending).toEqual([])
  await sending
  expect(store.getSnapshot()).toMatchObject({ state: ['a'], pending: [] })
})
