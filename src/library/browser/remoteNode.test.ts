import { describe, expect, it, vi } from 'vitest'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { Update } from '#shared/views/update'
import { LibraryService } from '#tab/library/libraryService'
import type { LightNodeSource } from '../nodeSource.ts'
import type { Session, WorkerOptions } from './messages.ts'
import { RemoteNode } from './remoteNode.ts'
import type { WorkerListener } from './remoteNode.ts'

const SESSION = { slotName: 'slot 1' } as Session
const TRANSFER = { kind: 'transfer', to: 'ab', amount: '1' } as const
const never = () => new Promise<never>(() => undefined)
const settle = () => new Promise(resolve => setTimeout(resolve))

/** Connects a `RemoteNode` to the real service of a node with these methods, in the worker of each index. */
async function connect(methodsOf: (index: number) => Partial<LightNodeSource>) {
  const workers: { listener: WorkerListener; earlier?: Session | null }[] = []
  const onFailure = vi.fn()
  const remote = new RemoteNode({} as WorkerOptions, {
    onStarted: () => undefined,
    onFailure,
    startWorker(listener) {
      const index = workers.push({ listener }) - 1
      const service = new LibraryService(
        async (_, earlier) => {
          workers[index]!.earlier = earlier
          const node = { status: () => ({}), transactions: () => [], subscribe: () => 1, ...methodsOf(index) }
          return { node: node as LightNodeSource, session: SESSION, stop: async () => undefined }
        },
        message => listener.onMessage(structuredClone(message))
      )
      return { post: call => void service.handle(structuredClone(call)), terminate: () => undefined }
    }
  })
  expect(await remote.start()).toMatchObject({ ok: true })
  return { remote, node: remote.source, workers, onFailure }
}

describe('a node in a worker', () => {
  it('lists a transaction as soon as it is submitted, also from a reactive object', async () => {
    const sent: unknown[] = []
    const { node } = await connect(() => ({
      transactions: () => [...sent] as never,
      submit: async intent => ({ ok: true, value: { id: String(sent.push(intent)) } })
    }))
    expect(await node.submit(new Proxy(TRANSFER, {}))).toMatchObject({ ok: true })
    expect(node.transactions()).toEqual([TRANSFER])
  })

  it('repeats a read in the next worker, but never a transaction', async () => {
    const submit = vi.fn(never)
    const prove = async (): Promise<ApiResult<string>> => ({ ok: true, value: 'proof' })
    const { node, workers } = await connect(index => ({ submit, prove: index === 0 ? never : prove }))
    const results = Promise.all([node.submit(TRANSFER), node.prove('head')])
    workers[0]!.listener.onMessage({ type: 'slot-lost' })
    expect(await results).toMatchObject([{ code: 'interrupted' }, { value: 'proof' }])
    expect(submit).toHaveBeenCalledOnce()
    expect(workers.map(({ earlier }) => earlier)).toEqual([null, SESSION])
  })

  it('holds the node’s updates back while a listener is busy', async () => {
    const listeners: ((update: Update) => unknown)[] = []
    const { node } = await connect(() => ({ subscribe: listener => listeners.push(listener) }))
    let finish = (): void => undefined
    node.subscribe(() => new Promise(resolve => (finish = resolve)))
    const onHandled = vi.fn()
    void Promise.resolve(listeners[1]!({ version: 1 } as Update)).then(onHandled)
    await settle()
    expect(onHandled).not.toHaveBeenCalled()
    finish()
    await settle()
    expect(onHandled).toHaveBeenCalled()
  })

  it('fails its calls with the cause if the worker crashes', async () => {
    const { node, workers, onFailure } = await connect(() => ({ prove: never }))
    const crash: ApiFailure = { ok: false, code: 'worker-failed', message: 'Out of memory.' }
    const pending = node.prove('head')
    workers[0]!.listener.onFailure(crash)
    expect([await pending, await node.prove('head')]).toMatchObject([crash, { code: 'stopped' }])
    expect(onFailure).toHaveBeenCalledExactlyOnceWith(crash)
  })

  it('replaces a worker that has ended without an error, and repeats its reads', async () => {
    const prove = async (): Promise<ApiResult<string>> => ({ ok: true, value: 'proof' })
    const { node, workers, onFailure } = await connect(index => ({ prove: index === 0 ? never : prove }))
    const pending = node.prove('head')
    workers[0]!.listener.onLost()
    expect(await pending).toMatchObject({ value: 'proof' })
    expect(onFailure).not.toHaveBeenCalled()
  })

  it('gives up if the replacement is lost while it starts', async () => {
    const { node, workers } = await connect(() => ({ prove: never }))
    const pending = node.prove('head')
    workers[0]!.listener.onLost()
    workers[1]!.listener.onLost()
    expect(await pending).toMatchObject({ code: 'worker-failed' })
    expect(workers).toHaveLength(2)
  })

  it('is neither current nor registered until the next worker has shown it', async () => {
    const status = () => ({ isCurrent: true, registration: { registeredAt: 3 } }) as never
    const { remote, node } = await connect(() => ({ status }))
    remote.suspend()
    expect(node.status()).toEqual({ isCurrent: false, registration: { registeredAt: null } })
  })

  it('does not come back after it was stopped while suspended', async () => {
    const { remote, workers } = await connect(() => ({}))
    remote.suspend()
    await remote.stop()
    remote.resume()
    expect(workers).toHaveLength(1)
  })
})
