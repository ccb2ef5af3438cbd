/** The chain that a node loads from its store at start-up. */
import { keptHeaders } from '../light/keptHeaders'
import { StoreError } from '../ports'
import type { NodeStore, Stored } from '../ports'

export interface KeptChain {
  /** Null if the store is empty and does not even hold the genesis. */
  stored: Stored | null
  /** Encoded state headers in ascending height. */
  stateHeaders: Uint8Array[]
}

/**
 * Loads the stored chain. If a record is unreadable, the chain is discarded, because peers can
 * supply it again. The key and its vote records are never discarded.
 * @param warn receives a message for the user if the chain was discarded
 * @throws StoreError, with code 'damaged' if the key or its vote records are unreadable
 */
export async function keptChain(store: NodeStore, say: (text: string) => void): Promise<KeptChain> {
  const read = async (): Promise<KeptChain> => ({ stored: await store.load(), stateHeaders: await keptHeaders(store) })
  try {
    return await read()
  } catch (error) {
    if (!(error instanceof StoreError) || error.code !== 'damaged') throw error
    await letGo(store, error.message, say)
    return read()
  }
}

/**
 * Deletes the stored chain and warns the user.
 * @param reason a full sentence that begins the warning
 */
export async function letGo(store: NodeStore, why: string, say: (text: string) => void): Promise<void> {
  // This read throws if the vote records are damaged, in which case deleting the chain would not
  // help.
  await store.promised()
  await store.forgetChain()
  say(`${why} The stored chain was discarded and will be downloaded again from peers. Your key is unaffected. If no other node has this chain, the room cannot continue and you must open a new one.`)
}
