/**
 * Tests recovery (R13 to R15), mostly in rooms without an anchor. The simulator's checkers fail a test at the
 * first conflicting final block.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { VOTE_FINALISE } from '#core/schema'
import { signVote } from '#core/crypto/signing'
import { pauseView } from '#node/views/pauseView'
import { defaultRoom, range } from '../testing/defaultRoom.ts'
import {
  PROVEN,
  STUCK_HEIGHT,
  partitionWithClones,
  replayReleasedGoodbye,
  restartBelowOwnVote,
  votingRoom
} from '../testing/recoverySchedules.ts'

const pauseAt = (room, node) => pauseView(room.core(node), room.sim.now, () => 'name')
const expectOneChain = (room, nodes) =>
  expect(Math.max(...nodes.map(room.height)) - Math.min(...nodes.map(room.height))).toBeLessThanOrEqual(1)

describe('a server that is no anchor and is partitioned from the majority', () => {
  it('stops finalising and lists the missing validators during the partition, and catches up afterwards', () => {
    const room = votingRoom(7, PROVEN)
    const partition = room.sim.partition([0, 1])
    room.pass(10)
    expect(room.growth(0, 140)).toBe(0)
    expect(pauseAt(room, 0).missing).toHaveLength(5)
    expect(pauseAt(room, 2)).toBeNull()
    room.sim.heal(partition)
    room.pass(20)
    expect([room.checkpoints, pauseAt(room, 0)]).toEqual([[], null])
    expectOneChain(room, range(0, 6))
  })

  it('does not restart the chain when a newcomer joins, if the majority kept finalising without the server and has since left', () => {
    const room = votingRoom(5, PROVEN, 1)
    room.sim.crash(0, null, 'kept')
    room.pass(20)
    room.leave(range(1, 4))
    room.join([0, 5])
    expect(room.growth(0, 150)).toBe(0)
    expect(pauseAt(room, 0).newcomers).toBe(1)
    room.join(range(1, 4))
    expect(room.growth(0, 40)).toBeGreaterThan(15)
    expect(room.checkpoints).toEqual([])
  })

  it('counts only time with at least one connected peer towards the --anchor-after timeout for a forced restart', () => {
    const room = votingRoom(5, { ...PROVEN, anchorAfterMs: 30_000, latencyMs: [100, 200] })
    const partition = room.sim.partition([0])
    room.sim.give(0, { type: 'links', peers: [] })
    room.pass(50)
    room.sim.heal(partition)
    room.sim.give(0, { type: 'links', peers: ['1', '2', '3', '4'] })
    room.pass(15)
    expect(room.checkpoints).toEqual([])
    expectOneChain(room, range(0, 4))
  })

  it.each([
    ['does not count a peer on its own machine', ['1'], 0],
    ['counts a peer on another machine', [], 1]
  ])(
    '%s when it decides whether the --anchor-after timeout for a forced restart is running',
    (_, local, checkpoints) => {
      // Only two of the seven validators can offer to abstain, which is too few for automatic
      // recovery.
      const room = votingRoom(7, { ...PROVEN, anchorAfterMs: 30_000 })
      room.sim.partition([0, 1])
      room.sim.partition([2, 3])
      room.sim.give(0, { type: 'links', peers: ['1'], local })
      room.pass(60)
      expect(room.checkpoints).toHaveLength(checkpoints)
    }
  )

  it('does not start a recovery when it runs on an old copy of its database', () => {
    const room = defaultRoom(6, PROVEN)
    room.pass(10)
    // The simulator's backup is the database as of the last start.
    room.sim.crash(0, 500, 'kept')
    room.pass(5)
    room.join(range(1, 4))
    room.pass(30)
    room.sim.crash(0, null, 'kept')
    room.sim.nodes[0].store.wipe(true)
    const partition = room.sim.partition([0, 5])
    room.join([0, 5])
    room.pass(40)
    room.sim.heal(partition)
    room.pass(40)
    expect(room.checkpoints).toEqual([])
    expectOneChain(room, range(0, 4))
  })
})

describe('recovery modes', () => {
  it.each([
    // Columns: recovery mode, number of validators, number of validators that crash, whether the
    // chain recovers.
    ['anchored', 6, 5, true],
    ['proven', 6, 3, true],
    ['proven', 6, 4, false],
    ['none', 6, 2, false]
  ])(
    'in the recovery mode "%s", a room of %i validators loses %i of them to crashes (chain expected to recover: %s)',
    (recovery, count, vanishing, recovers) => {
      const room = votingRoom(count, { recovery })
      for (const node of range(count - vanishing, count - 1)) room.sim.crash(node, null)
      room.pass(12)
      expect(room.growth(0, 20) > 0).toBe(recovers)
      expect(pauseAt(room, 0) === null).toBe(recovers)
    }
  )

  it.each([
    [4, 1],
    [7, 2]
  ])(
    'an invitation-only room of %i members does not fork when %i Byzantine validators promise to abstain on one side of a partition but vote on the other',
    (members, byzantine) => {
      const room = partitionWithClones(members, byzantine)
      expect(room.growth(1, 30)).toBeGreaterThan(5)
      expect(room.checkpoints).toEqual([])
    }
  )

  it('a peer that claims to be one block ahead does not hold up recovery', () => {
    const plan = [
      { kind: 'visit', node: 5, writes: 'kept', at: 0, until: 600_000 },
      { kind: 'liar', node: 5, lie: 'height', at: 20_000 }
    ]
    const room = defaultRoom(6, { byzantine: 1 }, plan)
    room.sim.nodes[5].adversary.random = { between: () => 1 }
    room.join(range(1, 4))
    room.pass(24)
    for (const node of [2, 3, 4]) room.sim.crash(node, null)
    room.pass(12)
    expect(room.growth(0, 10)).toBeGreaterThan(2)
  })
})

describe('a restarted authority', () => {
  it('ignores a delayed message that a validator is leaving if it has already allowed that validator to vote again', () => {
    const room = replayReleasedGoodbye()
    expect(room.growth(2, 30)).toBeGreaterThan(5)
    expect(room.checkpoints).toEqual([])
  })

  it.each([1, 2, 3])(
    'does not count itself among the validators that stopped voting at a height if it voted at a later height before the restart (seed %i)',
    seed => {
      const room = restartBelowOwnVote({ seed })
      expect([room.height(0), room.height(2), room.checkpoints]).toEqual([STUCK_HEIGHT - 1, STUCK_HEIGHT + 1, []])
    }
  )
})

describe('a room without an anchor whose server has stopped', () => {
  it('keeps finalising when a validator leaves and returns', () => {
    const room = votingRoom(5, PROVEN)
    room.sim.crash(0, null, 'kept')
    room.pass(10)
    room.leave([4], 3000)
    room.pass(10)
    expect(room.growth(1, 20)).toBeGreaterThan(5)
  })

  it('keeps finalising when the server stopped just after a recovery', () => {
    const room = votingRoom(9, PROVEN)
    const partition = room.sim.partition([5, 6, 7, 8])
    for (let step = 0; step < 600 && room.core(1).rounds.abstention === null; step++) room.pass(0.05)
    room.pass(0.4)
    room.sim.crash(0, null, 'kept')
    room.sim.heal(partition)
    room.pass(20)
    expect(room.checkpoints).toHaveLength(1)
    expect(room.growth(1, 20)).toBeGreaterThan(5)
  })
})

it('a lagging node switches to a recovery checkpoint’s validator set before it counts votes from the old set for the block containing that checkpoint', () => {
  const room = votingRoom(4)
  // Advance to a time between two blocks.
  room.pass(1)
  room.sim.partition([3])
  for (const node of [1, 2]) room.sim.crash(node, null)
  const server = room.core(0)
  const lagging = room.core(3)
  const base = server.tree.final
  for (let step = 0; step < 300 && server.head() === base; step++) room.pass(0.1)
  const target = server.head()
  const [first, ...above] = server.tree.path(base, target)
  room.sim.submit(0, { kind: 'reanchor' })
  for (let step = 0; step < 300 && server.tree.final.height <= target.height; step++) room.pass(0.1)
  const [carrier] = server.tree.path(target, server.tree.final)
  expect(carrier.transactions.map(({ kind }) => kind)).toContain(TX_CHECKPOINT)
  expect(lagging.rounds.setAt(carrier.height).total).toBe(4)

  const gossip = (kind, value) => room.sim.give(3, { type: 'gossip', from: '0', message: { kind, value } })
  const announce = ({ header, signature }, body) =>
    gossip('announce', { header, signature, parentCertificate: [], body })
  announce(first, [])
  for (const block of [...above, carrier]) announce(block, [block.transactions])
  for (const node of [1, 2, 3])
    gossip(
      'vote',
      signVote(
        server.networkId,
        { kind: VOTE_FINALISE, height: carrier.height, hash: carrier.hashBytes },
        room.sim.nodes[node].signer
      )
    )
  announce(first, [first.transactions])
  expect(lagging.tree.final.hash).toBe(target.hash)
})
