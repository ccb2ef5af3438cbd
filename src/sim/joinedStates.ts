/** S8 for many disks: a hundred nodes keep the same snapshot, and to compare its bytes is cheaper than to hash them again. */
import { equalBytes } from '../core/bytes'
import type { Result } from '../core/result'
import { joinState } from '../core/state/chunks'
import type { WorldState } from '../core/state/worldState'

/** @returns a `joinState` that gives the same state again for the very bytes that it has joined last */
export function joiningOnce(): typeof joinState {
  let last: { manifest: Uint8Array; root: Uint8Array; chunks: [string, Uint8Array][]; state: Result<WorldState> } | null = null
  return (manifest, root, chunks, index) => {
    const isHere = ([name, bytes]: [string, Uint8Array]): boolean => chunks.has(name) && equalBytes(chunks.get(name)!, bytes)
    if (last?.state.ok !== true || !equalBytes(last.root, root) || !equalBytes(last.manifest, manifest) || !last.chunks.every(isHere))
      last = { manifest, root, chunks: [...chunks], state: joinState(manifest, root, chunks, index) }
    return last.state
  }
}
