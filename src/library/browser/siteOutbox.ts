/** Opens the outbox that all tabs of a site share for one agent and room. */
import type { Status } from '#bridge/views/status'
import type { Outbox, OutboxOptions } from '../outbox/outbox'
import { randomId } from '../outbox/outboxStore'
import { IdbOutboxStore, outboxName } from './idbOutboxStore'
import { UnloadBuffer } from './unloadBuffer'
import { withStorage } from './webStorage'

const TAB_KEY = 'quorumble/tab'

export interface SiteOutbox {
  options: OutboxOptions
  /** Saves and finds the entries of closing pages, until the signal aborts. */
  attach(outbox: Pick<Outbox, 'unstored' | 'refresh' | 'subscribe'>, signal: AbortSignal): void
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
    attach(outbox, signal) {
      const takeBuffered = (): void => void buffer.moveToStore().then(() => outbox.refresh())
      let stopSaving: (() => void) | null = null
      const onHide = (): void => {
        buffer.save(outbox.unstored)
        // The page's own listeners run after this one, and may send a last action.
        stopSaving ??= outbox.subscribe(() => buffer.save(outbox.unstored))
      }
      const onShow = (): void => {
        stopSaving?.()
        stopSaving = null
        buffer.discardSaved()
        takeBuffered()
      }
      addEventListener('pagehide', onHide, { signal })
      addEventListener('pageshow', onShow, { signal })
      addEventListener('storage', ({ key }) => buffer.isOwnKey(key) && takeBuffered(), { signal })
      // A page may have closed while this one was starting.
      takeBuffered()
    }
  }
}

function tabId(): string {
  const id = withStorage('sessionStorage', storage => storage.getItem(TAB_KEY)) ?? randomId()
  withStorage('sessionStorage', storage => storage.setItem(TAB_KEY, id))
  return id
}
