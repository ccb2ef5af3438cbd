/** A simulated room as `npm start` opens it, with backing and an anchor (R23). Node 0 is the server. */
import { defaultRoomConfig } from '#core/chain/genesis'
import { handoverGossip } from '#node/testing/storedHandover'
import type { Scenario } from '../engine/scenario.ts'
import type { FaultPlan } from '../faults/faultPlan.ts'
import { defaultRoom, range } from './defaultRoom.ts'

/** The resolution of `secondsUntil`. */
const STEP_SECONDS = 0.1
/** The time within which all members have registered and taken their seats. */
const SEATING_SECONDS = 120

/**
 * Waits until the server and `members - 1` visitors are in the room, and every seat is taken.
 * @param changes `nodes` may add nodes, which stay offline
 */
export function anchoredRoom(members: number, changes: Partial<Scenario> = {}, plan: FaultPlan = []) {
  const mode = changes.family === undefined ? defaultRoomConfig().mode : 0
  const room = defaultRoom(members, { mode, ...changes }, plan)
  const voters = (node = 0): number => room.core(node).presence(room.sim.now).validators
  /** @throws Error if the condition does not hold in time */
  const secondsUntil = (isDone: () => boolean, limit: number): number => {
    const start = room.sim.now
    while (!isDone()) {
      if (room.sim.now - start >= limit * 1000) throw new Error(`${String(isDone)} did not hold within ${limit} s.`)
      room.pass(STEP_SECONDS)
    }
    return (room.sim.now - start) / 1000
  }
  room.join(range(1, members - 1))
  secondsUntil(() => voters() === Math.min(members, room.sim.genesis.committeeSize), SEATING_SECONDS)
  room.pass(5)
  return {
    ...room,
    voters,
    secondsUntil,
    /** Runs until a quorum has finalised a new block on this node, and returns the seconds that took. */
    resume(node: number, limit: number): number {
      const { tree } = room.core(node)
      // Blocks that were under way may still become final.
      const stoppedAt = room.height(node) + 1
      return secondsUntil(() => tree.final.height > stoppedAt && tree.final.checkpointHeight === undefined, limit)
    }
  }
}

/** Hands a room over between two rounds, as release 0.10.0 did. The anchor waits until it is restarted. */
export function handOver({ sim, core, height, pass }: ReturnType<typeof defaultRoom>): void {
  const online = sim.nodes.filter(node => node.online).map(({ index }) => index)
  const next = height(0) + 1
  const isWaiting = (node: number): boolean =>
    height(node) >= next && height(node) === height(0) && core(node).rounds.dueAt(core(node).tree.final) > sim.now
  const deadline = sim.now + 1000 * SEATING_SECONDS
  while (!online.every(isWaiting)) {
    if (sim.now > deadline) throw new Error('The room has no time between its rounds. Give it faster links.')
    pass(0.01)
  }
  const gossip = handoverGossip(core(0), sim.nodes[0]!.signer)
  sim.give(0, { type: 'holdRecovery', isOn: true })
  for (const node of online) sim.give(node, gossip)
}
