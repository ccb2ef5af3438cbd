/** Lists the full nodes that this browser's tabs have run, so that an open tab can stand in for a closed one. */
import type { Hex } from '#shared/hex'
import { databasePrefix } from '#platform/browser/databaseName'
import { browserStorage, loadFields, saveFields, saveJson } from '../browserStorage.ts'

/** Maps each stored identity (`StartOptions.place`) to its public key. */
const STORAGE_KEY = 'quorumble.extraNodes'

export const loadStoredNodes = (): Record<string, unknown> => loadFields(browserStorage(), STORAGE_KEY)

/** Tabs that write at the same moment can lose each other's entry, so call this again from time to time. */
export function rememberNode(place: string, publicKey: Hex): void {
  if (loadStoredNodes()[place] !== publicKey) saveFields(browserStorage(), STORAGE_KEY, { [place]: publicKey })
}

export function forgetNodesOf(networkId: Hex): void {
  const prefix = databasePrefix(networkId)
  const others = Object.entries(loadStoredNodes()).filter(([place]) => !place.startsWith(prefix))
  saveJson(browserStorage(), STORAGE_KEY, Object.fromEntries(others))
}
