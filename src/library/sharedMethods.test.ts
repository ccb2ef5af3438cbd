import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { Status } from '#shared/views/status'
import type { Update } from '#shared/views/update'
import { NodeListeners } from './nodeListeners.ts'
import type { NodeCalls, NodeFeed } from './nodeSource.ts'
import { sharedMethods } from './sharedMethods.ts'

const KEY = 'ab'.repeat(32)
const CONNECTED = { state: 'connected', message: '' } as const
const OFFLINE = { isCurrent: false, connection: { state: 'server-silent', message: 'No answer.' } } as const

const success = <T>(value: T) => ({ ok: true, value }) as const
const failure = (code: string) => ({ ok: false, code, message: code }) as const

function fakeNode(
  calls: Partial<Record<keyof NodeCalls, (...args: never[]) => Promise<unknown>>>,
  role = 'full',
  host = {}
) {
  const status = {
    role,
    publicKey: KEY,
    finalHeight: 5,
    room: { blockIntervalMs: 1000 },
    registration: { registeredAt: 1 },
    isCurrent: true,
    connection: CONNECTED,
    divergence: null,
    stalledSince: null
  } as Status
  const subscribers = new Map<number, (update: Update) => unknown>()
  let nextId = 0
  const source = {
    transactions: () => [],
    journalled: async () => success([]),
    ...calls,
    status: () => ({ ...status }),
    subscribe: listener => {
      subscribers.set(++nextId, listener)
      return nextId
    },
    unsubscribe: id => void subscribers.delete(id)
  } as NodeFeed & NodeCalls
  const listeners = new NodeListeners<typeof source>(() => undefined)
  listeners.follow(source)
  const change = async (fields: Partial<Status> = {}): Promise<void> => {
    Object.assign(status, fields)
    for (const listener of [...subscribers.values()]) listener({ slices: {} } as Update)
    await vi.advanceTimersByTimeAsync(1)
  }
  return { node: sharedMethods(() => source, listeners, host).methods, change, subscribers, listeners }
}

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

describe('a wait', () => {
  it('ends on a timeout, an abort or a stop, and leaves no timer or subscription', async () => {
    const { node, change, subscribers, listeners } = fakeNode({})
    await change(OFFLINE)
    const abort = new AbortController()
    const waits = [{}, { signal: abort.signal }, { timeoutMs: Infinity }].map(options => node.waitUntilCurrent(options))
    abort.abort()
    await vi.advanceTimersByTimeAsync(30_000)
    listeners.follow(null)
    expect(await Promise.all(waits)).toMatchObject([
      { code: 'timeout', message: 'The node is not current. No answer.' },
      { code: 'aborted' },
      { code: 'stopped' }
    ])
    expect([subscribers.size, vi.getTimerCount()]).toEqual([0, 0])
  })

  it.each([{ timeoutMs: '5' }, { timeoutMs: NaN }, { timeoutMs: -1 }, { signal: {} }])('refuses %o', async options => {
    expect(await fakeNode({}).node.waitUntilCurrent(options as never)).toMatchObject({ code: 'bad-option' })
  })

  it('calls a transaction dropped only once it can never execute', async () => {
    const dropped = { status: 'dropped', permanent: false, message: 'Its nonce is used.' }
    const { node, change } = fakeNode({ transaction: async () => success(dropped) })
    const settled = vi.fn()
    void node.waitForTransaction('id').then(settled)
    await change()
    expect(settled).not.toHaveBeenCalled()
    dropped.permanent = true
    await change()
    expect(settled).toHaveBeenCalledWith({ ok: false, code: 'dropped', message: dropped.message })
  })

  it('shares one subscription among many transactions, and looks up none that is listed as pending', async () => {
    const own = Array.from({ length: 500 }, (_, i) => ({ id: `id ${i}`, status: 'pending' }))
    const transaction = vi.fn(async (id: string) => success(own.find(each => each.id === id)))
    const { node, change, subscribers } = fakeNode({ transaction, ...{ transactions: () => own } }, 'light')
    const waits = own.map(({ id }) => node.waitForTransaction(id))
    await change()
    await change()
    expect([subscribers.size, transaction.mock.calls.length]).toEqual([1, own.length])
    for (const each of own) each.status = 'final'
    await change()
    expect(await Promise.all(waits)).toEqual(own.map(success))
    expect([subscribers.size, transaction.mock.calls.length]).toEqual([0, 2 * own.length])
  })

  it('gives a transaction of another node time to arrive, however short the blocks are', async () => {
    const { node, change } = fakeNode({ transaction: async () => failure('unknown-transaction') })
    await change({ room: { blockIntervalMs: 100 } as Status['room'] })
    const settled = vi.fn()
    void node.waitForTransaction('id').then(settled)
    await change()
    await change({ finalHeight: 20 })
    expect(settled).not.toHaveBeenCalled()
    await change({ finalHeight: 35 })
    expect(settled).toHaveBeenCalledWith(failure('unknown-transaction'))
  })
})

describe('reads', () => {
  it('wait until a full node is current', async () => {
    const account = vi.fn(async () => success('balance'))
    const { node, change } = fakeNode({ account })
    await change({ isCurrent: false })
    const read = node.account()
    await change()
    expect(account).not.toHaveBeenCalled()
    await change({ isCurrent: true })
    expect(await read).toEqual(success('balance'))
  })

  it('run eight at a time, and are refused beyond the limit of the queue', async () => {
    let [running, most] = [0, 0]
    const account = async () => {
      most = Math.max(most, ++running)
      await Promise.resolve()
      running--
      return success(null)
    }
    const { node } = fakeNode({ account })
    const results = await Promise.all(Array.from({ length: 2009 }, () => node.account()))
    expect(most).toBe(8)
    expect(results.filter(({ ok }) => !ok)).toMatchObject([{ code: 'busy' }])
  })

  it('fail together when a light node has no peer', async () => {
    const account = vi.fn(async () => failure('no-peer'))
    const { node } = fakeNode({ account }, 'light')
    const results = await Promise.all(Array.from({ length: 100 }, () => node.account()))
    expect(results).toEqual(Array.from({ length: 100 }, () => failure('no-peer')))
    expect(account).toHaveBeenCalledTimes(8)
  })
})

describe('submissions', () => {
  const transfer = (amount: string) => ({ kind: 'transfer', to: KEY, amount }) as const

  it('wait for a new node’s registration, and keep their order', async () => {
    const submit = vi.fn(async (_intent: unknown) => success({ id: '' }))
    const { node, change } = fakeNode({ submit })
    await change({ registration: { registeredAt: null } } as Status)
    const sent = ['1', '2'].map(amount => node.submit(transfer(amount)))
    await change()
    expect(submit).not.toHaveBeenCalled()
    await change({ registration: { registeredAt: 5 } } as Status)
    await Promise.all(sent)
    expect(submit.mock.calls).toEqual([[transfer('1')], [transfer('2')]])
  })

  describe('of a node without a journal', () => {
    /** The key's nonce is 4 at the final block. */
    function keyedNode(askNextNonce: () => Promise<number | null>) {
      const calls = {
        account: async () => success({ height: node.status().finalHeight, nonce: 4 }),
        sign: async (_: unknown, nonce: number) => success([success({ id: `nonce ${nonce}`, nonce, bytes: '' })]),
        adopt: async () => success(true)
      }
      const { node, change } = fakeNode(calls, 'light', { outbox: { askNextNonce } })
      const pause = async (): Promise<void> => {
        for (let second = 0; second < 30; second++) await vi.advanceTimersByTimeAsync(1000).then(() => change())
      }
      return { node, change, pause }
    }

    it.each([
      [6, 'nonce 6'],
      [1_000_000, 'nonce 68']
    ])('follow what the server holds in a paused room, if it claims nonce %i', async (claimed, id) => {
      const { node, pause } = keyedNode(async () => claimed)
      const sent = node.submit(transfer('1'))
      await pause()
      expect(await sent).toEqual(success({ id }))
    })

    it('fail in a paused room if no server answers, and succeed three blocks later', async () => {
      const { node, change, pause } = keyedNode(async () => null)
      const early = node.submit(transfer('1'))
      await pause()
      expect(await early).toMatchObject({ code: 'nonce-unknown' })
      await change({ finalHeight: 8 })
      expect(await node.submit(transfer('1'))).toEqual(success({ id: 'nonce 4' }))
    })

    it('need no server once the node has seen three blocks', async () => {
      const { node, change } = keyedNode(async () => null)
      await change()
      await change({ finalHeight: 8 })
      await change(OFFLINE)
      expect(await node.submit(transfer('1'))).toMatchObject({ ok: true })
    })
  })
})

describe('payments', () => {
  const payments = [0, 1].map(index => ({ height: 5, index }))
  const page = success({ payments, blocks: [], nextHeight: 6 })

  it('continue within the block of the last one that was handled, until an abort', async () => {
    const { node } = fakeNode({ paymentsFrom: async () => page })
    const abort = new AbortController()
    const stream = node.payments({ after: payments[0], signal: abort.signal })[Symbol.asyncIterator]()
    expect((await stream.next()).value).toBe(payments[1])
    const last = stream.next()
    abort.abort()
    expect(await last).toMatchObject({ done: true })
  })

  it('throw if a connected node cannot get the blocks', async () => {
    const { node } = fakeNode({ paymentsFrom: async () => failure('history-unavailable') })
    const next = node.payments({ fromHeight: 1 })[Symbol.asyncIterator]().next()
    const thrown = next.catch((error: unknown) => error)
    await vi.advanceTimersByTimeAsync(10_000)
    expect(await thrown).toMatchObject({ code: 'history-unavailable' })
  })

  it('outlast a loss of the connection', async () => {
    const paymentsFrom = vi.fn(async (): Promise<unknown> => failure('history-unavailable'))
    const { node, change } = fakeNode({ paymentsFrom })
    await change(OFFLINE)
    const next = node.payments({ fromHeight: 5 })[Symbol.asyncIterator]().next()
    await vi.advanceTimersByTimeAsync(600_000)
    paymentsFrom.mockResolvedValue(page)
    await change({ isCurrent: true, connection: CONNECTED })
    expect((await next).value).toBe(payments[0])
  })

  it.each([{ to: 'Ada' }, { fromHeight: '3' }, { after: 7 }])('refuse %o at once', options => {
    expect(() => fakeNode({}).node.payments(options as never)).toThrow(`'${Object.keys(options)[0]}' must be`)
  })
})
