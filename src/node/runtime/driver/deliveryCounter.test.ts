import { describe, expect, it } from 'vitest'
import { DeliveryCounter } from './deliveryCounter.ts'

describe('DeliveryCounter', () => {
  it('counts successful sends, failed sends and undelivered messages per topic', async () => {
    const deliveries = new DeliveryCounter()
    deliveries.note('announce', Promise.resolve({ sent: ['a', 'b'], failed: ['c'] }))
    deliveries.note('announce', Promise.resolve({ sent: [], failed: ['a', 'b', 'c'] }))
    deliveries.note('vote', Promise.resolve({ sent: ['a'], failed: [] }))
    await Promise.resolve()
    const { announce, vote, tx } = deliveries.view()
    expect(announce).toEqual({ messages: 2, sent: 2, failed: 4, unheard: 1 })
    expect(vote).toEqual({ messages: 1, sent: 1, failed: 0, unheard: 0 })
    expect(tx.messages).toBe(0)
  })

  it('does not wait for a network that never reports a result', () => {
    const deliveries = new DeliveryCounter()
    deliveries.note('announce', new Promise(() => undefined))
    expect(deliveries.view().announce).toEqual({ messages: 1, sent: 0, failed: 0, unheard: 0 })
  })
})
