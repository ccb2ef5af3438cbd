import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { NodeListeners } from '../nodeListeners.ts'
import type { SendingNode } from '../nodeSource.ts'
import { Outbox } from '../outbox/outbox.ts'
import { PrivateOutboxStore } from '../outbox/privateStore.ts'
import { UnloadBuffer } from './unloadBuffer.ts'

/** A `Storage` whose only enumerable properties are its items. */
class FakeStorage {
  [key: string]: unknown
  getItem(key: string) {
    return this[key] ?? null
  }
  setItem(key: string, value: string) {
    this[key] = value
  }
  removeItem(key: string) {
    Reflect.deleteProperty(this, key)
  }
}

beforeEach(() => void vi.stubGlobal('localStorage', new FakeStorage()))
afterEach(() => void vi.unstubAllGlobals())

/** Opens a page whose outbox has no node, and therefore stores nothing itself. */
function openPage(name = 'outbox') {
  const [window, document] = [new EventTarget(), Object.assign(new EventTarget(), { visibilityState: 'visible' })]
  vi.stubGlobal('document', document)
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window))
  const outbox = new Outbox(new NodeListeners<SendingNode>(() => undefined))
  new UnloadBuffer(name, new PrivateOutboxStore()).attach(outbox, new AbortController().signal)
  return {
    send: (text: string) => outbox.enqueue({ channel: 'list', text }),
    leave: () => window.dispatchEvent(new Event('pagehide')),
    become(visibilityState: DocumentVisibilityState) {
      Object.assign(document, { visibilityState }).dispatchEvent(new Event('visibilitychange'))
    }
  }
}

async function textsForNextPage(): Promise<unknown[]> {
  const store = new PrivateOutboxStore()
  await new UnloadBuffer('outbox', store).moveToStore()
  return (await store.read()).open.map(({ action }) => action?.text)
}

it('saves what a page sends before and while it closes', async () => {
  const page = openPage()
  page.send('before')
  page.leave()
  page.send('last')
  expect(await textsForNextPage()).toEqual(['before', 'last'])
})

it('saves what a page has sent when it is hidden, because a phone may then discard it', async () => {
  const page = openPage()
  await Promise.resolve(page.send('visible'))
  page.become('hidden')
  expect(await textsForNextPage()).toEqual(['visible'])
})

it('saves what a hidden page sends', async () => {
  const page = openPage()
  page.become('hidden')
  await Promise.resolve(page.send('hidden'))
  expect(await textsForNextPage()).toEqual(['hidden'])
})

it('leaves the entries to a page that is visible again', async () => {
  const page = openPage()
  page.send('mine')
  page.become('hidden')
  page.become('visible')
  expect(await textsForNextPage()).toEqual([])
})

it('leaves the entries of an outbox whose name begins with its own', async () => {
  const page = openPage('outbox/page')
  page.send('in the room')
  page.leave()
  expect(await textsForNextPage()).toEqual([])
})
