/** Makes a node leave so that the room's authority can replace it at once (R13, R14). */
import type { Network } from '#node/ports'

/** The time that a goodbye gets to be stored and sent before the node repeats it or stops. */
const REPEAT_MS = 400

/**
 * Sends the goodbye twice and nothing in between except transactions. Any vote or presence message
 * that arrived after the goodbye would keep the node in the next validator set.
 * @param timeoutMs when to give up. A node signs no goodbye while it cannot reach the authority.
 */
export async function sayGoodbye(
  node: { submit(intent: { kind: 'leave' }, by: 'agent'): Promise<unknown> },
  network: Pick<Network, 'publish'>,
  timeoutMs: number
): Promise<void> {
  const publish = network.publish.bind(network)
  let sent = 0
  network.publish = async (topic, bytes) => {
    if (topic === 'rest') sent++
    return sent === 0 || topic === 'rest' || topic === 'tx' ? publish(topic, bytes) : { sent: [], failed: [] }
  }
  for (let waited = 0; waited < timeoutMs; waited += REPEAT_MS) {
    await node.submit({ kind: 'leave' }, 'agent')
    await new Promise(resolve => setTimeout(resolve, REPEAT_MS))
    if (sent > 1) return
  }
}
