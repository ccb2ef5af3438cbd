/**
 * The steps that every block runs before its transactions. The block records its parent in the
 * state and processes the scheduled events that are due.
 */
import { DUE_ALLIANCE, MAX_DUE_PER_BLOCK, popDueEntry } from './agenda.ts'
import { expireAlliance } from './alliances.ts'
import { equalBytes } from '../encoding/bytes.ts'
import { resolveConflict } from './conflicts.ts'
import type { StateEdit, WorldState } from './worldState.ts'

/**
 * @param parentHash the hash of the block whose state is `parent`. A heartbeat in the new block may
 *   already refer to it.
 */
export function beginBlock(parent: WorldState, parentHash: Uint8Array): StateEdit {
  const edit = parent.edit()
  edit.recordBlock(parent, parentHash)
  const height = parent.height + 1
  for (let done = 0; done < MAX_DUE_PER_BLOCK; done++) {
    const due = popDueEntry(edit, height)
    if (due === null) break
    if (due.kind === DUE_ALLIANCE) expireAlliance(edit, due.place, due.at, height)
    else resolveConflict(edit, due.place, due.at, height)
  }
  return edit
}

/**
 * Caches the result of `beginBlock` for each parent state, because every incoming transaction is
 * checked against the same head.
 */
const blockStartCache = new WeakMap<WorldState, { hash: Uint8Array; edit: StateEdit }>()
const shared = new WeakSet<StateEdit>()

/** Whether the edit came from `sharedBlockStart` and therefore never changes. */
export const isSharedBlockStart = (edit: StateEdit): boolean => shared.has(edit)

/**
 * Returns the cached result of `beginBlock`: the state that the first transaction of the next block
 * would see. The edit is shared, so callers must not modify it.
 */
export function sharedBlockStart(parent: WorldState, parentHash: Uint8Array): StateEdit {
  const cached = blockStartCache.get(parent)
  if (cached !== undefined && equalBytes(cached.hash, parentHash)) return cached.edit
  const edit = beginBlock(parent, parentHash)
  shared.add(edit)
  blockStartCache.set(parent, { hash: parentHash, edit })
  return edit
}
