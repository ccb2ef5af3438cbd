/** @module-tag slow */
/** Tests that a large room sends less when it is slow than when it is healthy, and resumes by itself. */
import { describe, expect, it } from 'vitest'
import { MEMBERSHIP_OPEN } from '#core/consensus/validatorSet'
import { toHex } from '#core/encoding/bytes'
import { Bottleneck, costOf } from '../testing/bottleneck.ts'
import { SILENCE_SLOTS } from '#node/recovery/coordinator'
import { CountedRoom } from '../testing/countedRoom.ts'
import { range } from '../testing/defaultRoom.ts'

const NODES = 16
const ALL = range(0, NODES - 1)
const SLOT_MS = 1200
/** The longest round that the authority puts down to congestion, before it recovers the room (R14). */
const MAX_CONGESTED_MS = 100 * SLOT_MS

function healthyRoom(changes = {}) {
  const bottleneck = new Bottleneck()
  const room = new CountedRoom(
    NODES,
    { heartbeatTtl: 16, minCommittee: 4, ...changes },
    { delayOf: bottleneck.delayOf }
  )
  /** Runs the room, and returns what it sent per second and how many blocks became final. */
  const measure = (seconds: number) => {
    const before = room.height
    bottleneck.takeSent()
    room.run(seconds)
    const { messages, bytes, copies } = bottleneck.takeSent()
    return { messages: messages / seconds, bytes: bytes / seconds, copies, blocks: room.height - before }
  }
  room.run(9)
  return { room, bottleneck, measure, healthy: measure(10) }
}

describe('a large room', () => {
  it.each([
    ['midnight', 0.5],
    ['midnight', 0.35],
    ['chaos', 0.5]
  ])('of %s sends less with %d of the speed that it needs, and recovers nobody', (family, share) => {
    const { room, bottleneck, measure, healthy } = healthyRoom({ family })
    bottleneck.bytesPerSecond = share * costOf(healthy)
    const slow = measure(90)
    expect(slow.blocks).toBeGreaterThan(0)
    expect(slow.messages).toBeLessThan(0.6 * healthy.messages)
    expect(slow.bytes).toBeLessThan(healthy.bytes)
    bottleneck.bytesPerSecond = Infinity
    measure(Math.max(0, Math.ceil((bottleneck.emptyAt - room.sim.now) / 1000)) + 10)
    expect(measure(10).blocks).toBe(5)
    expect(room.sim.checkpoints).toBe(0)
  })

  it.each([1, 2, 3, 4])(
    'sends less while every message takes nine seconds, and is recovered only after 100 slots without a block (seed %i)',
    seed => {
      const { room, measure, healthy } = healthyRoom({ seed })
      const { sim, height } = room
      const slowedAt = sim.now
      for (const node of ALL) sim.slow(node, 9000)
      expect(costOf(measure(80))).toBeLessThan(0.75 * costOf(healthy))
      // Who proposes decides whether votes or a recovery checkpoint end the first slow round.
      while (room.height === height && sim.now < slowedAt + 2 * MAX_CONGESTED_MS) measure(2)
      expect(room.height).toBeGreaterThan(height)
      const allowedCheckpoints = sim.now - slowedAt > MAX_CONGESTED_MS ? 1 : 0
      for (const node of ALL) sim.slow(node, 0)
      measure(22)
      expect(measure(10).blocks).toBe(5)
      expect(sim.checkpoints).toBeLessThanOrEqual(allowedCheckpoints)
    }
  )

  it('repeats no block or vote in its replies while it is split, and resumes within five slots', () => {
    const { room, measure, healthy } = healthyRoom({ recovery: 'none' })
    room.sim.partition(range(0, NODES / 2 - 1))
    measure(20)
    const split = measure(40)
    expect(split.copies.roundsReply).toBeGreaterThan(0)
    expect(split.bytes).toBeLessThan(healthy.bytes / 3)
    room.sim.heal('all')
    expect(measure(6).blocks).toBeGreaterThan(0)
  })

  it('sends little presence while votes flow, and still counts a validator whose votes come too late', () => {
    const { room, measure } = healthyRoom()
    const late = toHex(room.sim.nodes[5].core.publicKey)
    room.isDropped = ({ kind, value }) => kind === 'vote' && toHex(value.voter) === late
    const { copies, blocks } = measure(34)
    expect(copies.presence / blocks / NODES / (NODES - 1)).toBeLessThan(0.35)
    const { core } = room.sim.nodes[1]
    for (let step = 0; step < 100; step++) {
      room.run(0.2)
      expect(core.isPresent(late, core.presentSince(room.sim.now))).toBe(true)
    }
  })

  it('recovers from the loss of six validators as soon as they count as missing (R14)', () => {
    const { room } = healthyRoom({ membership: MEMBERSHIP_OPEN, recovery: 'anchored' })
    const { sim } = room
    const crashedAt = sim.now
    for (const node of range(10, 15)) sim.crash(node, null, 'kept')
    while (sim.checkpoints === 0 && sim.now < crashedAt + 60_000) room.run(0.1)
    const { rounds } = sim.nodes[0].core
    expect(rounds.setAt(rounds.round).weights.size).toBe(10)
    expect(sim.now - crashedAt).toBeLessThanOrEqual((SILENCE_SLOTS + 1) * SLOT_MS)
  })
})
