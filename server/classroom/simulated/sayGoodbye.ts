/** Makes a node leave so that the room's authority can replace it at once (R13, R14). */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Network } from '../../../src/node/ports'
import type { NodeRuntime } from '../../../src/node/runtime/nodeRuntime'

/** The time that a goodbye gets to be stored and sent before the node repeats it or stops. */
const REPEAT_MS = 400
/** A node signs no goodbye while it cannot reach the authority. It gives up after this many tries. */
const MAX_ATTEMPTS = 50

/**
 * Sends the goodbye twice and nothing in between except transactions. Any vote or presence message
 * that arrived after the goodbye would keep the node in the next validator set.
 */
export async function sayGoodbye(node: Pick<NodeRuntime, 'submit'>, network: Network): Promise<void> {
  const publish = network.publish.bind(network)
  let sent = 0
  network.publish = async (topic, bytes) => {
    if (topic === 'rest') sent++
    return sent === 0 || topic === 'rest' || topic === 'tx' ? publish(topic, bytes) : { sent: [], failed: [] }
  }
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    await node.submit({ kind: 'leave' })
    await sleep(REPEAT_MS)
    if (sent > 1) return
  }
}
