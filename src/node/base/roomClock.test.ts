import { describe, expect, it } from 'vitest'
import { Random } from '#sim/engine/random'
import { RoomClock } from './roomClock.ts'

/** Builds a clock sample with the sender's time and final height. */
const sample = (time: number, finalHeight = 1) => ({ time, finalHeight })
const setOf = (weights: Record<string, number>) => ({
  weights: new Map(Object.entries(weights)),
  total: Object.values(weights).reduce((sum, weight) => sum + weight, 0)
})

/**
 * Lets nodes whose clocks are off by the given milliseconds exchange samples in turn.
 * @returns each node's room time minus the true time
 */
function settle(errors: Record<string, number>, weights: Record<string, number>, delay = 80): number[] {
  const names = Object.keys(errors)
  const clocks = new Map(names.map(name => [name, new RoomClock()]))
  const votes = setOf(weights)
  for (let time = 1_000_000; time < 1_030_000; time += 1000)
    for (const sender of names)
      for (const [name, clock] of clocks) {
        const own = time + delay + errors[name]!
        if (name !== sender) clock.addSample(sender, sample(time + errors[sender]!), own)
        clock.update(own, name, votes, 1)
      }
  return names.map(name => clocks.get(name)!.toRoom(errors[name]!))
}

describe('RoomClock', () => {
  it('follows a clock that was set back with its next sample, as the other nodes do', () => {
    const clock = new RoomClock()
    const anchorAlone = setOf({ anchor: 1 })
    clock.addSample('anchor', sample(1_077_000, 1), 1_000_000)
    clock.update(1_000_000, 'self', anchorAlone, 1)
    expect(clock.ahead).toBe(77_000)
    clock.addSample('anchor', sample(1_002_000, 2), 1_002_000)
    clock.update(1_002_000, 'self', anchorAlone, 2)
    expect(clock.ahead).toBe(0)
  })

  it('adopts the time of the only validator when the local clock is ten minutes off', () => {
    const [server, visitor] = settle({ server: 0, visitor: -600_000 }, { server: 1 })
    expect(server).toBe(0)
    expect(Math.abs(visitor!)).toBeLessThan(300)
  })

  it('ignores one wrong clock among four validators and corrects the node that has it', () => {
    const room = settle({ a: 0, b: 40, c: -30, byzantine: 3_600_000 }, { a: 1, b: 1, c: 1, byzantine: 1 })
    expect(Math.max(...room) - Math.min(...room), room.join(' ')).toBeLessThan(400)
    expect(Math.abs(room[0]!)).toBeLessThan(300)
  })

  it('makes two validators of equal weight converge on one of their clocks', () => {
    const [a, b] = settle({ a: 0, b: 5000 }, { a: 1, b: 1 })
    expect(Math.abs(a! - b!)).toBeLessThan(300)
  })

  it('ignores small offsets and converts between local and room time without loss', () => {
    const clock = new RoomClock()
    const votes = setOf({ a: 1 })
    clock.addSample('a', sample(1200), 1000)
    clock.update(1000, 'b', votes, 1)
    expect(clock.ahead).toBe(0)
    clock.addSample('a', sample(9000), 1000)
    clock.update(1000, 'b', votes, 1)
    expect([clock.ahead, clock.toRoom(1000), clock.toLocal(clock.toRoom(1234))]).toEqual([8000, 9000, 1234])
  })

  it('ignores a replayed sample, and uses the local clock when this node is the only validator', () => {
    const clock = new RoomClock()
    const votes = setOf({ a: 2, b: 1 })
    clock.addSample('a', sample(500_000), 500_100)
    clock.addSample('a', sample(100_000), 500_200)
    clock.update(500_200, 'b', votes, 1)
    expect(clock.ahead).toBe(0)
    clock.addSample('a', sample(600_000), 510_000)
    clock.update(510_000, 'b', votes, 1)
    expect(clock.ahead).toBe(90_000)
    clock.update(511_000, 'b', setOf({ b: 1 }), 1)
    expect(clock.ahead).toBe(0)
  })

  it("ignores a validator's clock sample if the final height reported with the sample is too old", () => {
    const clock = new RoomClock()
    clock.addSample('gone', sample(420_000, 90), 500_000)
    clock.update(500_000, 'b', setOf({ gone: 1, b: 1 }), 100)
    expect(clock.ahead).toBe(0)
    clock.addSample('gone', sample(497_000, 98), 500_000)
    clock.update(500_000, 'b', setOf({ gone: 1, b: 1 }), 100)
    expect(clock.ahead).toBe(-3000)
  })

  it('gives the same offset whether or not it skips unnecessary recomputation', () => {
    for (let seed = 1; seed <= 200; seed++) {
      const random = new Random(seed, 1)
      const [cached, uncached] = [new RoomClock(), new RoomClock()]
      const names = ['a', 'b', 'c', 'd', 'e']
      const errors = new Map(
        names.map(name => [name, random.chance(700) ? random.between(-200, 200) : random.between(-5000, 5000)])
      )
      let votes = setOf({ a: 1, b: 1, c: 1, d: 1 })
      for (let step = 0, time = 1_000_000; step < 60; step++, time += random.between(100, 9000)) {
        const sender = random.pick(names)
        if (random.chance(50)) errors.set(sender, random.between(-2000, 2000))
        if (random.chance(50))
          votes = setOf(Object.fromEntries(names.map(name => [name, random.between(1, 3)]).slice(random.between(0, 2))))
        for (const clock of [cached, uncached]) clock.addSample(sender, sample(time + errors.get(sender)!), time + 50)
        cached.update(time + 50, 'a', votes, 1)
        // A new weights map forces the clock to recompute the median.
        uncached.update(time + 50, 'a', { ...votes, weights: new Map(votes.weights) }, 1)
        expect(cached.ahead, `seed ${seed}, step ${step}`).toBe(uncached.ahead)
      }
    }
  })

  it('leaves its offset unchanged when too few validators report their clocks to outvote a Byzantine one', () => {
    const clock = new RoomClock()
    const votes = setOf({ a: 1, b: 1, c: 1, byzantine: 1 })
    for (const member of ['a', 'c', 'byzantine']) clock.addSample(member, sample(108_000), 100_000)
    clock.update(100_000, 'b', votes, 1)
    expect(clock.ahead).toBe(8000)
    clock.addSample('byzantine', sample(150_000), 140_000)
    clock.update(140_000, 'b', votes, 1)
    expect(clock.ahead).toBe(8000)
  })
})
