import { describe, expect, it } from 'vitest'
import type { NodeSlices, Update } from '#shared/views/update'
import type { Clock } from '../../clock.ts'
import { Publisher } from './publisher.ts'

/** A clock that advances only when the test calls `advance`. */
class ManualClock implements Clock {
  time = 0
  #timers: { at: number; callback: () => void }[] = []

  now(): number {
    return this.time
  }

  after(ms: number, callback: () => void): () => void {
    const timer = { at: this.time + ms, callback }
    this.#timers.push(timer)
    return () => (this.#timers = this.#timers.filter(other => other !== timer))
  }

  async advance(ms: number): Promise<void> {
    this.time += ms
    for (const timer of this.#timers.filter(each => each.at <= this.time)) {
      this.#timers = this.#timers.filter(other => other !== timer)
      timer.callback()
    }
    await Promise.resolve()
    await Promise.resolve()
  }
}

function setUp(maxBurstMs = 0) {
  const clock = new ManualClock()
  const slices: Partial<NodeSlices> = { agents: [], peers: [] }
  const publisher = new Publisher<Update>(
    { slices: () => slices, eventsSince: () => [], decorate: update => update },
    clock,
    100,
    maxBurstMs
  )
  return { clock, slices, publisher }
}

const pulse = { from: 'a', to: 'b', kind: 'vote', height: 1, sentAt: 0, arriveAt: 1, lost: false } as const

describe('Publisher', () => {
  /**
   * Changes a view every 50 ms for `lastingMs` and returns the times of all updates after the
   * first.
   */
  async function updateTimes(lastingMs, method) {
    const { clock, slices, publisher } = setUp(400)
    const times = []
    publisher.subscribe(() => void times.push(clock.time))
    for (await clock.advance(0); clock.time < 4000; await clock.advance(50)) {
      if (clock.time > lastingMs) continue
      slices.round = { height: clock.time }
      publisher[method]()
    }
    return times.slice(1)
  }

  it('sends one update after a short burst of changes, and periodic updates during a long one', async () => {
    expect(await updateTimes(0, 'changed')).toEqual([100])
    expect(await updateTimes(200, 'changed')).toEqual([300])
    expect(await updateTimes(900, 'changed')).toEqual([400, 800, 1000])
  })

  it('publishes minor changes at a low rate', async () => {
    expect(await updateTimes(4000, 'routine')).toEqual([1600, 3200])
  })

  it('sends all views in the first update, and afterwards only those that changed', async () => {
    const { clock, slices, publisher } = setUp()
    const updates: Update[] = []
    publisher.subscribe(update => void updates.push(update))
    await clock.advance(100)
    expect(Object.keys(updates[0]!.slices).sort()).toEqual(['agents', 'peers'])
    slices.peers = [
      { peerId: 'x', transport: 'tab', publicKey: null, name: null, finalHeight: null, sinceS: 0, cut: false }
    ]
    publisher.changed()
    await clock.advance(100)
    expect(Object.keys(updates[1]!.slices)).toEqual(['peers'])
    publisher.changed()
    await clock.advance(100)
    expect(updates).toHaveLength(2)
  })

  it('does not treat the passing of time as a change', async () => {
    const { clock, slices, publisher } = setUp()
    const peer = {
      peerId: 'x',
      transport: 'tab',
      publicKey: null,
      name: null,
      finalHeight: null,
      sinceS: 10,
      cut: false
    } as const
    slices.status = { height: 1, at: 100 } as NodeSlices['status']
    slices.peers = [peer]
    const updates: Update[] = []
    publisher.subscribe(update => void updates.push(update))
    const beat = async (at: number, height: number, sinceS: number) => {
      slices.status = { height, at } as NodeSlices['status']
      slices.peers = [{ ...peer, sinceS }]
      publisher.changed()
      await clock.advance(100)
    }
    await clock.advance(100)
    await beat(200, 1, 19)
    expect(updates).toHaveLength(1)
    await beat(300, 2, 19)
    expect(updates[1]!.slices).toEqual({ status: { height: 2, at: 300 } })
    await clock.advance(2000)
    await beat(400, 2, 20)
    expect(updates[2]!.slices).toEqual({ peers: [{ ...peer, sinceS: 20 }] })
  })

  it('delays changes to counters until the next urgent update, but for at most two seconds', async () => {
    const { clock, slices, publisher } = setUp()
    const peer = {
      peerId: 'x',
      transport: 'tab',
      publicKey: null,
      name: null,
      finalHeight: 1,
      sinceS: 0,
      cut: false
    } as const
    slices.peers = [peer]
    const updates: Update[] = []
    publisher.subscribe(update => void updates.push(update))
    const applyChange = async (change: Partial<NodeSlices>) => {
      Object.assign(slices, change)
      publisher.changed()
      await clock.advance(100)
      return updates.length
    }
    await clock.advance(0)
    expect(await applyChange({ peers: [{ ...peer, finalHeight: 2 }] })).toBe(1)
    expect(await applyChange({ agents: [{ blocksFinal: 1 } as never] })).toBe(2)
    expect(Object.keys(updates[1]!.slices).sort()).toEqual(['agents', 'peers'])
    expect(await applyChange({ peers: [{ ...peer, finalHeight: 3 }] })).toBe(2)
    expect(await applyChange({ peers: [{ ...peer, finalHeight: 3, cut: true }] })).toBe(3)
    expect(await applyChange({ peers: [{ ...peer, finalHeight: 4, cut: true }] })).toBe(3)
    await clock.advance(2000)
    expect(await applyChange({})).toBe(4)
    expect(updates[3]!.slices.peers).toEqual([{ ...peer, finalHeight: 4, cut: true }])
  })

  it('coalesces ten thousand changes into ten updates per second', async () => {
    const { clock, slices, publisher } = setUp()
    let count = 0
    publisher.subscribe(() => {
      count++
    })
    for (let i = 0; i < 10; i++) {
      for (let j = 0; j < 1000; j++) {
        slices.agents = [{ blocksFinal: i * 1000 + j } as never]
        publisher.changed()
      }
      await clock.advance(100)
    }
    expect(count).toBe(10)
  })

  it('spaces updates by the minimum interval, but does not delay the first change after an idle period', async () => {
    const { clock, slices } = setUp()
    const publisher = new Publisher<Update>(
      { slices: () => slices, eventsSince: () => [], decorate: update => update },
      clock,
      250
    )
    const at: number[] = []
    publisher.subscribe(() => void at.push(clock.time))
    for (let blocksFinal = 0; clock.time < 1200; blocksFinal++) {
      if (clock.time <= 500 || clock.time >= 1000) {
        slices.agents = [{ blocksFinal } as never]
        publisher.changed()
      }
      await clock.advance(50)
    }
    expect(at).toEqual([50, 300, 550, 1100])
  })

  it('sends an update immediately to a new subscriber or a page that becomes visible', async () => {
    const { clock, slices, publisher } = setUp()
    const updates: Update[] = []
    const change = (blocksFinal: number) => {
      slices.agents = [{ blocksFinal } as never]
      publisher.changed()
    }
    publisher.subscribe(update => void updates.push(update))
    await clock.advance(0)
    expect(updates).toHaveLength(1)
    await clock.advance(5000)
    change(1)
    await clock.advance(60)
    change(2)
    expect(updates).toHaveLength(1)
    await clock.advance(40)
    expect(updates.map(({ slices: { agents } }) => agents)).toEqual([[], [{ blocksFinal: 2 }]])
    change(3)
    publisher.setVisible(false)
    await clock.advance(100)
    expect(updates).toHaveLength(2)
    publisher.setVisible(true)
    await clock.advance(0)
    expect(updates).toHaveLength(3)
  })

  it('waits for a slow listener and then sends only the latest state', async () => {
    const { clock, slices, publisher } = setUp()
    const updates: Update[] = []
    let release = (): void => undefined
    publisher.subscribe(update => {
      updates.push(update)
      return new Promise<void>(resolve => (release = resolve))
    })
    await clock.advance(100)
    for (let i = 1; i <= 5; i++) {
      slices.agents = [{ blocksFinal: i } as never]
      publisher.changed()
      await clock.advance(100)
    }
    expect(updates).toHaveLength(1)
    release()
    await clock.advance(0)
    await clock.advance(100)
    expect(updates).toHaveLength(2)
    expect(updates[1]!.slices.agents).toEqual([{ blocksFinal: 5 }])
  })

  it('sends nothing to a hidden page, and limits how many message animations it buffers', async () => {
    const { clock, publisher } = setUp()
    const updates: Update[] = []
    publisher.subscribe(update => void updates.push(update))
    publisher.setVisible(false)
    await clock.advance(1000)
    expect(updates).toHaveLength(0)
    publisher.setVisible(true)
    for (let i = 0; i < 1000; i++) publisher.addPulse(pulse)
    await clock.advance(100)
    expect(updates[0]!.pulses.length).toBeLessThanOrEqual(256)
    expect(updates[0]!.pulses.length + updates[0]!.droppedPulses).toBe(1000)
  })
})
