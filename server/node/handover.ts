/** Hands an anchored room over to its other validators before the server stops (R23). */
import { setTimeout as sleep } from 'node:timers/promises'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'

/** The longest that a handover may delay a shutdown. It normally takes two or three block intervals. */
export const HANDOVER_TIMEOUT_MS = 12_000
/** How often the handover's progress is read. */
const POLL_MS = 100
/** If the next block is too far away to wait for, the checkpoint gets this long to reach the validators. */
const DELIVERY_MS = 1500

const WAITS = 'Nothing becomes final until this server is back, and the room then continues by itself.'
const IF_ALL_LEAVE =
  'This server takes its seat back when it returns. If a third of them have gone by then, the room may be paused, and the server will say what to do.'
const STAYS_PAUSED = 'The room was handed over earlier, and stays paused until enough of its validators return.'

type Anchor = Pick<NodeRuntime, 'status' | 'stepAside' | 'handover' | 'finalAbove'>

/** Does nothing unless the node is the anchor of a room with other nodes. */
export async function handOver(node: Anchor, print: (line: string) => void): Promise<void> {
  const { anchor, paused, peers, quorum, room } = node.status()
  if (node.handover === null || (anchor === 'seated' && quorum.validators === 1 && peers.length === 0)) return
  if (anchor === 'handed-over' && paused !== null) return print(STAYS_PAUSED)
  const deadline = AbortSignal.timeout(HANDOVER_TIMEOUT_MS)
  node.stepAside(true)
  const wasPending = node.handover === 'pending'
  if (wasPending) print('Handing the room over to the other validators…')
  while (node.handover === 'pending' && !deadline.aborted) await sleep(POLL_MS)
  if (node.handover === 'too-few')
    return print(`The room was not handed over, because fewer than ${room.terms.minCommittee} others vote. ${WAITS}`)
  if (node.handover === 'pending')
    return print(`The room could not be handed over within ${HANDOVER_TIMEOUT_MS / 1000} s. ${WAITS}`)

  // The checkpoint has reached the validators once they have finalised a block that carries it.
  const isSlow = room.blockIntervalMs > HANDOVER_TIMEOUT_MS / 2
  if (wasPending) await node.finalAbove(node.status().finalHeight, isSlow ? AbortSignal.timeout(DELIVERY_MS) : deadline)
  const { validators } = node.status().quorum
  print(
    `The room is handed over to ${validators} validators, who finalise blocks while they reach each other. ${IF_ALL_LEAVE}`
  )
}
