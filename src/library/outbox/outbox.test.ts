import 'fake-indexeddb/auto'
import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { ApiResult } from '#shared/apiResult'
import type { Adoption, SignedTransaction, SigningRequest } from '#shared/apps/outbox'
import { ActionSender } from '../app/actionSender.ts'
import { IdbOutboxStore } from '../browser/idbOutboxStore.ts'
import { NodeListeners } from '../nodeListeners.ts'
import type { NodeCalls, NodeFeed } from '../nodeSource.ts'
import { Outbox } from './outbox.ts'
import type { OutboxOptions } from './outbox.ts'
import { PrivateOutboxStore } from './privateStore.ts'

type Run = NodeFeed & NodeCalls

const TRANSFER = { kind: 'transfer', to: 'ab', amount: '1' } as const
const range = (length: number) => Array.from({ length }, (_, i) => i)
const success = <T>(value: T) => ({ ok: true, value }) as const

/** A chain for one sender. A transaction's `bytes` are its text. */
class Chain {
  readonly mempool = new Map<number, SignedTransaction>()
  readonly final: SignedTransaction[] = []

  get texts(): string[] {
    return this.final.map(({ bytes }) => bytes)
  }

  finalise(count = 16): void {
    for (let i = 0; i < count && this.mempool.has(this.final.length); i++)
      this.final.push(this.mempool.get(this.final.length)!)
  }
}

/** A node that signs, journals and sends as a real one does. It refuses the text `bad`. */
class FakeNode {
  private readonly chain: Chain
  readonly journal = new Map<string, SignedTransaction>()
  nextNonce = 0
  /** Runs between a signature and its return. */
  afterSigning = async (): Promise<unknown> => undefined

  constructor(chain: Chain) {
    this.chain = chain
  }

  status = () => ({ connection: null, divergence: null, room: { blockIntervalMs: 1000 } })
  subscribe = () => 0
  unsubscribe = () => undefined
  journalled = async () => success([])

  transactions() {
    return [...this.journal.values()].map(({ id, nonce }) => {
      const final = this.chain.final[nonce]
      if (final === undefined) return { id, status: 'pending' }
      return final.id === id ? { id, status: 'final' } : { id, status: 'dropped', permanent: true, message: 'Taken.' }
    })
  }

  async sign(requests: SigningRequest[], lowestNonce: number) {
    let nonce = Math.max(lowestNonce, this.nextNonce, this.chain.final.length)
    let pending = this.transactions().filter(({ status }) => status === 'pending').length
    const results = requests.map(({ intent, window = Infinity }): ApiResult<SignedTransaction> | null => {
      const text = intent.kind === 'post' ? intent.text : intent.kind
      if (text === 'bad') return { ok: false, code: 'bad-post', message: '' }
      if (pending >= window) return null
      pending++
      return success({ id: `${text}@${nonce}`, nonce: nonce++, bytes: text })
    })
    await this.afterSigning()
    return success(results)
  }

  async adopt(adoptions: Pick<Adoption, 'signed'>[], unusedNonce: number | null) {
    if (unusedNonce !== null && this.nextNonce > unusedNonce) return success(false)
    for (const { signed } of adoptions) {
      this.journal.set(signed.id, signed)
      this.nextNonce = Math.max(this.nextNonce, signed.nonce + 1)
      if (!this.chain.mempool.has(signed.nonce)) this.chain.mempool.set(signed.nonce, signed)
    }
    return success(true)
  }
}

async function openOutbox(chain: Chain, options: OutboxOptions) {
  const node = new FakeNode(chain)
  const run = node as unknown as Run
  const reportError = vi.fn()
  const listeners = new NodeListeners<Run>(reportError)
  listeners.follow(run)
  const outbox = new Outbox(listeners, options)
  const close = (): Promise<void> => {
    listeners.follow(null)
    return outbox.close()
  }
  onTestFinished(close)
  await outbox.refresh()
  const send = (text: string) => outbox.enqueue({ channel: 'list', text })
  return { node, run, listeners, outbox, reportError, close, send, pay: () => outbox.submit(run, TRANSFER) }
}

type Tab = Awaited<ReturnType<typeof openOutbox>>

let sites = 0

/** @returns a chain, and a function that opens a tab on a new site's store */
function newSite() {
  const chain = new Chain()
  const name = `outbox-test/${sites++}`
  return { chain, openTab: (tab: string) => openOutbox(chain, { store: new IdbOutboxStore(name), tab }) }
}

async function drain(chain: Chain, { outbox }: Tab): Promise<void> {
  do {
    chain.finalise()
    await outbox.refresh()
  } while (outbox.open.length > 0)
}

describe('the tabs of a site', () => {
  const step = fc.record({ tab: fc.nat(2), kind: fc.constantFrom('send', 'pay', 'reload', 'block', 'wait') })

  it('send everything once and in each tab’s order, however they interleave and reload', { tags: 'slow' }, async () => {
    const property = fc.property(fc.array(step, { minLength: 10, maxLength: 30 }), async steps => {
      const { chain, openTab } = newSite()
      const tabs = await Promise.all(range(3).map(tab => openTab(`tab ${tab}`)))
      const sent: string[][] = tabs.map(() => [])
      const payments: ReturnType<Tab['pay']>[] = []
      for (const { tab, kind } of steps) {
        const { send, pay, close, outbox } = tabs[tab]!
        const texts = sent[tab]!
        if (kind === 'send') for (const _ of range(12)) texts.push(send(`${tab}/${texts.length}`).action!.text)
        else if (kind === 'pay') payments.push(pay())
        else if (kind === 'reload') tabs[tab] = await close().then(() => openTab(`tab ${tab}`))
        else if (kind === 'block') chain.finalise()
        else await outbox.refresh()
      }
      const paid = (await Promise.all(payments)).flatMap(result => (result.ok ? result.value.id : []))
      await Promise.all(tabs.map(({ close }) => close()))
      await drain(chain, await openTab('last'))
      expect(range(3).map(tab => chain.texts.filter(text => text.startsWith(`${tab}/`)))).toEqual(sent)
      const finalPayments = chain.final.filter(({ bytes }) => bytes === 'transfer').map(({ id }) => id)
      expect(finalPayments.toSorted()).toEqual(paid.toSorted())
    })
    await fc.assert(property, { numRuns: fc.readConfigureGlobal().numRuns ?? 15 })
  })

  it('do not repeat an action that a tab had signed just before it was frozen', async () => {
    const { chain, openTab } = newSite()
    const [frozen, other] = [await openTab('frozen'), await openTab('other')]
    let wake: (() => void) | undefined
    frozen.node.afterSigning = () => new Promise(resolve => (wake = resolve))
    frozen.send('once')
    await expect.poll(() => wake).toBeDefined()
    await other.pay()
    await drain(chain, other)
    wake?.()
    await drain(chain, frozen)
    expect(chain.texts.toSorted()).toEqual(['once', 'transfer'])
    expect(frozen.node.journal.size).toBe(0)
  })

  it('let an action pass the queue of a busy tab', async () => {
    const { chain, openTab } = newSite()
    const [busy, other] = [await openTab('busy'), await openTab('other')]
    for (const i of range(100)) busy.send(String(i))
    await busy.outbox.refresh()
    other.send('click')
    await other.outbox.refresh()
    await drain(chain, busy)
    expect(chain.texts.indexOf('click')).toBe(32)
  })

  it('skip the entries that the store has, even as receipts', async () => {
    const name = `outbox-test/${sites++}`
    const [chain, store] = [new Chain(), new IdbOutboxStore(name)]
    const tab = await openOutbox(chain, { store })
    const entry = tab.send('old')
    await drain(chain, tab)
    await store.add([entry, { ...entry, number: 1, action: { channel: 'list', text: 'new' } }])
    await drain(chain, tab)
    expect(chain.texts).toEqual(['old', 'new'])
  })
})

describe('an outbox of its own', () => {
  it('signs an action again if the node has used its nonce before it was stored', async () => {
    const chain = new Chain()
    const tab = await openOutbox(chain, {})
    const heartbeat = { signed: { id: 'heartbeat', nonce: 0, bytes: 'heartbeat' } }
    tab.node.afterSigning = () => tab.node.adopt([heartbeat], null)
    tab.send('action')
    await drain(chain, tab)
    expect(chain.texts).toEqual(['heartbeat', 'action'])
  })

  it('stores the rest of a burst before it signs the start', async () => {
    const save = vi.fn(async () => undefined)
    const tab = await openOutbox(new Chain(), { store: new PrivateOutboxStore(undefined, save) })
    const unstoredCounts: number[] = []
    tab.node.afterSigning = async () => unstoredCounts.push(tab.outbox.unstored.length)
    save.mockImplementationOnce(async () => {
      for (const i of range(99)) tab.send(String(i))
    })
    tab.send('first')
    await tab.outbox.refresh()
    expect(unstoredCounts[0]).toBe(0)
  })

  it('carries on without a store that fails, but holds back what that store has queued', async () => {
    const chain = new Chain()
    let isFull = false
    const save = async () => (isFull ? Promise.reject(new Error('The disk is full.')) : undefined)
    const tab = await openOutbox(chain, { store: new PrivateOutboxStore(undefined, save) })
    isFull = true
    tab.send('never stored')
    await drain(chain, tab)
    expect(chain.texts).toEqual(['never stored'])
    expect(tab.reportError).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('The disk is full.'))

    isFull = false
    tab.node.afterSigning = async () => void (isFull = true)
    tab.send('stored')
    await tab.outbox.refresh()
    tab.send('behind it')
    await tab.outbox.refresh()
    expect(chain.mempool.size).toBe(1)
    tab.node.afterSigning = async () => undefined
    isFull = false
    await drain(chain, tab)
    expect(chain.texts).toEqual(['never stored', 'stored', 'behind it'])
  })
})

describe('an application’s actions', () => {
  async function openSender() {
    const chain = new Chain()
    const tab = await openOutbox(chain, {})
    const sender = new ActionSender('list', { ...tab, node: tab.run }, () => undefined)
    await sender.start()
    return { chain, tab, sender }
  }

  it('get their results however many messages of the same key arrive with them', async () => {
    const { tab, sender } = await openSender()
    const result = sender.send('0')
    await tab.outbox.refresh()
    for (const i of range(500)) sender.noteVerdict(i, { text: `${i}`, index: i, height: 1, position: i, refusal: null })
    sender.settle()
    expect(await result).toMatchObject({ ok: true, value: { index: 0 } })
    expect(sender.texts).toEqual([])
  })

  it('fail if another transaction takes their nonce, and later ones go on', async () => {
    const { chain, tab, sender } = await openSender()
    chain.mempool.set(0, { id: 'rival', nonce: 0, bytes: 'rival' })
    const result = sender.send('1')
    void sender.send('2')
    await tab.outbox.refresh()
    await drain(chain, tab)
    expect(await result).toMatchObject({ code: 'dropped' })
    expect(chain.texts).toEqual(['rival', '2'])
  })

  it('leave no gap in the nonces if the node refuses one', async () => {
    const chain = new Chain()
    const tab = await openOutbox(chain, {})
    for (const text of ['1', 'bad', '2']) tab.send(text)
    await drain(chain, tab)
    expect(chain.texts).toEqual(['1', '2'])
  })
})
