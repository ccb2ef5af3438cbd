/**
 * Tests rooms of phones that step aside, are suspended and wake (R13, R14, R20).
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { cachedHex } from '#core/encoding/bytes'
import { AGENT_ACTIVE, AGENT_LEFT } from '#core/schema'
import { statusView } from '#node/views/nodeViews'
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { defaultRoom, range } from '../testing/defaultRoom.ts'
import { measureLecture } from '../testing/lectures.ts'
import { failWrites, passUntil, PROVEN, votingRoom } from '../testing/recoverySchedules.ts'

const platform = { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true }

const setHidden = (room, phones, isAside) => phones.forEach(node => room.sim.give(node, { type: 'stepAside', isAside }))
const seatsOf = (room, node = 0) => {
  const { rounds } = room.core(node)
  const { weights } = rounds.setAt(rounds.round)
  return room.sim.nodes.filter(({ signer }) => weights.has(cachedHex(signer.publicKey))).map(({ index }) => index)
}
const statusOf = (room, node) => room.core(0).agent(room.core(node).publicKey).status
const inGossip = room => room.sim.nodes.filter(({ online, asleep, feed }) => online && !asleep && feed === null).length
const sleep = (node, at, until) => ({ kind: 'sleep', node, at: 1000 * at, until: 1000 * until })
const lock = (node: number, at: number, until: number, runsForMs = 300) => [
  sleep(node, at + runsForMs / 1000, until),
  { kind: 'hide', node, at: 1000 * at, until: 1000 * until }
]

function roomWith(nodes, plan, changes = {}) {
  const room = defaultRoom(nodes, changes, plan)
  room.join(range(1, nodes - 1))
  const start = room.sim.now
  return { ...room, runTo: seconds => room.sim.runUntil(start + 1000 * seconds) }
}

describe('phones that step aside', () => {
  it('leave the room running when all four lock together, and vote again by themselves', () => {
    const room = roomWith(
      5,
      range(1, 4).flatMap(node => lock(node, 25.1, 60))
    )
    room.runTo(25.5)
    expect(room.growth(0, 6)).toBeGreaterThanOrEqual(2)
    expect(seatsOf(room)).toEqual([0])
    room.runTo(76)
    expect(seatsOf(room)).toEqual(range(0, 4))
    expect(
      range(1, 4).flatMap(node => room.core(node).journal.entries),
      'the users’ transactions'
    ).toEqual([])
  })

  it('can be suspended at any moment of the goodbye, and of the return', () => {
    for (const ms of [0, 1, 3, 8, 20, 45, 90, 150, 400, 900, 1800, 2600]) {
      const plan = range(1, 4).flatMap(node => [
        ...lock(node, 23.95, 40, ms),
        ...lock(node, 40.001 + ms / 1000, 56, ms)
      ])
      const room = roomWith(5, plan, { diskMs: [5, 30] })
      room.runTo(90)
      expect(seatsOf(room), `suspended after ${ms} ms`).toEqual(range(0, 4))
      expect(room.growth(0, 6)).toBeGreaterThanOrEqual(2)
    }
  })

  it('cause no recovery if they are back within a second', () => {
    const room = votingRoom(5)
    setHidden(room, range(1, 4), true)
    room.pass(0.8)
    setHidden(room, range(1, 4), false)
    expect(room.growth(0, 20)).toBeGreaterThanOrEqual(9)
    expect([room.checkpoints, seatsOf(room)]).toEqual([[], range(0, 4)])
  })

  it('stay out if they are hidden again while their heartbeat is on its way', () => {
    const room = votingRoom(6)
    setHidden(room, [1], true)
    room.pass(16.1)
    setHidden(room, [1], false)
    room.pass(0.2)
    setHidden(room, [1], true)
    room.pass(0.3)
    room.sim.crash(1, null, 'kept')
    room.pass(4)
    expect(statusOf(room, 1)).toBe(AGENT_LEFT)
  })

  it('can be suspended long after they were hidden, also in a set that is too small to drop them', () => {
    const room = votingRoom(4, { recovery: 'proven' })
    setHidden(room, [1], true)
    room.pass(30.5)
    expect(seatsOf(room)).toEqual(range(0, 3))
    room.sim.crash(1, null, 'kept')
    room.sim.crash(2, null, 'kept')
    room.pass(14)
    expect(room.checkpoints).toHaveLength(1)
  })

  it('keep a user who has left outside, and an authority that is no anchor inside', () => {
    const room = votingRoom(6, PROVEN)
    room.sim.submit(1, { kind: 'leave' })
    setHidden(room, [0, 1], true)
    room.pass(6)
    expect(statusOf(room, 0)).toBe(AGENT_ACTIVE)
    setHidden(room, [0, 1], false)
    room.pass(6)
    expect(statusOf(room, 1)).toBe(AGENT_LEFT)
  })

  it('report that they are returning, unlike a user who has left', () => {
    const room = votingRoom(6)
    room.sim.submit(2, { kind: 'leave' })
    setHidden(room, [1], true)
    room.pass(4.5)
    setHidden(room, [1], false)
    const environment = { peerId: '', name: '', role: 'full', peers: [], version: '', storeSound: true }
    const [phone, leaver] = [1, 2].map(node => statusView(room.core(node), environment, room.sim.now))
    expect(phone).toMatchObject({ reasonCode: 'left', isReturning: true })
    expect([leaver.reasonCode, leaver.isReturning]).toEqual(['left', undefined])
  })

  it('keep their place in the queue of a room of rules 8, by sending no leave', () => {
    const room = roomWith(14, [], { rules: 8, committeeSize: 4 })
    room.runTo(30)
    const waiting = range(1, 13).filter(node => room.sim.nodes[node].feed !== null)
    setHidden(room, waiting.slice(0, 1), true)
    room.pass(4)
    expect(statusOf(room, waiting[0])).toBe(AGENT_ACTIVE)
  })
})

describe('R13: goodbyes and releases that cross', () => {
  /** Six validators, of which four have vanished. The authority needs two more abstentions to recover. */
  function pausedRoom() {
    const room = votingRoom(6, PROVEN)
    for (const node of range(2, 5)) room.sim.crash(node, null, 'kept')
    room.pass(20)
    return room
  }

  it.each([0.1, 0.65, 3])('counts the second goodbye of a round, %f s after a return', seconds => {
    const room = pausedRoom()
    for (const [isAside, wait] of [
      [true, 1],
      [false, seconds],
      [true, 0.3]
    ]) {
      setHidden(room, [1], isAside)
      room.pass(wait)
    }
    room.sim.crash(1, null, 'kept')
    room.pass(20)
    expect(room.checkpoints).toEqual([])
    room.join([2])
    room.pass(16)
    expect(room.checkpoints).toHaveLength(1)
  })

  it('releases nobody while a checkpoint that relies on the goodbyes is being stored', () => {
    const room = votingRoom(4)
    // A record behind the checkpoint confirms its write, so the checkpoint waits while that one fails.
    const repair = failWrites(room, 0, ({ kind }) => kind === 'rest' && room.core(0).rounds.isSuspended)
    setHidden(room, [1, 2, 3], true)
    passUntil(room, () => room.core(0).rounds.isSuspended)
    room.pass(0.5)
    setHidden(room, [1, 2, 3], false)
    room.pass(6)
    expect(room.core(0).rounds.isSuspended).toBe(true)
    repair()
    expect(room.growth(1, 12)).toBeGreaterThan(3)
  })
})

describe('a hall that wakes', () => {
  it('without an anchor resumes as soon as that is proven, although phones keep waking one by one', () => {
    const plan = range(1, 14).map(node => sleep(node, 30, 60 + 4 * node))
    const room = roomWith(15, plan, PROVEN)
    room.runTo(91)
    expect(room.checkpoints, 'eight of fifteen are present').toEqual([])
    room.runTo(95)
    expect(room.checkpoints).toHaveLength(1)
  })

  it('without an anchor resumes at once for a phone whose goodbye was lost', () => {
    const cut = { kind: 'partition', left: [0], oneWay: false, at: 25_000, until: 26_000 }
    // The server, node 1 and the returning node 2 are enough for a proven recovery.
    const room = roomWith(5, [cut, ...range(2, 4).flatMap(node => lock(node, 25.1, node === 2 ? 60 : 200))], PROVEN)
    room.runTo(60)
    expect(room.checkpoints).toEqual([])
    room.runTo(64)
    expect(room.checkpoints).toHaveLength(1)
  })

  it.each([
    ['paused', 150],
    ['running', 1000]
  ])('follows a %s room instead of joining gossip', (_, lastLock) => {
    const plan = range(1, 24).map(node => (node > 4 ? sleep(node, 12 + 4 * node, 200) : sleep(node, lastLock, 2000)))
    const room = roomWith(25, plan, { committeeSize: 5, hall: true })
    room.runTo(201)
    for (let second = 0; second < 30; second++) {
      expect(inGossip(room)).toBeLessThanOrEqual(10)
      room.pass(1)
    }
  })
})

it.each([
  [15, 8],
  [12, 4],
  [24, 6]
])('R20: %i members on %i seats and no anchor continue without their server, whenever it stops', (nodes, seats) => {
  for (const stopsAt of [40.05, 42.6, 44.05, 46.2]) {
    const room = roomWith(nodes, [], { ...PROVEN, committeeSize: seats, hall: true })
    room.runTo(stopsAt)
    room.sim.crash(0, null, 'kept')
    room.pass(50)
    const { height } = room.sim.checkers
    room.pass(12)
    expect(room.sim.checkers.height - height, `stopped at ${stopsAt} s`).toBeGreaterThan(3)
  }
})

describe('a lecture of 20 phones on 8 seats', () => {
  const lecture = { seed: 1, students: 20, lectureMs: 400_000 }

  it('has final blocks throughout', () => {
    const result = measureLecture({ ...lecture, lostPermille: 0 }, platform, { committeeSize: 8 })
    expect(result.longestMs).toBeLessThan(10_000)
    expect(result.recoveries).toBeGreaterThan(2)
    expect(result.mostInGossip).toBeLessThan(16)
    expect(result.blocksByServerAlone).toBeGreaterThan(0)
    expect(result.blocksByServerAlone).toBeLessThan(result.blocks)
  })

  it('resumes within 20 s without goodbyes', () => {
    const result = measureLecture({ ...lecture, lostPermille: 1000 }, platform, { committeeSize: 8 })
    expect(result.longestMs).toBeLessThan(20_000)
  })

  it('stalls without goodbyes and without an anchor, rather than risk a fork', () => {
    const result = measureLecture({ ...lecture, lostPermille: 1000 }, platform, { ...PROVEN, committeeSize: 8 })
    expect(result.longestMs).toBeGreaterThan(20_000)
  })
})
