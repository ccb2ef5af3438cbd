/**
 * Answers a request for the light nodes that are linked to this node. A server's followers are no
 * input of its core, so a reply from the core could not be replayed.
 */
import { fromHex } from '#core/encoding/bytes'
import { encodeMessage } from '#core/encoding/wire'
import { MAX_LISTED_LIGHT_NODES } from '#core/limits'
import { linkedLightNodes } from '../base/lightPresence.ts'
import type { NodeCore } from '../full/nodeCore.ts'

export function lightListReply({ peers, tree }: NodeCore, limit: number): Uint8Array {
  const linked = linkedLightNodes(peers, tree.final.height)
  const isListed = linked.length <= Math.min(limit, MAX_LISTED_LIGHT_NODES)
  const keys = isListed ? linked.map(key => fromHex(key)!) : []
  return encodeMessage('lightListReply', { count: linked.length, keys })
}
