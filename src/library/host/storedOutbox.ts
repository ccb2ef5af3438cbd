import type { Status } from '#shared/views/status'
import { IdbOutboxStore, pageOutboxName } from '../browser/idbOutboxStore.ts'
import { UnloadBuffer } from '../browser/unloadBuffer.ts'
import type { OutboxStore } from '../outbox/outboxStore.ts'

/**
 * Stores the pending actions of a tab's own agent. It leaves out the store's `sharing`, because only this tab
 * holds the key, and its node also takes nonces for heartbeats and payments.
 * @returns the store for an outbox, and the buffer to attach to that outbox
 */
export function storedOutbox({ networkId, publicKey }: Status): { store: OutboxStore; buffer: UnloadBuffer } {
  const name = pageOutboxName(networkId, publicKey)
  const database = new IdbOutboxStore(name)
  const buffer = new UnloadBuffer(name, database)
  // The first read must include the last page's actions, so that new ones follow them. The outbox reports a
  // store that fails.
  const ready = buffer.moveToStore().then(() => void database.pruneReceipts().catch(() => undefined))
  const store: OutboxStore = {
    read: () => ready.then(() => database.read()),
    add: entries => ready.then(() => database.add(entries)),
    commit: (head, entries) => ready.then(() => database.commit(head, entries)),
    close: () => ready.then(() => database.close())
  }
  return { store, buffer }
}
