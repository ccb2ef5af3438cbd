/** A bounded feed of a node's most recent events, each described in a sentence for the user. */
import type { EventView } from '../../bridge/views'

/** The number of events retained for subscribers that join later. */
const EVENTS_KEPT = 200

export type Told = Pick<EventView, 'kind' | 'text' | 'says' | 'aside'> & { height?: number; hash?: string; agents?: string[] }

export class EventBook {
  #seq = 0
  readonly #kept: EventView[] = []

  since(seq: number): EventView[] {
    return this.#kept.filter(event => event.seq > seq)
  }

  get lastText(): string {
    return this.#kept.at(-1)?.text ?? ''
  }

  say({ height, hash, agents, ...told }: Told, now: number): void {
    this.#kept.push({ seq: ++this.#seq, at: now, ...told, height: height ?? null, hash: hash ?? null, agents: agents ?? [] })
    if (this.#kept.length > EVENTS_KEPT) this.#kept.shift()
  }
}
