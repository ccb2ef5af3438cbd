/** Opens the outbox that all tabs of a site share for one agent and room. */
import type { Status } from '#shared/views/status'
import type { OutboxOptions } from '../outbox/outbox.ts'
import { randomId } from '../outbox/outboxStore.ts'
import { IdbOutboxStore, outboxName } from './idbOutboxStore.ts'
import { UnloadBuffer } from './unloadBuffer.ts'
import type { BufferedOutbox } from './unloadBuffer.ts'
import { withStorage } from './webStorage.ts'

const TAB_KEY = 'quorumble/tab'

export interface SiteOutbox {
  options: OutboxOptions
  /** Saves and finds the entries of closing pages, until the signal aborts. */
  attach(outbox: BufferedOutbox, signal: AbortSignal): void
}

export async function openSiteOutbox({ networkId, publicKey }: Status): Promise<SiteOutbox> {
  const name = outboxName(networkId, publicKey)
  const store = new IdbOutboxStore(name)
  const buffer = new UnloadBuffer(name, store)
  await buffer.moveToStore()
  // The outbox reports a store that fails.
  await store.pruneReceipts().catch(() => undefined)
  return {
    options: { store, tab: tabId() },
    attach: (outbox, signal) => buffer.attach(outbox, signal)
  }
}

function tabId(): string {
  const id = withStorage('sessionStorage', storage => storage.getItem(TAB_KEY)) ?? randomId()
  withStorage('sessionStorage', storage => storage.setItem(TAB_KEY, id))
  return id
}
