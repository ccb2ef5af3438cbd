/**
 * Returns a view of the session for the practice room. It always shows the simulation and its
 * blocks, and never addresses a node as "you", even while this tab runs a node.
 */
import { NOT_A_NODE } from '../../session/node/nodeClient'
import type { Session } from '../../session/session.svelte'

export function createPracticeSession(session: Session): Session {
  return Object.create(session, {
    live: { value: false },
    full: { value: false },
    view: { get: () => session.sim },
    block: { value: (heightOrHash: number | string) => session.simulation.api?.block(heightOrHash) ?? NOT_A_NODE }
  }) as Session
}
