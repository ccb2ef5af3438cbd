/** The chain that a node loads from its store at start-up. */
import { StoreError } from '../ports.ts'
import type { HeaderSelection, NodeStore, StoredChain } from '../ports.ts'

export type { StoredChain }

/**
 * Loads the stored chain. If a record is unreadable, the chain is discarded, because peers can
 * supply it again. The key and its vote records are never discarded.
 * @param warn receives a message for the user if the chain was discarded
 * @param headers `all` for a light node
 * @throws StoreError, with code 'damaged' if the key or its vote records are unreadable
 */
export async function loadChain(
  store: NodeStore,
  warn: (text: string) => void,
  headers: HeaderSelection = 'newest'
): Promise<StoredChain> {
  try {
    return await store.loadChain(headers)
  } catch (error) {
    if (!(error instanceof StoreError) || error.code !== 'damaged') throw error
    await discardChain(store, error.message, warn)
    return store.loadChain(headers)
  }
}

/**
 * Deletes the stored chain and warns the user.
 * @param reason a full sentence that begins the warning
 */
export async function discardChain(store: NodeStore, reason: string, warn: (text: string) => void): Promise<void> {
  // This read throws if the vote records are damaged, in which case deleting the chain would not
  // help.
  await store.signingWatermark()
  await store.forgetChain()
  warn(
    `${reason} The stored chain was discarded and will be downloaded again from peers. Your key is unaffected. If no other node has this chain, the room cannot continue and you must open a new one.`
  )
}
