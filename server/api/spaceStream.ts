/** The events of the stream of the node's proof-of-space plots. */
import type { ServerNode } from '../node/serverNode.ts'

/** @returns the plots' status or the reason why there is none, or null if the node has stopped */
export async function spaceEvent(node: ServerNode): Promise<string | null> {
  const found = await node.space(null)
  return !found.ok && found.code === 'stopped' ? null : JSON.stringify(found.ok ? found.value : found)
}
