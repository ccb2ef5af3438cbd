/**
 * Random fault schedules that aim at recovery (R13 to R15). A fault plan spreads its faults over a
 * run, so few of them hit the moments in which the authority calls or writes a checkpoint. Here each
 * fault may wait for such a moment.
 */
import { MEMBERSHIP_INVITED } from '#core/consensus/validatorSet'
import { Random } from '../engine/random.ts'
import type { Fault } from '../faults/faultPlan.ts'
import { defaultRoom, range } from './defaultRoom.ts'
import { DATA_LOSSES, votingRoom } from './recoverySchedules.ts'

type Room = ReturnType<typeof defaultRoom>

/**
 * - `crashes`: partitions, goodbyes and power cuts in an open room, which is anchored on odd seeds.
 * - `data loss`: the same, and the authority loses its chain.
 * - `clones`: an invited room of four, in which one key runs on two nodes.
 */
export type RecoveryTrial = 'crashes' | 'data loss' | 'clones'

const FAMILIES = ['midnight', 'chaos', 'vision']
/** The number of faults in a schedule, which then lasts about a minute and a half. */
const FAULT_COUNT = 16
/** A stream of random numbers that the simulator itself does not use. */
const STREAM = 1000

function openRoom(trial: RecoveryTrial, seed: number, random: Random): Room {
  const changes = { seed, family: random.pick(FAMILIES), diskMs: [1, random.pick([5, 80])] as [number, number] }
  const recovery = seed % 2 === 0 ? 'proven' : 'anchored'
  if (trial !== 'clones') return votingRoom(random.between(4, 6), { ...changes, recovery }, 1)
  const plan = [3, 4].map((node): Fault => ({ kind: 'liar', node, lie: 'clone', at: 0 }))
  const invited = { visitors: false, membership: MEMBERSHIP_INVITED, heartbeatTtl: 16, minCommittee: 4 }
  const room = defaultRoom(5, { ...changes, ...invited, byzantine: 1, clones: 1, stopsAtBound: true }, plan)
  room.pass(10)
  return room
}

/**
 * Plays one schedule, and then repairs the network and starts every node.
 * @returns the room, and whether it must resume. It may stay paused after the authority has lost
 *   data.
 * @throws Violation
 */
export function playRandomRecoveries(trial: RecoveryTrial, seed: number): { room: Room; mustResume: boolean } {
  const random = new Random(seed, STREAM)
  const room = openRoom(trial, seed, random)
  const { sim } = room
  const nodes = range(0, sim.nodes.length - 1)
  let hasLostData = false

  const cutPower = (node: number): void =>
    sim.crash(node, random.between(200, 6000), random.pick(['kept', 'torn', 'lost'] as const))
  const split = (): void => {
    sim.heal('all')
    for (let cuts = random.between(1, 2); cuts > 0; cuts--) sim.partition(nodes.filter(() => random.chance(500)))
  }
  const reload = (): void => {
    const node = random.pick(nodes.slice(1))
    if (!sim.nodes[node]!.online) return sim.restart(node)
    sim.give(node, { type: 'submit', intent: { kind: 'leave' } })
    room.pass(0.3)
    sim.crash(node, random.between(300, 20_000), 'kept')
  }
  const crashAuthority = (): void => {
    cutPower(0)
    if (trial !== 'data loss' || random.chance(500)) return
    random.pick(Object.values(DATA_LOSSES))(sim.nodes[0]!.store)
    sim.checkers.recordStorageLoss(0)
    hasLostData = true
  }
  const heal = (): void => sim.heal('all')
  const faults = [split, split, heal, reload, reload, () => cutPower(random.pick(nodes.slice(1))), crashAuthority]
  const isCalling = (): boolean => sim.nodes[0]!.online && room.core(0).rounds.abstention !== null
  const isWriting = (): boolean => sim.nodes[0]!.online && room.core(0).rounds.isSuspended

  for (let count = 0; count < FAULT_COUNT && !sim.isOutOfBound; count++) {
    const isMoment = random.pick([isCalling, isWriting, () => false])
    for (let ms = random.between(0, 16_000); ms > 0 && !isMoment(); ms -= 2) room.pass(0.002)
    const fault = random.pick(isMoment() ? [crashAuthority, split, heal] : faults)
    room.pass(random.below(random.pick([10, 300])) / 1000)
    fault()
  }
  heal()
  room.join(nodes)
  return { room, mustResume: !hasLostData }
}
