/** A simulated room with the genesis of `npm start`. Node 0 is the server and the authority. */
import { createNodeFastVerifier, nodeFastSign } from '#platform/crypto/nodeFast'
import type { FaultPlan } from '../faults/faultPlan.ts'
import { MODEL_VRF } from '../engine/modelVrf.ts'
import { createScenario } from '../engine/scenario.ts'
import type { Scenario } from '../engine/scenario.ts'
import { Simulation } from '../engine/simulation.ts'
import type { SimObserver, SimPlatform } from '../engine/simulation.ts'

/** The integers from `first` to `last`, inclusive. */
export const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i)

/**
 * Creates the room. Nodes other than the server are offline until `join`, and `pass` throws if an
 * invariant is violated.
 */
export function defaultRoom(
  nodes: number,
  changes: Partial<Scenario> = {},
  plan: FaultPlan = [],
  interceptor?: SimPlatform['interceptor']
) {
  const scenario = createScenario('fault-free', {
    seed: 1,
    nodes,
    visitors: true,
    clockOffsetMs: 20,
    transfersPerMinute: 0,
    socialPerMinute: 0,
    ...changes
  })
  const checkpoints: number[] = []
  const observer: SimObserver = {
    event(node, event) {
      if (node === 0 && event.kind === 'anchored') checkpoints.push(event.height)
    }
  }
  const sim = new Simulation(
    scenario,
    { fastVerify: createNodeFastVerifier(), fastSign: nodeFastSign, vrf: MODEL_VRF, trustOwn: true, interceptor },
    observer,
    plan
  )
  const core = (node: number) => sim.nodes[node]!.core
  const height = (node: number): number => core(node).tree.final.height
  const pass = (seconds: number): void => sim.runUntil(sim.now + Math.round(seconds * 1000))
  return {
    sim,
    observer,
    checkpoints,
    core,
    height,
    pass,
    join: (visitors: readonly number[]): void => visitors.forEach(node => sim.restart(node)),
    /** Runs for `seconds` and returns the number of blocks that the node finalised in that time. */
    growth(node: number, seconds: number): number {
      const before = height(node)
      pass(seconds)
      return height(node) - before
    },
    /**
     * Closes tabs as a user would. Each node announces that it is leaving and stops shortly
     * afterwards.
     */
    leave(leavers: readonly number[], returnAfterMs: number | null = null): void {
      for (const node of leavers) sim.submit(node, { kind: 'leave' })
      pass(0.3)
      for (const node of leavers) sim.crash(node, returnAfterMs, 'kept')
    }
  }
}
