/**
 * Fault schedules that two groups of tests share. The recovery tests show that the real rules
 * survive these faults. The mutant tests show that deliberately broken rules do not.
 */
import { MEMBERSHIP_INVITED } from '#core/consensus/validatorSet'
import type { VoteRow } from '#core/consensus/voteGuard'
import { VOTE_FINALISE } from '#core/schema'
import type { MessageOf } from '#core/encoding/wire'
import type { GossipName, Input } from '#node/base/messages'
import { EMPTY_BATCH } from '#node/ports'
import type { Scenario } from '../engine/scenario.ts'
import type { SimStore } from '../engine/simStore.ts'
import type { Fault, Writes } from '../faults/faultPlan.ts'
import { defaultRoom, range } from './defaultRoom.ts'

type Room = ReturnType<typeof defaultRoom>
type Changes = Partial<Scenario>
type Gossip = MessageOf<GossipName>
type AdmittedGossip = Extract<Input, { type: 'gossip' }>['message']

/** A room without an anchor. Of four equal validators, three must abstain before it recovers, and of six also three. */
export const PROVEN = { recovery: 'proven' } as const

/** Creates a room in which a server and `count - 1` visitors are all validators. */
export function votingRoom(count: number, changes: Changes = {}, spareNodes = 0): Room {
  const room = defaultRoom(count + spareNodes, changes)
  room.join(range(1, count - 1))
  room.pass(24)
  const { validators } = room.core(0).presence(room.sim.now)
  if (validators !== count) throw new Error(`The room has ${validators} validators instead of ${count}.`)
  return room
}

/** Runs the room in steps of a millisecond until the condition holds. */
export function passUntil(room: Pick<Room, 'pass'>, isDone: () => boolean, maxSeconds = 60): void {
  for (let ms = 0; !isDone(); ms++) {
    if (ms === maxSeconds * 1000) throw new Error(`${String(isDone)} did not hold within ${maxSeconds} s.`)
    room.pass(0.001)
  }
}

/**
 * Makes a node's store give up on these vote records, until the node restarts.
 * @returns a function that repairs the store
 */
export function failWrites(room: Room, node: number, fails: (row: VoteRow) => boolean): () => void {
  const core = room.core(node)
  const handle = core.handle.bind(core)
  core.handle = (input, now) =>
    handle(input, now).flatMap(effect =>
      effect.type === 'store' && fails(effect.row)
        ? core.handle({ type: 'stored', row: effect.row, outcome: null }, now)
        : effect
    )
  return () => (core.handle = handle)
}

/**
 * Crashes the authority while it writes a checkpoint for its own tentative blocks, which relies on
 * the goodbyes of nodes 1 and 2. Then lets all validators return.
 */
export function loseCheckpointInCrash(changes: Changes = {}, writes: Writes = 'lost'): Room {
  const room = votingRoom(4, { ...PROVEN, diskMs: [20, 20], ...changes })
  const before = room.height(0)
  const partition = room.sim.partition([3])
  const repair = failWrites(room, 0, ({ kind }) => kind === 'rest')
  room.leave([1, 2])
  room.pass(20)
  repair()
  const { store } = room.sim.nodes[0]!
  passUntil(room, () => room.core(0).rounds.isSuspended || room.checkpoints.length > 0)
  room.pass(0.005)
  if (store.peek()!.final.height < before + 4) throw new Error('The checkpoint should finalise tentative blocks.')
  room.sim.crash(0, 1000, writes)
  room.sim.heal(partition)
  room.join([1, 2])
  room.pass(40)
  return room
}

/**
 * Partitions an invitation-only room. Each Byzantine validator runs its key on two nodes, one on
 * each side of the partition.
 */
export function partitionWithClones(members: number, byzantine: number, changes: Changes = {}): Room {
  const nodes = members + byzantine
  const plan = range(members - byzantine, nodes - 1).map((node): Fault => ({ kind: 'liar', node, lie: 'clone', at: 0 }))
  const room = defaultRoom(
    nodes,
    {
      visitors: false,
      membership: MEMBERSHIP_INVITED,
      heartbeatTtl: 16,
      minCommittee: 4,
      byzantine,
      clones: byzantine,
      ...changes
    },
    plan
  )
  room.pass(15)
  room.sim.partition([0, ...range(members - byzantine, members - 1)])
  return room
}

/**
 * Restarts the authority in isolation. Then replays the goodbyes of two validators that the
 * authority had already allowed to vote again.
 */
export function replayReleasedGoodbye(changes: Changes = {}): Room {
  const room = votingRoom(4, { ...PROVEN, latencyMs: [20, 40], ...changes })
  const replayGoodbyes = leaveAndReturn(room, [1, 2])
  room.sim.partition([0])
  room.sim.crash(0, 1000, 'kept')
  room.pass(1.5)
  replayGoodbyes()
  return room
}

/** @returns a function that gives the authority late copies of the goodbyes */
export function leaveAndReturn(room: Room, nodes: readonly number[]): () => void {
  const goodbyes = new Map<number, Gossip>()
  room.observer.sent = ({ from, message }) => {
    const { decoded } = message.reading
    const isGoodbye = nodes.includes(from) && !goodbyes.has(from) && decoded.ok && decoded.value.kind === 'rest'
    if (isGoodbye) goodbyes.set(from, decoded.value)
  }
  room.leave(nodes, 300)
  room.pass(2)
  if (nodes.some(node => !goodbyes.has(node) || room.core(node).rounds.abstention !== null))
    throw new Error('Each node should have sent a goodbye and been released from it.')
  return () => {
    for (const [from, message] of goodbyes)
      room.sim.give(0, { type: 'gossip', from: String(from), message: message as AdmittedGossip })
  }
}

/** Makes the authority forget its chain while it is offline. Its watermark survives. */
export const DATA_LOSSES = {
  'is restored from a backup': store => store.wipe(true),
  'starts with an empty database': store => store.wipe(false),
  'discards a damaged chain': store => store.forgetChain()
} satisfies Record<string, (store: SimStore) => void>

/**
 * Creates a room of four validators and a spare node, by default without an anchor. The simulator's backup is the database at the
 * last start, so the authority's backup predates the other validators.
 */
export function roomWithBackup(changes: Changes = {}): Room {
  const room = defaultRoom(5, { ...PROVEN, ...changes })
  room.pass(4)
  room.sim.crash(0, 500, 'kept')
  room.pass(1)
  room.join([1, 2, 3])
  room.pass(24)
  return room
}

/**
 * Lets a checkpoint rely on the goodbyes of nodes 1 and 2 while node 3 is partitioned. Only the
 * offline node 4 still has that checkpoint when the authority has lost its data and they return.
 */
export function forgetCheckpoint(lose: (store: SimStore) => void, changes: Changes = {}): Room {
  const room = roomWithBackup(changes)
  const partition = room.sim.partition([3])
  room.leave([1, 2])
  room.join([4])
  room.pass(20)
  if (room.checkpoints.length !== 1) throw new Error('The authority should have signed one checkpoint.')
  for (const node of [4, 0]) room.sim.crash(node, null, 'kept')
  lose(room.sim.nodes[0]!.store)
  room.sim.heal(partition)
  room.join([0, 1, 2])
  return room
}

/** The height at which node 1 is stuck after `restartBelowOwnVote` has dropped its messages. */
export const STUCK_HEIGHT = 15

/**
 * Makes the authority vote at the height after `STUCK_HEIGHT` and then restart at a lower height
 * than that vote. Node 1 is stuck, and so is node 4, a second copy of the Byzantine node 3.
 */
export function restartBelowOwnVote(changes: Changes = {}): Room {
  let isLossy = true
  const isLost = (to: number, message: Gossip): boolean => {
    if (message.kind !== 'announce' && message.kind !== 'vote' && message.kind !== 'certificate') return false
    const { height } = message.kind === 'announce' ? message.value.header : message.value
    if (!isLossy || height < STUCK_HEIGHT || to === 2 || to === 3) return false
    if (to !== 0) return message.kind !== 'announce' || height > STUCK_HEIGHT
    return height === STUCK_HEIGHT
      ? message.kind !== 'announce' || message.value.header.rank === 0
      : message.kind === 'vote' && message.value.kind === VOTE_FINALISE
  }
  const untouched = { changed: null, isSilenced: false, isDouble: false, lateMs: 0, sent: () => undefined }
  const plan = [3, 4].map((node): Fault => ({ kind: 'liar', node, lie: 'clone', at: 0 }))
  const room: Room = defaultRoom(5, { ...PROVEN, byzantine: 1, clones: 1, latencyMs: [20, 40], ...changes }, plan, {
    randomFor: () => room.sim.network.random,
    withholds: (_from, kind) => isLossy && kind === 'roundsReply' && room.height(0) >= STUCK_HEIGHT - 1,
    intercept: (_from, to, { reading }) => ({
      ...untouched,
      random: room.sim.network.random,
      isLost: reading.decoded.ok && isLost(to, reading.decoded.value)
    })
  })
  room.join([1, 2, 3])
  passUntil(room, () => room.height(0) >= STUCK_HEIGHT - 3)
  room.join([4])
  for (let step = 0; step < 3000 && room.height(2) <= STUCK_HEIGHT; step++) room.pass(0.02)
  room.sim.partition([0, 1, 4])
  isLossy = false
  // Without this block, a restart drops the next one. Data folders of earlier releases lack it.
  const removeBlocks = [room.core(2).tree.final.parent]
  room.sim.nodes[0]!.store.commit({ ...EMPTY_BATCH, removeBlocks }, room.sim.now, 0)
  room.sim.crash(0, 1000, 'kept')
  room.pass(30)
  return room
}
