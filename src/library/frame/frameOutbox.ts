/** A frame's copy of its launch's entries in the page's outbox, which signs and stores the actions. */
import type { Post } from '#shared/apps/outbox'
import type { ActionOutbox } from '../app/actionSender.ts'
import { keyOf } from '../outbox/outboxStore.ts'
import type { OutboxEntry } from '../outbox/outboxStore.ts'
import type { FrameMessage } from './messages.ts'

export class FrameOutbox implements ActionOutbox {
  readonly tab: string
  private readonly post: (message: FrameMessage) => void
  readonly #open = new Map<string, OutboxEntry>()
  readonly #listeners = new Set<(changed: readonly OutboxEntry[]) => void>()
  #nextNumber = 0

  /** @param tab the owner under which the page reports this frame's own actions */
  constructor(tab: string, post: (message: FrameMessage) => void) {
    this.tab = tab
    this.post = post
  }

  get open(): OutboxEntry[] {
    return [...this.#open.values()]
  }

  /** There is nothing to fetch, because the page reports an action's nonce before the block that holds it. */
  refresh(): Promise<void> {
    return Promise.resolve()
  }

  subscribe(listener: (changed: readonly OutboxEntry[]) => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  enqueue(action: Post): OutboxEntry {
    const { tab } = this
    const number = this.#nextNumber++
    const entry = { owner: tab, number, tab, acceptedAt: Date.now(), action, signed: null, outcome: null }
    this.post({ type: 'send', number, ...action })
    this.take([entry])
    return entry
  }

  take(changed: readonly OutboxEntry[]): void {
    for (const entry of changed) {
      if (entry.outcome === null) this.#open.set(keyOf(entry), entry)
      else this.#open.delete(keyOf(entry))
    }
    for (const listener of [...this.#listeners]) listener(changed)
  }
}
