/**
 * Full nodes outside the committee follow the server's feed (R20).
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { committeeTurns } from '#core/consensus/committeeTurns'
import { MEMBERSHIP_STAKE } from '#core/consensus/validatorSet'
import { toHex } from '#core/encoding/bytes'
import { FAMILIES } from '#core/families/registry'
import { TransferPayload } from '#core/schema'
import type { RangeReply } from '#core/schema'
import { TX_TRANSFER } from '#core/transactions/dispatcher'
import { composeIntent } from '#node/transactions/payloads'
import { pauseOf } from '../engine/simNode.ts'
import type { Scenario } from '../engine/scenario.ts'
import { range } from '../testing/defaultRoom.ts'
import { PROVEN } from '../testing/recoverySchedules.ts'
import { received, sent, switches, watchedRoom } from '../testing/watchedRoom.ts'

type Room = ReturnType<typeof watchedRoom>

/** A room whose visitors have all arrived, and whose committee is rotating. */
function crowdedRoom(nodes = 16, changes: Partial<Scenario> = {}): Room {
  const room = watchedRoom(nodes, changes)
  room.sim.setLoss(0)
  room.pass(5)
  room.join(room.visitors)
  room.pass(30)
  return room
}

const turnOf = ({ core, sim }: Room, node: number) =>
  committeeTurns(core(0).tree.final.state!, sim.genesis)!.get(toHex(core(node).publicKey))!

/** The follower whose turn is furthest away. */
const lastInLine = (room: Room): number =>
  room.followers().toSorted((a, b) => turnOf(room, b).height! - turnOf(room, a).height!)[0]!

const lagOf = (room: Room, nodes: readonly number[]): number => room.height(0) - Math.min(...nodes.map(room.height))

describe('a follower', () => {
  it('receives one message per block, sends nothing, and sees a quorum', () => {
    const room = crowdedRoom()
    const node = lastInLine(room)
    room.pass(1)
    const steps = room.watch(node)
    expect(room.growth(node, 20)).toBe(10)
    expect(received(steps)).toEqual(range(1, 10).map(() => 'feed rangeReply'))
    expect(sent(steps)).toEqual([])
    const { present, weight } = room.core(node).presence(room.core(node).now)
    expect([3 * present > 2 * weight, weight]).toEqual([true, 4])
    expect(room.core(0).peers.size).toBe(room.visitors.length - room.followers().length)
  })

  it('gets its transfer into a final block', () => {
    const room = crowdedRoom()
    const node = lastInLine(room)
    const intent = composeIntent(TX_TRANSFER, TransferPayload, { to: room.core(0).publicKey, amount: 5n })
    room.sim.submit(node, intent)
    room.pass(4)
    expect(room.core(node).journal.entries.at(-1)?.outcome).toMatchObject({ status: 'final' })
  })

  it('refuses a block whose certificate lacks a quorum', () => {
    const room = crowdedRoom()
    room.pass(1)
    const node = lastInLine(room)
    const steps = room.watch(room.followers().find(other => other !== node && turnOf(room, other).stage === 'queued')!)
    room.sim.partition([node])
    room.pass(2)
    const genuine = steps.map(({ input }) => input).find(input => input.type === 'feed')!
    const { blocks, certificate } = genuine.message.value as RangeReply
    const weak = { ...certificate[0]!, signatures: certificate[0]!.signatures.slice(0, 2) }
    const message = { ...genuine.message, value: { blocks, certificate: [weak] } } as typeof genuine.message
    const effects = room.core(node).handle({ ...genuine, message }, room.sim.now)
    expect([effects.some(({ type }) => type === 'penalise'), lagOf(room, [node])]).toEqual([true, 1])
    room.core(node).handle(genuine, room.sim.now)
    expect(lagOf(room, [node])).toBe(0)
  })

  it('does not take the blocks that waited for its frozen tab as a sign of the time', () => {
    const room = crowdedRoom()
    const node = lastInLine(room)
    room.sim.nodes[node]!.frozenUntil = room.sim.now + 20_000
    room.pass(20.1)
    expect([lagOf(room, [node]), room.core(node).roomTime(0)]).toEqual([0, 0])
  })

  it('fills the gaps that lost messages leave', () => {
    const room = crowdedRoom()
    room.sim.setLoss(150)
    expect(room.growth(0, 60)).toBeGreaterThan(10)
    room.sim.setLoss(0)
    room.pass(15)
    expect(lagOf(room, room.visitors)).toBeLessThanOrEqual(1)
  })

  it('fetches the one block that it has missed in a slow room', () => {
    const room = watchedRoom(10, { blockIntervalMs: 60_000 })
    room.join(room.visitors)
    room.pass(595)
    const node = lastInLine(room)
    room.sim.partition([node])
    room.pass(7)
    room.sim.heal('all')
    expect(lagOf(room, [node])).toBe(1)
    room.pass(6)
    expect(lagOf(room, [node])).toBe(0)
  })

  it('builds nothing and polls ever more rarely during a partition, and then catches up', () => {
    const room = crowdedRoom()
    const cut = room.followers().filter(node => turnOf(room, node).stage === 'queued')
    room.sim.partition(cut)
    room.sim.submit(cut[0]!, { kind: 'heartbeat' })
    const watched = cut.map(node => room.watch(node))
    room.pass(100)
    const polls = watched.map(steps => steps.filter(step => sent([step]).includes('helloRequest')).map(({ at }) => at))
    expect(Math.max(...polls.map(times => times.length))).toBeLessThanOrEqual(7)
    expect(new Set(polls.map(([first]) => first)).size).toBe(cut.length)
    expect(new Set(watched.flatMap(sent))).toEqual(new Set(['helloRequest', 'submitRequest']))
    expect(Math.max(...watched.map(steps => sent(steps).length))).toBeLessThanOrEqual(16)
    room.sim.heal('all')
    room.pass(10)
    expect(lagOf(room, cut)).toBeLessThanOrEqual(1)
  })

  it('stays out of gossip while its server restarts', () => {
    const room = crowdedRoom()
    const node = lastInLine(room)
    const steps = room.watch(node)
    room.sim.crash(0, 10_000, 'kept')
    room.pass(9)
    expect(room.core(node).isFollowing).toBe(true)
    room.pass(8)
    expect([switches(steps), sent(steps).includes('presence')]).toEqual([[], false])
    expect(room.growth(node, 10)).toBeGreaterThanOrEqual(4)
    expect(lagOf(room, room.visitors)).toBeLessThanOrEqual(1)
  })

  it('leaves without an abstention', () => {
    const room = crowdedRoom()
    const node = lastInLine(room)
    const steps = room.watch(node)
    room.leave([node])
    expect(sent(steps)).toEqual(['transaction'])
  })
})

describe('the committee', () => {
  it.each(FAMILIES.map(({ name }) => name))('rotates in %s without a missed vote or a needless switch', family => {
    const room = crowdedRoom(10, { family })
    const watched = room.visitors.map(node => room.watch(node))
    const first = room.height(0) + 3
    room.pass(120)
    const heights = range(first, room.height(0) - 1)
    expect(heights.length).toBeGreaterThan(40)
    expect(room.checkpoints).toEqual([])
    for (const [i, steps] of watched.entries()) {
      const key = toHex(room.core(i + 1).publicKey)
      const seats = heights.filter(height => room.sim.checkers.setAt(height)!.weights.has(key))
      const voted = new Set(
        steps.flatMap(({ effects }) =>
          effects.flatMap(effect =>
            effect.type === 'publish' && effect.message.kind === 'vote' ? [effect.message.value.height] : []
          )
        )
      )
      const terms = seats.filter(height => !seats.includes(height - 1)).length
      expect(terms).toBeGreaterThan(0)
      expect(seats.filter(height => !voted.has(height))).toEqual([])
      expect(switches(steps)).toContain('follow')
      expect(switches(steps).filter(mode => mode === 'gossip').length).toBeLessThanOrEqual(terms + 1)
    }
  })

  it('lets members without a deposit propose in a stake room', () => {
    const room = crowdedRoom(10, {
      genesis: ([server]) => ({
        membership: MEMBERSHIP_STAKE,
        founders: [{ publicKey: server.publicKey, name: 'Server', deposit: 1_000_000n }]
      })
    })
    expect(room.growth(0, 60)).toBe(30)
    const agents = room.core(0).tree.final.state!.agents()
    expect(agents.filter(({ blocksMade }) => blocksMade > 0).length).toBeGreaterThan(4)
    expect(room.followers().length).toBeGreaterThan(0)
  })

  it.each([-300_000, 300_000])('takes in a member whose clock is %i ms off', offsetMs => {
    const room = watchedRoom(12)
    room.sim.setLoss(0)
    room.join(range(1, 10))
    room.pass(30)
    const { clock } = room.sim.nodes[11]!
    clock.step(offsetMs)
    room.join([11])
    const errorMs = (): number => Math.abs(room.core(11).roomTime(clock.at(room.sim.now)) - room.sim.now)
    room.pass(10)
    expect([room.core(11).isFollowing, room.core(11).stalled]).toEqual([true, false])
    expect(errorMs()).toBeLessThan(1200)
    for (let waited = 0; waited < 200 && !room.seated().includes(11); waited++) room.pass(1)
    expect(room.seated()).toContain(11)
    expect(errorMs()).toBeLessThan(600)
    expect(room.growth(0, 10)).toBe(5)
  })
})

describe('newcomers', () => {
  it.each([30, 140])('join gossip only for a seat when 40 arrive together at height %i', height => {
    const room = watchedRoom(41, { committeeSize: 8 })
    room.pass(2 * height)
    room.join(room.visitors)
    const watched = room.visitors.map(node => room.watch(node))
    room.pass(14)
    expect(room.core(0).tree.final.state!.agentCount).toBe(41)
    expect(lagOf(room, room.visitors)).toBeLessThanOrEqual(1)
    const outside = watched.filter(steps => switches(steps).length === 0)
    // Seven take the seats, one a seat by rotation, and two are next in the queue.
    expect(outside.length).toBeGreaterThanOrEqual(40 - 10)
    expect(Math.max(...outside.map(steps => sent(steps).length))).toBeLessThanOrEqual(12)
  })

  it('join gossip in a small room once they are registered, and at once after a restart', () => {
    const room = watchedRoom(5, { committeeSize: 32 })
    room.pass(10.5)
    room.join(room.visitors)
    room.pass(3)
    expect(room.followers()).toEqual([])
    room.pass(20)
    room.sim.crash(1, null, 'kept')
    room.join([1])
    expect(room.sim.nodes[1]!.feed).toBeNull()
  })

  it('join gossip in a small room before a slow block registers them', () => {
    const room = watchedRoom(3, { committeeSize: 32, blockIntervalMs: 60_000 })
    room.pass(65)
    room.join(room.visitors)
    room.pass(8)
    expect([room.followers(), room.height(0)]).toEqual([[], 1])
  })

  it('join gossip at once in a small paused room, where the server sees them', () => {
    const room = watchedRoom(6, { ...PROVEN, committeeSize: 32 })
    room.join(range(1, 4))
    room.pass(30)
    for (const node of range(1, 4)) room.sim.crash(node, null, 'kept')
    room.pass(40)
    room.join([5])
    room.pass(2)
    expect(room.followers()).toEqual([])
    expect(pauseOf(room.sim.nodes[0]!, room.sim.now)?.newcomers).toBe(1)
  })
})

describe('a stuck committee', () => {
  /** Closes the tabs of all visitors that have or are about to get a seat, and returns the others. */
  function loseCommittee(room: Room): number[] {
    const followers = room.followers()
    for (const node of room.visitors) if (!followers.includes(node)) room.sim.crash(node, null, 'kept')
    return followers
  }

  it('is replaced in a recovery, whose checkpoint the feed carries', () => {
    const room = crowdedRoom()
    const node = lastInLine(room)
    const steps = room.watch(node)
    const leavers = room.seated().slice(-2)
    room.leave(leavers)
    room.pass(16)
    expect(room.checkpoints).toHaveLength(1)
    expect(received(steps)).toContain('feed transaction')
    expect(sent(steps).filter(kind => kind !== 'helloRequest' && kind !== 'transaction')).toEqual([])
    room.pass(30)
    expect(room.growth(0, 10)).toBe(5)
    expect(
      lagOf(
        room,
        room.visitors.filter(each => !leavers.includes(each))
      )
    ).toBeLessThanOrEqual(1)
  })

  it('is replaced by the anchor, and followers then fill the seats', () => {
    const room = crowdedRoom()
    room.pass(1)
    const followers = loseCommittee(room)
    room.pass(60)
    expect(room.core(0).rounds.setAt(room.core(0).rounds.round)!.weights.size).toBe(4)
    expect(room.growth(0, 10)).toBe(5)
    expect(lagOf(room, followers)).toBeLessThanOrEqual(1)
  })

  it('pauses a room without an anchor until the operator restarts it, and followers then fill the seats', () => {
    const room = crowdedRoom(16, PROVEN)
    room.pass(1)
    const followers = loseCommittee(room)
    room.pass(60)
    expect([room.followers(), room.growth(0, 5)]).toEqual([followers, 0])
    room.sim.submit(0, { kind: 'reanchor' })
    room.pass(50)
    expect(room.core(0).rounds.setAt(room.core(0).rounds.round)!.weights.size).toBe(4)
    expect(room.growth(0, 10)).toBe(5)
    expect(lagOf(room, followers)).toBeLessThanOrEqual(1)
  })

  it('gets the vote of a follower that missed the checkpoint that names it', () => {
    const room = watchedRoom(6, { committeeSize: 8 })
    room.join(range(1, 4))
    room.pass(30.5)
    room.join([5])
    room.sim.partition(range(0, 4), true)
    room.pass(2)
    room.sim.submit(0, { kind: 'reanchor' })
    room.sim.crash(4, null, 'kept')
    room.pass(0.5)
    expect([room.core(0).lastCheckpoint?.validatorCount, room.followers()]).toEqual([6, [5]])
    room.sim.heal('all')
    expect(room.growth(0, 12)).toBeGreaterThan(2)
    expect([room.checkpoints.length, room.followers()]).toEqual([1, []])
  })

  it('is replaced by --anchor-after although only followers are connected', () => {
    const room = crowdedRoom(16, { ...PROVEN, anchorAfterMs: 20_000 })
    room.pass(1)
    loseCommittee(room)
    room.pass(45)
    expect(room.checkpoints).toHaveLength(1)
  })

  it('leaves a newcomer following, but the server counts it as waiting', () => {
    const room = watchedRoom(12, PROVEN)
    room.join(range(1, 10))
    room.pass(31)
    loseCommittee(room)
    room.pass(30)
    room.join([11])
    room.pass(100)
    expect(room.followers()).toContain(11)
    expect(pauseOf(room.sim.nodes[0]!, room.sim.now)?.newcomers).toBe(1)
  })
})
