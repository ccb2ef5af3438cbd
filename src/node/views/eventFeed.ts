/** A bounded feed of a node's most recent events, each described in a sentence for the user. */
import type { EventView } from '#shared/views/events'

/** The number of events retained for subscribers that join later. */
const MAX_EVENTS = 200

export type FeedEntry = Pick<EventView, 'kind' | 'text' | 'says' | 'aside' | 'topic' | 'subject' | 'mine'> & {
  height?: number
  hash?: string
  agents?: string[]
}

export class EventFeed {
  #seq = 0
  readonly #events: EventView[] = []

  since(seq: number): EventView[] {
    return this.#events.filter(event => event.seq > seq)
  }

  add({ height, hash, agents, ...entry }: FeedEntry, now: number): void {
    this.#events.push({
      seq: ++this.#seq,
      at: now,
      ...entry,
      // Events quote captions. In a terminal, a caption's second line would pass for another event.
      text: entry.text.replaceAll('\n', ' '),
      height: height ?? null,
      hash: hash ?? null,
      agents: agents ?? []
    })
    if (this.#events.length > MAX_EVENTS) this.#events.shift()
  }
}
