/** @module-tag slow */
/** Tests channels in a room of full and light nodes whose servers lie. The checkers verify R21 and T1 to T3. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { ChannelReader } from '#node/channels/channelReader'
import { LightCore } from '#node/light/lightCore'
import { SIM_EPOCH_MS } from '../engine/simulation.ts'
import { defaultRoom, range } from '../testing/defaultRoom.ts'
import { SIM_CHANNELS } from '../workloads/channelUsers.ts'
import { LightArrivals } from '../workloads/lightArrivals.ts'
import * as lightOutages from '../workloads/lightOutages.ts'
import * as userRequests from '../workloads/userRequests.ts'

function runChannels(seed: number, healAtMs: number, faults = []) {
  const room = defaultRoom(5, { seed, postsPerMinute: 120, requestsPerMinute: 1, healAtMs }, faults)
  room.join(range(1, 4))
  // The first follows the server's feed, the second polls every node, and the third arrives after the faults.
  const visits = [1000, 2000, healAtMs + 20_000].map((at, home) => ({ at, until: Infinity, home }))
  const arrivals = new LightArrivals(room.sim, visits)
  arrivals.runUntil(SIM_EPOCH_MS + healAtMs + 70_000)
  return arrivals.channels
}

function expectComplete({ checks, progress }): void {
  const readers = [...range(0, 4).map(node => `node ${node}`), ...range(1, 3).map(light => `Phone ${light}`)]
  for (const channel of SIM_CHANNELS) {
    const { length } = checks.expected(channel)
    expect(length).toBeGreaterThan(0)
    const lengths = readers.map(reader => [reader, progress.get(`${reader}/${channel}`).cursor?.length])
    expect(lengths).toEqual(readers.map(reader => [reader, length]))
  }
}

it.each([1, 2, 3])(
  'R21: every node reads the same complete log through partitions, restarts and lies (seed %i)',
  seed => {
    const users = runChannels(seed, 620_000, [
      { kind: 'partition', left: [0, 1], oneWay: false, at: 40_000, until: 70_000 },
      // This node misses so many blocks that it downloads a state, and needs the messages from a peer.
      { kind: 'crash', node: 4, writes: 'torn', at: 100_000, until: 480_000 },
      { kind: 'crash', node: 0, writes: 'torn', at: 300_000, until: 310_000 },
      { kind: 'wipe', node: 3, backup: false, at: 520_000, until: 530_000 },
      { kind: 'crash', node: 0, writes: 'torn', at: 600_000, until: 610_000 }
    ])
    expectComplete(users)
    expect(Object.entries(users.counts).filter(([, count]) => count < 10)).toEqual([])
  }
)

it('costs a follower only the blocks with messages in its channels, also when it sends them', () => {
  const { sim } = defaultRoom(1, { postsPerMinute: 2, requestsPerMinute: 1, healAtMs: 400_000 })
  const handle = vi.spyOn(LightCore.prototype, 'handle')
  onTestFinished(() => handle.mockRestore())
  // Its link must not fail, and its user must make no payments.
  const actions = vi.spyOn(userRequests, 'lightUserRequest').mockReturnValue(null)
  const outages = vi.spyOn(lightOutages, 'planOutage').mockReturnValue([])
  onTestFinished(() => [actions, outages].forEach(spy => spy.mockRestore()))
  const arrivals = new LightArrivals(sim, [{ at: 1000, until: Infinity, home: 0 }])
  arrivals.runUntil(SIM_EPOCH_MS + 400_000)
  const requests = handle.mock.results.flatMap(({ value }) => value).filter(({ type }) => type === 'request')
  const count = kind => requests.filter(({ message }) => message.kind === kind).length
  const posts = SIM_CHANNELS.flatMap(channel => arrivals.channels.checks.expected(channel))
  // Without hints, it would ask about both channels after every block.
  expect(count('signedChannelRequest')).toBeLessThan(sim.checkers.height / 3)
  // It fetches the block of its own message only if it was closed or reloading at the time.
  expect(count('rangeRequest')).toBeLessThan(posts.filter(({ sender }) => arrivals.keys.has(sender)).length)
})

it('R21: is violated by a reader that passes on a message without checking it', () => {
  const { read } = ChannelReader.prototype
  const spy = vi.spyOn(ChannelReader.prototype, 'read').mockImplementation(function (id, cursor, done) {
    read.call(this, id, cursor, step =>
      done(step.ok ? { ...step, value: { ...step.value, messages: step.value.messages.toReversed() } } : step)
    )
  })
  try {
    expect(() => runChannels(1, 30_000)).toThrow(/^R21: /)
  } finally {
    spy.mockRestore()
  }
})
