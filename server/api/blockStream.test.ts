/** Tests the stream of final blocks over real sockets, with a node whose chain the test advances. */
import { once } from 'node:events'
import { get } from 'node:http'
import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http'
import { createInterface } from 'node:readline'
import { json, text } from 'node:stream/consumers'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { scaledTimeout } from '#scripts/test/timeouts'
import { FakeNode, fakeBlock } from '../testing/fakeNode.ts'
import { KEEP_ALIVE_MS, MAX_BLOCK_STREAMS } from '../http/eventStreams.ts'
import { FrontServer } from '../listener/frontServer.ts'
import { createHttpApi } from './httpApi.ts'
import { createMetrics } from './metrics.ts'
import { RelayGate } from '../http/relayGate.ts'
import { consoleReporter } from '#platform/server/output'

const ROOM = 'a'.repeat(16)
let node: FakeNode
let front: FrontServer
let port = 0
let isStarting = false

function chainNode(seed = ''): FakeNode {
  const fake = new FakeNode()
  fake.block = async id => {
    fake.asked.push(id)
    return { ok: true, value: { ...fakeBlock, height: Number(id), seed } }
  }
  return fake
}

beforeEach(async () => {
  node = chainNode()
  isStarting = false
  const handler = createHttpApi({
    node: () => (isStarting ? null : node),
    metrics: createMetrics(() => node, new RelayGate(() => null)),
    now: () => 0,
    report: consoleReporter
  })
  front = new FrontServer({ files: new Map(), gate: new RelayGate(() => null), handler })
  port = await front.listen('127.0.0.1', 0)
})
afterEach(async () => {
  vi.useRealTimers()
  await front.close()
})

async function open(query = '', headers: OutgoingHttpHeaders = {}, method = 'GET'): Promise<IncomingMessage> {
  const sent = get({ host: '127.0.0.1', port, path: `/room/api/blocks/stream${query}`, headers, method, agent: false })
  const [response] = (await once(sent, 'response')) as [IncomingMessage]
  return response.on('error', () => undefined)
}

/** Reads until the stream ends, and returns the height of each block and the code of the end. */
async function readAll(response: IncomingMessage): Promise<(number | string)[]> {
  const found = []
  for await (const line of createInterface(response)) {
    const data = line.startsWith('data: ') ? (JSON.parse(line.slice(6)) as { height?: number; code: string }) : null
    if (data !== null) found.push(data.height ?? data.code)
  }
  return found
}

const untilRead = (height: number) => vi.waitFor(() => expect(node.asked).toContain(height), scaledTimeout(10_000))

it.each([
  ['', {}, [11, 12, 13]],
  ['?from=9', {}, [9, 10, 11, 12, 13]],
  ['?from=13', {}, [13]],
  ['?from=1', { 'last-event-id': `9-${ROOM}` }, [10, 11, 12, 13]],
  ['', { 'last-event-id': '11' }, [12, 13]]
])(
  'sends each block once and in order for "%s" and %o, and ends when the node stops',
  async (query, headers, heights) => {
    const response = await open(query, headers)
    expect(response.headers).toMatchObject({
      'content-type': 'text/event-stream',
      'access-control-allow-origin': '*',
      'x-accel-buffering': 'no',
      'cache-control': 'no-store, no-transform'
    })
    const read = readAll(response)
    node.finalWaiters.advance(13)
    await untilRead(13)
    await node.stop()
    expect(await read).toEqual([...heights, 'stopped'])
  }
)

it('gives a client its position at once, and then keeps an idle stream alive', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const response = (await open()).setEncoding('utf8')
  expect(await once(response, 'data')).toEqual([`id: 10-${ROOM}\n\n`])
  vi.advanceTimersByTime(KEEP_ALIVE_MS)
  expect(await once(response, 'data')).toEqual([':\n\n'])
})

it.each([
  ['?from=-1', {}, 400, 'bad-height'],
  ['', { 'last-event-id': 'x' }, 400, 'bad-height'],
  ['', { 'last-event-id': `9-${'b'.repeat(16)}` }, 409, 'other-room'],
  ['?from=3', {}, 404, 'unknown-block']
])('refuses "%s" with %o', async (query, headers, status, code) => {
  node = new FakeNode()
  const response = await open(query, headers)
  expect([response.statusCode, await json(response)]).toMatchObject([status, { code }])
})

it('ends at a missing block instead of skipping it', async () => {
  node = new FakeNode()
  node.finalWaiters.advance(12)
  expect(await readAll(await open('?from=10'))).toEqual([10, 'unknown-block'])
})

it('reads no further blocks while the client is not reading, and loses none', { tags: 'slow' }, async () => {
  node = chainNode('0'.repeat(1 << 20))
  const last = 60
  node.finalWaiters.advance(last)
  const response = await open('?from=1')
  // Each request takes at least one turn of the event loop, in which the stream could read a block.
  for (let turn = 0; turn < last; turn++) (await open('', {}, 'HEAD')).resume()
  expect(node.asked).not.toContain(last)
  const read = readAll(response)
  await untilRead(last)
  await node.stop()
  expect(await read).toEqual([...Array.from({ length: last }, (_, i) => i + 1), 'stopped'])
})

it('limits the number of streams, and frees the place of one that closes', async () => {
  const streams = await Promise.all(Array.from({ length: MAX_BLOCK_STREAMS }, () => open()))
  const refused = await open()
  expect([refused.statusCode, await json(refused)]).toMatchObject([503, { code: 'too-many-listeners' }])
  streams[0]!.destroy()
  await vi.waitFor(async () => expect((await open()).statusCode).toBe(200), scaledTimeout(10_000))
})

it.each(['/api/blocks/stream', '/api/mining/status', '/api/space'])(
  'asks an EventSource on %s to reconnect while the node starts, and gives other clients 503',
  async path => {
    isStarting = true
    const url = `http://127.0.0.1:${port}${path}`
    const response = await fetch(url, { headers: { accept: 'text/event-stream' } })
    expect([response.status, response.headers.get('content-type')]).toEqual([200, 'text/event-stream'])
    expect(response.headers.get('access-control-allow-origin')).toBe('*')
    expect(await response.text()).toMatch(/^retry: \d+\n$/)
    expect((await fetch(url)).status).toBe(503)
  }
)

it('asks an EventSource to reconnect if the node stops before the stream opens', async () => {
  node.block = async () => ({ ok: false, code: 'stopped', message: 'The node has stopped.' })
  const response = await open('?from=1', { accept: 'text/event-stream' })
  expect([response.statusCode, await text(response)]).toEqual([200, expect.stringMatching(/^retry: \d+\n$/)])
})
