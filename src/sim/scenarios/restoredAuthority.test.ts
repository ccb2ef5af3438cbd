/**
 * Tests an authority that has lost its chain but not its watermark (R13, R14). The simulator's
 * checkers fail a test at the first conflicting final block.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { ABSTENTION_CALL } from '#core/schema'
import { RULES_VERSION, STATE_VERSION } from '#core/state/version'
import { TX_UPGRADE } from '#core/transactions/dispatcher'
import { RecoveryCoordinator } from '#node/recovery/coordinator'
import { defaultRoom, range } from '../testing/defaultRoom.ts'
import {
  DATA_LOSSES,
  forgetCheckpoint,
  leaveAndReturn,
  PROVEN,
  passUntil,
  roomWithBackup,
  votingRoom
} from '../testing/recoverySchedules.ts'

/** Collects the gossip messages that a node sends from now on. */
function recordGossip(room, node) {
  const messages = []
  room.observer.sent = ({ from, message: { reading } }) => {
    if (from === node && reading.decoded.ok) messages.push(reading.decoded.value)
  }
  return messages
}

describe.each(Object.entries(DATA_LOSSES))('an authority that %s', (_, lose) => {
  it('does not end a goodbye on which a forgotten checkpoint relies, and continues once a peer supplies the checkpoint', () => {
    const room = forgetCheckpoint(lose)
    const [checkpoint] = room.checkpoints
    const sent = recordGossip(room, 0)
    room.pass(20)
    room.sim.crash(0, 500, 'kept')
    room.pass(20)
    expect(Math.max(...range(0, 3).map(room.height))).toBeLessThan(checkpoint)
    expect(room.core(1).isAwaitingAuthority).toBe(true)
    expect(sent.filter(({ kind, value }) => kind === 'rest' && value.what === ABSTENTION_CALL)).toEqual([])

    room.join([4])
    room.pass(40)
    expect(room.core(1).isAwaitingAuthority).toBe(false)
    for (const node of range(0, 4)) expect(room.growth(node, 4)).toBeGreaterThan(0)
  })

  it('releases a goodbye on which no checkpoint can rely, when the room needs that vote', () => {
    const room = roomWithBackup()
    room.leave([1])
    room.sim.crash(0, null, 'kept')
    room.sim.crash(3, null, 'kept')
    lose(room.sim.nodes[0].store)
    room.join([0, 1])
    room.pass(4)
    expect(room.core(1).isAwaitingAuthority).toBe(false)
    expect(room.growth(2, 10)).toBeGreaterThan(2)
    expect(room.checkpoints).toEqual([])
  })

  it('does not count a late copy of a goodbye that it released earlier', () => {
    const room = roomWithBackup({ latencyMs: [20, 40] })
    const replayGoodbyes = leaveAndReturn(room, [1, 2])
    room.sim.crash(0, null, 'kept')
    lose(room.sim.nodes[0].store)
    room.join([0])
    room.pass(1)
    room.sim.partition([0])
    replayGoodbyes()
    expect(room.growth(1, 30)).toBeGreaterThan(5)
    expect(room.checkpoints).toEqual([])
  })
})

it('an authority that restarts with an unpublished checkpoint raises its watermark before it publishes the checkpoint', () => {
  const room = roomWithBackup({ recovery: 'anchored', diskMs: [300, 300], latencyMs: [10, 20] })
  for (const node of [2, 3]) room.sim.crash(node, null)
  for (let step = 0; step < 1000 && !room.core(0).rounds.isSuspended; step++) room.pass(0.02)
  room.sim.crash(0, null, 'kept')
  room.pass(3)
  room.join([0])
  const { height } = room.core(0).lastCheckpoint
  const hasPublished = () => room.height(1) >= height
  expect(room.height(0)).toBe(height)
  room.pass(0.25)
  expect(hasPublished()).toBe(false)
  room.pass(2)
  expect(hasPublished()).toBe(true)
  expect(room.growth(1, 30)).toBeGreaterThan(2)
})

it('a restored authority does not upgrade the rules because it was the only validator in an old part of the chain', () => {
  const room = defaultRoom(2, { rules: STATE_VERSION })
  room.pass(4)
  room.sim.crash(0, 500, 'kept')
  room.pass(10)
  room.sim.crash(0, null, 'kept')
  room.sim.nodes[0].store.wipe(true)
  room.sim.scenario.renewsRules = true
  room.join([0])
  room.pass(5)
  expect(
    room
      .core(0)
      .mempool.of(room.core(0).publicKey)
      .map(({ kind }) => kind)
  ).not.toContain(TX_UPGRADE)
})

describe('a forced restart by a restored authority that was the only validator', () => {
  /** Node 1 loses power just after it has finalised a block. Then the authority is restored. */
  function restoreAfterPowerCut(writes) {
    const room = defaultRoom(2, {}, [{ kind: 'anchor', at: 90_000, ifPaused: true }])
    room.join([1])
    room.pass(10)
    room.sim.crash(0, 500, 'kept')
    room.pass(10)
    // A block of node 1 would survive in its vote records.
    const isByAuthority = () => room.sim.indexOfKey(room.core(1).tree.final.header.proposer) === 0
    do {
      const before = room.height(1)
      passUntil(room, () => room.height(1) > before)
    } while (!isByAuthority())
    const { height, hash } = room.core(1).tree.final
    room.sim.crash(1, null, writes)
    room.pass(6)
    room.sim.crash(0, null, 'kept')
    room.sim.nodes[0].store.wipe(true)
    room.sim.checkers.recordStorageLoss(0)
    room.join([0, 1])
    return { room, height, hash }
  }

  it('replaces a final block that every node has lost, which the room never does by itself', () => {
    const { room, height, hash } = restoreAfterPowerCut('lost')
    room.pass(55)
    expect([0, 1].map(room.height)).toEqual([height - 1, height - 1])
    expect(room.sim.checkers.hashAt(height)).toBe(hash)
    room.pass(30)
    expect(room.height(1)).toBeGreaterThan(height)
    expect(room.sim.checkers.hashAt(height)).not.toBe(hash)
  })

  it('keeps a final block that a peer has stored', () => {
    const { room, height, hash } = restoreAfterPowerCut('kept')
    room.pass(85)
    expect(room.height(1)).toBeGreaterThan(height)
    expect(room.sim.checkers.hashAt(height)).toBe(hash)
  })
})

/** Counts itself as present and as abstaining at heights that its watermark has closed. */
class IgnoresWatermark extends RecoveryCoordinator {
  constructor(...parameters) {
    super(...parameters)
    this.context.noteRefusedVote = () => undefined
    const onStored = this.own.onStored.bind(this.own)
    this.own.onStored = (row, outcome) => onStored(row, outcome && { ok: true })
  }
}

/** After the loss of its database, recovers nothing while a validator that may hold a checkpoint is missing. */
class WaitsForEveryone extends RecoveryCoordinator {
  tick(now) {
    const { context } = this
    const validators = [...(context.rounds.setAt(context.rounds.round)?.weights.keys() ?? [])]
    const isWaiting = context.closedUpTo > 0 && !validators.every(each => context.isPresent(each, now - 5000))
    return isWaiting ? now + 250 : super.tick(now)
  }
}

/**
 * Tests that a script passes, and that it fails with a deliberate bug. The second test notices when
 * a changed timer keeps the script from reaching its situation.
 */
function itGuardsAgainst(coordinator, failure, title, script) {
  const mutant = { name: coordinator.name, breaks: '', finds: [], coordinator }
  it(title, () => script(null))
  it(`${title} (fails with ${mutant.name})`, () => expect(() => script(mutant)).toThrow(failure))
}

describe.each([7, RULES_VERSION])('without an anchor, under rules %i', rules => {
  itGuardsAgainst(
    IgnoresWatermark,
    /^S[13]:/,
    'a restored authority that is cut off does not checkpoint a height that the others have passed',
    mutant => {
      const room = roomWithBackup({ ...PROVEN, rules, mutant })
      room.sim.crash(0, null, 'kept')
      room.sim.nodes[0].store.wipe(true)
      // The authority may not propose at its old height, so node 4 supplies a block to checkpoint.
      const partition = room.sim.partition([0, 4])
      room.join([0, 4])
      expect(room.core(0).presence(room.sim.now).validators).toBe(1)
      const restored = room.height(0)
      expect(room.height(1)).toBeGreaterThan(restored)
      room.pass(40)
      expect([room.height(0), room.checkpoints]).toEqual([restored, []])
      room.sim.heal(partition)
      room.pass(15)
      for (const node of range(0, 4)) expect(room.growth(node, 4)).toBeGreaterThan(0)
    }
  )

  itGuardsAgainst(
    IgnoresWatermark,
    /^(S[13]|checkpoints):/,
    'a restored sole validator whose requests go unanswered signs no checkpoint, and the others resume with it',
    mutant => {
      let isWithheld = false
      const untouched = { changed: null, isSilenced: false, isDouble: false, isLost: false, lateMs: 0, sent() {} }
      const room = defaultRoom(3, { ...PROVEN, rules, mutant }, [], {
        randomFor: () => room.sim.network.random,
        withholds: () => isWithheld,
        intercept: () => ({ ...untouched, random: room.sim.network.random })
      })
      room.join([1, 2])
      room.pass(10)
      room.sim.crash(0, 500, 'kept')
      // Stop between rounds. After signing in the open round, only the operator could restart the room.
      room.pass(21)
      room.sim.crash(0, null, 'kept')
      room.sim.nodes[0].store.wipe(true)
      isWithheld = true
      room.join([0])
      room.pass(1)
      expect(room.growth(1, 39)).toBe(0)
      expect(room.height(0)).toBeLessThan(room.height(1))
      isWithheld = false
      room.pass(20)
      expect(room.checkpoints, 'checkpoints').toEqual([])
      for (const node of range(0, 2)) expect(room.growth(node, 6)).toBeGreaterThan(0)
    }
  )

  itGuardsAgainst(
    IgnoresWatermark,
    /^S[13]:/,
    'an authority that has lost a checkpoint signs no other while the nodes that hold it are cut off',
    mutant => {
      const room = votingRoom(6, { ...PROVEN, rules, mutant })
      for (const node of [4, 5]) room.sim.crash(node, null, 'kept')
      room.pass(20)
      const [checkpoint] = room.checkpoints
      expect(room.height(1)).toBeGreaterThan(checkpoint)
      // Nodes 0, 4 and 5 are half of the old set, so their abstentions would allow another checkpoint.
      const partition = room.sim.partition([1, 2, 3])
      room.sim.crash(0, null, 'kept')
      room.sim.nodes[0].store.wipe(false)
      room.join([0, 4, 5])
      room.pass(30)
      expect(room.checkpoints).toEqual([checkpoint])
      expect(room.height(0)).toBe(room.height(4))
      expect(room.height(0)).toBeLessThan(checkpoint)
      room.sim.heal(partition)
      room.pass(15)
      for (const node of range(0, 5)) expect(room.growth(node, 4)).toBeGreaterThan(0)
    }
  )
})

describe('an authority that loses its database while half of the validators are missing', () => {
  function loseDatabase(secondsIntoStall, mutant) {
    const room = votingRoom(6, { ...PROVEN, mutant })
    // The next round has not begun yet.
    room.pass(1)
    for (const node of [3, 4, 5]) room.sim.crash(node, null, 'kept')
    room.pass(secondsIntoStall)
    room.sim.crash(0, null, 'kept')
    room.sim.nodes[0].store.wipe(false)
    room.join([0])
    return { room, hasVoted: room.core(1).rounds.round <= room.sim.nodes[0].store.closedUpTo() }
  }

  itGuardsAgainst(
    WaitsForEveryone,
    /^checkpoints:/,
    'recovers the room without them if it has signed nothing in the stalled round',
    mutant => {
      const { room, hasVoted } = loseDatabase(0, mutant)
      expect(hasVoted).toBe(false)
      room.pass(20)
      expect(room.checkpoints, 'checkpoints').toHaveLength(1)
      expect(room.growth(1, 4)).toBeGreaterThan(0)
    }
  )

  for (const [ending, endWait] of Object.entries({
    'they return': room => room.join([3, 4, 5]),
    'the operator forces a restart': room => room.sim.submit(0, { kind: 'reanchor' })
  }))
    itGuardsAgainst(
      IgnoresWatermark,
      /^new final blocks:/,
      `waits if it has voted in the stalled round, until ${ending}`,
      mutant => {
        const { room, hasVoted } = loseDatabase(3, mutant)
        expect(hasVoted).toBe(true)
        expect(room.growth(1, 60), 'new final blocks').toBe(0)
        endWait(room)
        room.pass(20)
        for (const node of [0, 1]) expect(room.growth(node, 4)).toBeGreaterThan(0)
      }
    )
})
