/**
 * Speeds up the check that a snapshot equals a replay from genesis (S8) in large rooms. Many nodes
 * store the same snapshot, and comparing its bytes is cheaper than hashing them again.
 */
import { equalBytes } from '#core/encoding/bytes'
import type { Result } from '#core/result'
import { joinState } from '#core/state/chunks'
import type { WorldState } from '#core/state/worldState'

/**
 * Returns a `joinState` that reuses its last successful result when it is called with identical
 * bytes.
 */
export function memoiseJoinState(): typeof joinState {
  let last: {
    manifest: Uint8Array
    root: Uint8Array
    chunks: [string, Uint8Array][]
    state: Result<WorldState>
  } | null = null
  return (manifest, root, chunks, index) => {
    const isUnchanged = ([name, bytes]: [string, Uint8Array]): boolean =>
      chunks.has(name) && equalBytes(chunks.get(name)!, bytes)
    if (
      last?.state.ok !== true ||
      !equalBytes(last.root, root) ||
      !equalBytes(last.manifest, manifest) ||
      !last.chunks.every(isUnchanged)
    )
      last = { manifest, root, chunks: [...chunks], state: joinState(manifest, root, chunks, index) }
    return last.state
  }
}
