/**
 * Counts published messages and their successful and failed sends per topic, since the node
 * started.
 */
import type { DeliveryView } from '#shared/views/network'
import type { Delivery, Topic } from '../../ports.ts'
import { TOPICS } from '../../ports.ts'

export class DeliveryCounter {
  readonly #counts = new Map<Topic, DeliveryView>(
    TOPICS.map(topic => [topic, { messages: 0, sent: 0, failed: 0, unheard: 0 }])
  )

  /** Counts the message immediately, and its recipients once the network reports them. */
  note(topic: Topic, delivery: Promise<Delivery>): void {
    const counts = this.#counts.get(topic)!
    counts.messages++
    void delivery.then(({ sent, failed }) => {
      counts.sent += sent.length
      counts.failed += failed.length
      if (sent.length === 0) counts.unheard++
    })
  }

  view(): Record<Topic, DeliveryView> {
    return Object.fromEntries([...this.#counts].map(([topic, counts]) => [topic, { ...counts }])) as Record<
      Topic,
      DeliveryView
    >
  }
}
