import type { BlockTree } from '#core/chain/blockTree'
import { toHex } from '#core/encoding/bytes'
import type { Clock } from '../../clock.ts'

/** The longest wait for a body. It is about half a slot, so the peer can still ask another node. */
const MAX_WAIT_MS = 600
const CHECK_INTERVAL_MS = 20

/**
 * Waits until the tree has the body of each of these blocks whose header it has, or the time is up.
 * A server forwards an announcement without a body before it has fetched the body itself, and its
 * tabs ask it first.
 */
export async function awaitBodies(
  tree: Pick<BlockTree, 'get'>,
  hashes: readonly Uint8Array[],
  clock: Clock
): Promise<void> {
  const isMissing = (hash: Uint8Array): boolean => tree.get(toHex(hash))?.transactions === null
  for (let waitedMs = 0; waitedMs < MAX_WAIT_MS && hashes.some(isMissing); waitedMs += CHECK_INTERVAL_MS)
    await new Promise<void>(resolve => clock.after(CHECK_INTERVAL_MS, resolve))
}
