/** Puts a room's anchor into one half of a split. It keeps its seat, and waits for the other half instead of replacing it. */
import type { Hex } from '#shared/hex'
import { fromHex } from '#core/encoding/bytes'
import { peerIdOfPublicKey } from '#node/peerIds'
import type { Network } from '#node/ports'
import { peersCutByOwner } from '#node/runtime/driver/suspendNode'
import type { NodeRuntime } from '#node/runtime/nodeRuntime'

interface AnchorNode {
  network: Pick<Network, 'cut'>
  runtime: Pick<NodeRuntime, 'holdRecovery' | 'slices'>
}

/** Returns the node's `HostControls.setSplit`. Nothing is stored, so a restart ends the split too. */
export function createSplitSwitch(node: AnchorNode): (cutOff: readonly Hex[] | null) => void {
  return cutOff => {
    const peers = (cutOff ?? []).map(key => peerIdOfPublicKey(fromHex(key)!))
    node.runtime.holdRecovery(cutOff !== null)
    node.network.cut([...peersCutByOwner(node), ...peers])
  }
}
