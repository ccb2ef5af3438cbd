import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { json } from 'node:stream/consumers'
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { Registry } from '@prometheus-io/client'
import { request } from 'node:http'
import { scaledTimeout } from '#scripts/test/timeouts'
import { FakeNode, fakeBlock, fakeCheck, fakeMining, fakeSlices, fakeStatus } from '../testing/fakeNode.ts'
import { MAX_STATUS_STREAMS } from '../http/eventStreams.ts'
import { FrontServer } from '../listener/frontServer.ts'
import { createHttpApi, MAX_TICK_AGE_MS } from './httpApi.ts'
import { createMetrics } from './metrics.ts'
import type { ServerNode } from '../node/serverNode.ts'
import { RelayGate } from '../http/relayGate.ts'
import { version } from '../packageFiles.ts'
import { consoleReporter } from '#platform/server/output'
import { processMetrics } from '../listener/processMetrics.ts'

let node: ServerNode | null
let fake: FakeNode
let now = 0
let base = ''
let front: FrontServer

beforeAll(async () => {
  const current = (): ServerNode | null => node
  const metrics = Registry.merge([
    processMetrics(),
    createMetrics(current, { size: 3, traffic: () => ({ sent: 0, received: 0 }) })
  ])
  front = new FrontServer({
    files: new Map(),
    gate: new RelayGate(() => null),
    handler: createHttpApi({ node: current, metrics, now: () => now, report: consoleReporter })
  })
  base = `http://127.0.0.1:${await front.listen('127.0.0.1', 0)}`
})
afterAll(() => front.close())
beforeEach(() => {
  fake = new FakeNode()
  node = fake
  now = 0
})

const get = async (path: string): Promise<{ status: number; body: Record<string, unknown>; headers: Headers }> => {
  const answer = await fetch(base + path)
  return { status: answer.status, body: (await answer.json()) as Record<string, unknown>, headers: answer.headers }
}

/**
 * Requests a block's witness (the state that the block reads). Retries on 429, because on a loaded
 * machine the previous request may have triggered the rate limit.
 */
const witnessOf = (id: string) =>
  vi.waitFor(
    async () => {
      const answer = await get(`/api/witness/${id}`)
      expect(answer.status).not.toBe(429)
      return answer
    },
    10_000,
    scaledTimeout(5000)
  )

describe('GET /api', () => {
  it('returns the node’s status, with a CORS header that allows any origin', async () => {
    const { status, body, headers } = await get('/api/status')
    expect(status).toBe(200)
    expect(body).toEqual(fakeStatus)
    expect(headers.get('access-control-allow-origin')).toBe('*')
    expect(headers.get('cache-control')).toBe('no-store')
  })

  it('returns 410 for a channel’s message that the server does not store', async () => {
    expect(await get('/api/channels/wall?from=7')).toMatchObject({
      status: 410,
      body: { code: 'channel-pruned', message: expect.stringContaining('does not store message 7') }
    })
  })

  it.each(['', '-1', '1.5', '1e3', 'x', '9'.repeat(20)])('refuses to read a channel from "%s"', async from => {
    expect(await get(`/api/channels/wall?from=${from}`)).toMatchObject({ status: 400, body: { code: 'bad-index' } })
  })

  it('returns who may propose the next block, and the outcomes of this node’s recent proposals', async () => {
    const { body } = await get('/api/mining/status')
    expect(body).toEqual({
      ...fakeMining,
      reason: fakeStatus.reason,
      reasonCode: 'eligible',
      candidates: fakeSlices.round?.candidates
    })
    const requiredFields = [
      'next_height',
      'current_winner',
      'backups',
      'my_node_id',
      'my_slot',
      'eligible',
      'sync_state',
      'local_height',
      'network_height'
    ]
    expect(Object.keys(body)).toEqual(
      expect.arrayContaining([
        ...requiredFields,
        'lag_blocks',
        'eligible_pool_size',
        'ready_peers',
        'eligible_streak',
        'recent_claims'
      ])
    )
    fake.slicesNow = { ...fakeSlices, round: null }
    fake.miningNow = { ...fakeMining, my_slot: null, network_height: null, sync_state: 'Isolated' }
    expect((await get('/api/mining/status')).body).toMatchObject({
      my_slot: null,
      network_height: null,
      sync_state: 'Isolated',
      candidates: []
    })
  })

  it.each([
    ['10', 10],
    ['d'.repeat(64), 'd'.repeat(64)],
    ['D'.repeat(64), 'd'.repeat(64)]
  ])('finds a block by the height or hash %s', async (id, asked) => {
    expect((await get(`/api/blocks/${id}`)).body).toEqual(fakeBlock)
    expect(fake.asked).toEqual([asked])
  })

  it.each(['11', 'f'.repeat(64)])('returns 404 for the unknown block height or hash %s', async id => {
    const { status, body } = await get(`/api/blocks/${id}`)
    expect([status, body]).toEqual([404, { code: 'unknown-block', message: 'No such block here.' }])
  })

  it.each(['', 'abc', '-1', '1.5', '0x10', '9'.repeat(17), 'g'.repeat(64), 'd'.repeat(63), '%31', '1%20'])(
    'returns 400 for the malformed block id "%s" without querying the node',
    async id => {
      const { status, body } = await get(`/api/blocks/${id}`)
      expect([status, body.code]).toEqual([400, 'bad-block-id'])
      expect(fake.asked).toEqual([])
    }
  )

  it('returns the proof file for a requested chain value, or an error code if that value cannot be proved', async () => {
    expect((await get('/api/proof/head')).body).toEqual({ format: 'quorumble-proof' })
    const unknown = await get(`/api/proof/agent/${'00'.repeat(32)}`)
    expect([unknown.status, unknown.body.code]).toEqual([404, 'unknown-agent'])
    const nonsense = await get('/api/proof/nonsense')
    expect([nonsense.status, nonsense.body.code]).toEqual([400, 'bad-subject'])
  })

  it('returns 429 to a request for a block witness while another such request is running', async () => {
    const slow = new FakeNode()
    const { witness } = slow
    let release = (): void => undefined
    slow.witness = async id => {
      await new Promise<void>(resolve => (release = resolve))
      return witness(id)
    }
    node = slow
    const first = get('/api/witness/10')
    await vi.waitFor(async () => expect((await get('/api/witness/10')).status).toBe(429), scaledTimeout(5000))
    const rejected = await get('/api/witness/10')
    expect([rejected.body.code, rejected.headers.get('retry-after')]).toEqual(['busy', '1'])
    expect((await get('/api/witness/nonsense')).status).toBe(400)
    expect((await get('/api/status')).status, 'other endpoints still respond').toBe(200)
    release()
    expect((await first).status).toBe(200)
    node = fake
    await vi.waitFor(async () => expect((await get('/api/witness/10')).status).toBe(200), { timeout: 20_000 })
  })

  it('builds proofs from local data only, without querying peers', async () => {
    const asked = vi.spyOn(fake, 'prove')
    await get('/api/proof/balance/' + 'd'.repeat(64))
    expect(asked).toHaveBeenCalledWith(expect.any(String), false)
  })

  it('returns the part of the state that a block reads (its witness), and the result of verifying the block from that witness', async () => {
    const found = await witnessOf('10')
    expect(found.status).toBe(200)
    expect(found.body).toEqual({ networkId: 'a'.repeat(64), check: fakeCheck, witness: '07ff' })
    const gone = await witnessOf('9')
    expect([gone.status, gone.body.code]).toEqual([404, 'state-gone'])
    const nonsense = await get('/api/witness/nonsense')
    expect([nonsense.status, nonsense.body.code]).toEqual([400, 'bad-block-id'])
  })

  it('resolves the block id "final" to the newest final block for /api/blocks, and to that block’s parent for /api/witness', async () => {
    const [block, witness] = [vi.spyOn(fake, 'block'), vi.spyOn(fake, 'witness')]
    await get('/api/blocks/final')
    await witnessOf('final')
    expect([block.mock.lastCall, witness.mock.lastCall]).toEqual([[10], [9]])
  })

  it.each(['peers', 'agents', 'memes', 'alliances', 'transactions'])(
    'returns the list /api/%s one page at a time',
    async name => {
      expect((await get(`/api/${name}`)).body).toEqual({ items: [{ name, after: null }], total: 2, next: 'b' })
      expect((await get(`/api/${name}?after=b`)).body).toEqual({ items: [{ name, after: 'b' }], total: 2, next: null })
    }
  )

  it('reads a body that is far too large to its end, so that the client gets the refusal', async () => {
    const upload = request(`${base}/api/transactions`, { method: 'POST' }).end(Buffer.alloc(50_000_000))
    const [[answer]] = await Promise.all([
      once(upload, 'response') as Promise<[IncomingMessage]>,
      once(upload, 'finish')
    ])
    expect([answer.statusCode, await json(answer)]).toMatchObject([413, { code: 'body-too-large' }])
  })

  it.each([
    ['01ff07\n', 202, { id: 'e'.repeat(64) }],
    ['01ff', 400, { code: 'insufficient-balance', message: 'The balance is too small.' }],
    ['', 400, { code: 'bad-hex' }],
    ['{"transaction":"01ff07"}', 202, { id: 'e'.repeat(64) }],
    ['"01ff07"', 202, { id: 'e'.repeat(64) }],
    ['{"a":1}', 400, { code: 'bad-hex' }],
    ['{"transaction":7}', 400, { code: 'bad-hex' }],
    ['"01ff07', 400, { code: 'bad-hex' }],
    ['ab'.repeat(20_000), 413, { code: 'body-too-large' }]
  ])(
    'answers a posted transaction with the body %.12s by accepting it or giving the reason for rejection',
    async (body, status, expected) => {
      const answer = await fetch(`${base}/api/transactions`, { method: 'POST', body })
      expect([answer.status, await answer.json()]).toEqual([status, expect.objectContaining(expected)])
    }
  )

  it.each(['/api', '/api/', '/api/nothing', '/api/status/', '/api/blocks/1/2'])(
    'returns 404 for the unknown path %s',
    async path => {
      const { status, body, headers } = await get(path)
      expect([status, body.code]).toEqual([404, 'no-such-endpoint'])
      expect(headers.get('access-control-allow-origin')).toBe('*')
    }
  )

  it('returns 503 while the node starts', async () => {
    node = null
    const { status, body } = await get('/api/status')
    expect([status, body.code]).toEqual([503, 'starting'])
  })
})

describe('the stream of the mining status', () => {
  const listen = (path = '/api/mining/status') => fetch(base + path, { headers: { accept: 'text/event-stream' } })

  it('sends the status, then each change, and ends when the node stops', { tags: 'slow' }, async () => {
    const answer = await listen()
    expect(answer.headers.get('content-type')).toBe('text/event-stream')
    const reader = answer.body!.pipeThrough(new TextDecoderStream()).getReader()
    const event = async (): Promise<unknown> => JSON.parse((await reader.read()).value!.replace(/^data: /, ''))
    expect(await event()).toEqual((await get('/api/mining/status')).body)
    // The first reading is unchanged, and must not be sent again.
    vi.spyOn(fake, 'mining')
      .mockReturnValueOnce(fakeMining)
      .mockReturnValue({ ...fakeMining, next_height: 1234 })
    expect(await event()).toMatchObject({ next_height: 1234 })
    fake.finalWaiters.end()
    expect((await reader.read()).done).toBe(true)
  })

  it('refuses a listener past its limit, and still serves plain requests and other streams', async () => {
    const open = await Promise.all(Array.from({ length: MAX_STATUS_STREAMS }, () => listen()))
    const refused = await listen()
    expect([refused.status, await refused.json()]).toMatchObject([503, { code: 'too-many-listeners' }])
    open.push(await listen('/api/space'))
    expect(open.every(({ ok }) => ok)).toBe(true)
    expect((await get('/api/mining/status')).status).toBe(200)
    await Promise.all(open.map(({ body }) => body!.cancel()))
  })
})

describe('GET /api/space', () => {
  it(
    'returns the status of the node’s proof-of-space plots, and streams changes as server-sent events',
    { tags: 'slow' },
    async () => {
      expect((await get('/api/space')).body).toMatchObject({ counts: true, share: 0.25, answers: 2 })
      const listening = new AbortController()
      const answer = await fetch(`${base}/api/space`, {
        headers: { accept: 'text/event-stream' },
        signal: listening.signal
      })
      expect(answer.headers.get('content-type')).toBe('text/event-stream')
      const reader = answer.body!.pipeThrough(new TextDecoderStream()).getReader()
      const event = async () =>
        JSON.parse((await reader.read()).value!.replace(/^data: /, '')) as Record<string, unknown>
      expect(await event()).toMatchObject({ answers: 2 })
      const { value } = (await fake.space(null)) as unknown as { value: Record<string, unknown> }
      fake.space = async () => ({ ok: true, value: { ...value, answers: 3 } as never })
      expect(await event()).toMatchObject({ answers: 3 })
      listening.abort()
    }
  )
})

describe('GET /api/bootstrap', () => {
  const bootstrap = (headers: Record<string, string>): Promise<{ status: number; body: unknown }> =>
    new Promise((resolve, reject) => {
      const sent = request(`${base}/api/bootstrap`, { headers }, response => {
        let text = ''
        response.on('data', (chunk: Buffer) => (text += chunk.toString()))
        response.on('end', () => resolve({ status: response.statusCode ?? 0, body: JSON.parse(text) }))
      })
      sent.on('error', reject)
      sent.end()
    })

  it.each([
    [{ host: '127.0.0.1:8080' }, '/ip4/127.0.0.1/tcp/8080/ws/p2p/12D3KooWFake'],
    [{ host: 'class.test:9000' }, '/dns4/class.test/tcp/9000/ws/p2p/12D3KooWFake'],
    [{ host: 'LOCALHOST' }, '/dns4/localhost/tcp/80/ws/p2p/12D3KooWFake'],
    [{ host: '[::1]:8080' }, '/ip6/::1/tcp/8080/ws/p2p/12D3KooWFake'],
    [{ host: 'room.example', 'x-forwarded-proto': 'https' }, '/dns4/room.example/tcp/443/tls/ws/p2p/12D3KooWFake'],
    [
      { host: 'room.example', 'x-forwarded-proto': 'HTTPS, http' },
      '/dns4/room.example/tcp/443/tls/ws/p2p/12D3KooWFake'
    ],
    [{ host: 'room.example', 'x-forwarded-proto': 'http,https' }, '/dns4/room.example/tcp/80/ws/p2p/12D3KooWFake']
  ])('builds the relay address from the request headers %j', async (headers, relay) => {
    expect(await bootstrap(headers)).toEqual({
      status: 200,
      body: {
        networkId: 'a'.repeat(64),
        genesis: '0102ff',
        family: 'midnight',
        mode: 'lowestHash',
        relays: [relay],
        version,
        rules: 4
      }
    })
  })

  it.each([
    'a/b',
    'a b',
    '<script>',
    'x:0',
    'x:99999',
    '1.2.3',
    '::1',
    '[zz]',
    'a..b',
    '-a',
    `${'a'.repeat(64)}.test`,
    'a@b'
  ])('rejects the malformed Host header "%s"', async host => {
    expect(await bootstrap({ host })).toMatchObject({ status: 400, body: { code: 'bad-host' } })
  })
})

describe('GET /healthz', () => {
  it('returns 200 while the node’s periodic timer keeps firing', async () => {
    now = MAX_TICK_AGE_MS
    expect(await get('/healthz')).toMatchObject({ status: 200, body: { ok: true, height: 12, finalHeight: 10 } })
  })

  it('returns 503 with the reason when the node has stalled or is still starting', async () => {
    now = MAX_TICK_AGE_MS + 1
    expect(await get('/healthz')).toMatchObject({ status: 503, body: { code: 'stalled' } })
    node = null
    expect(await get('/healthz')).toMatchObject({ status: 503, body: { code: 'starting' } })
  })
})

describe('GET /metrics', () => {
  it('reports the current node metrics and the process metrics', async () => {
    const text = await (await fetch(`${base}/metrics`)).text()
    for (const line of [
      'quorumble_height 12',
      'quorumble_final_height 10',
      'quorumble_finality_lag_blocks 2',
      'quorumble_mempool_transactions 5',
      'quorumble_peers{transport="webrtc"} 1',
      'quorumble_peers{transport="websocket"} 2',
      'quorumble_round_votes{rank="2"} 3',
      'quorumble_messages_by_verdict_total{verdict="reject"} 1',
      'quorumble_deliveries_failed_total{topic="announce"} 1',
      'quorumble_messages_refused_by_reason_total{reason="too-large"} 1',
      'quorumble_events_total{event="votesCast"} 9',
      'quorumble_relay_sockets 3'
    ]) {
      expect(text.split('\n')).toContain(line)
    }
    expect(text).toContain('process_cpu_user_seconds_total')
  })

  it('reports block production metrics, and counts each block only once in the histogram even after repeated scrapes', async () => {
    const lines = async (): Promise<string[]> => (await (await fetch(`${base}/metrics`)).text()).split('\n')
    const expected = (more: number): string[] => [
      'quorumble_mining_eligible_nodes 8',
      'quorumble_mining_my_slot 2',
      'quorumble_mining_claims_total 4',
      'quorumble_mining_blocks_produced_total 3',
      `quorumble_mining_slot_distribution_bucket{le="0"} ${5 + more}`,
      `quorumble_mining_slot_distribution_bucket{le="1"} ${7 + more}`,
      `quorumble_mining_slot_distribution_bucket{le="6"} ${8 + more}`,
      `quorumble_mining_slot_distribution_bucket{le="+Inf"} ${9 + more}`,
      `quorumble_mining_slot_distribution_count ${9 + more}`
    ]
    expect(await lines()).toEqual(expect.arrayContaining(expected(0)))
    expect(await lines()).toEqual(expect.arrayContaining(expected(0)))
    fake.miningNow = { ...fakeMining, winning_slots: [8, 2, 0, 0, 0, 0, 1, 1] }
    expect(await lines()).toEqual(expect.arrayContaining(expected(3)))
    fake.miningNow = { ...fakeMining, my_slot: null }
    expect(await lines(), 'a missing slot is reported as -1').toContain('quorumble_mining_my_slot -1')
  })

  it('responds before the node has started', async () => {
    node = null
    expect((await fetch(`${base}/metrics`)).status).toBe(200)
  })
})
