/** Actions that replace this tab's node with an imported node, a new agent or a new network. */
import { IMPORT_ROLLED_BACK, type ImportedNode, type ImportResult, type NodeApi } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import { callOnce } from '#shared/workers/client'
import type { ConflictRule } from '#shared/views/room'
import type { Session } from '../session.svelte.ts'

/**
 * Imports a node from a file, using a temporary worker if this tab is not a node. A node that is
 * running in the same network is halted, and `startImportedNode` then starts the imported one. If
 * storing the import fails, the old node restarts automatically.
 * @param asksFirst returns a `KeyConflict` instead of replacing another key
 */
export async function importNode(
  { tab, backend, settings }: Session,
  file: Uint8Array,
  passphrase: string | null,
  asksFirst: boolean
): Promise<ImportResult<ImportedNode>> {
  const request = (api: NodeApi) => api.importNode(file, passphrase, asksFirst)
  const result = await (tab.live ? tab.ask(request) : callOnce(backend.openNode(null), request))
  if (result.ok && result.value.replaced !== null && !tab.live) settings.change({ name: result.value.name })
  if (!result.ok && result.code === IMPORT_ROLLED_BACK) await tab.restart()
  return result
}

/** Restarts this tab as the imported node. */
export async function startImportedNode({ tab, settings }: Session, { networkId }: ImportedNode): Promise<void> {
  const relays = tab.server?.networkId === networkId ? tab.server.relays : (settings.room?.relays ?? [])
  // The browser stores several node identities, one per slot. If this tab was not running a node,
  // the import went into the first free slot.
  settings.change({ room: { networkId, relays }, ...(tab.live ? {} : { place: null }) })
  await tab.restart()
}

/**
 * Erases this agent's identity and chain and returns to the simulation. The caller must confirm
 * with the user first.
 * @param next joins as a new agent instead of returning to the simulation
 */
export async function eraseAgent({ tab, settings }: Session, next?: () => Promise<void>): Promise<ApiResult<null>> {
  const result = await tab.ask(api => api.erase())
  if (result.ok) {
    settings.change({ name: null })
    await tab.stop(next)
  }
  return result
}

/**
 * Replaces this origin's browser-only network with a new one. The caller must confirm with the user
 * first.
 */
export async function createNewNetwork({ tab, settings }: Session, conflicts: ConflictRule): Promise<ApiResult<null>> {
  const result = await tab.ask(api => api.forgetNetwork())
  if (result.ok) {
    settings.change({ name: null })
    tab.newRoomConflicts = conflicts
    await tab.restart()
  }
  return result
}
