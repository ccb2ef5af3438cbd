import type { Status } from '#bridge/views/status'
import { IdbOutboxStore, outboxName } from '../browser/idbOutboxStore'
import type { OutboxStore } from '../outbox/outboxStore'

/**
 * Stores the pending actions of a tab's own agent. It leaves out the store's `sharing`, because only this tab
 * holds the key, and its node also takes nonces for heartbeats and payments.
 */
export function storedOutbox({ networkId, publicKey }: Status): OutboxStore {
  const store = new IdbOutboxStore(`${outboxName(networkId, publicKey)}/page`)
  // The outbox reports a store that fails.
  store.pruneReceipts().catch(() => undefined)
  return {
    read: () => store.read(),
    add: entries => store.add(entries),
    commit: (head, entries) => store.commit(head, entries),
    close: () => store.close()
  }
}
