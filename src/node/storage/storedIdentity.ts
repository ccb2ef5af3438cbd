import { StoreError } from '../ports.ts'
import type { Identity, NodeStore } from '../ports.ts'

/**
 * Returns the key in a store.
 * @throws StoreError if the store has no key
 */
export function storedIdentity(store: NodeStore): Promise<Identity> {
  return store.identity(() => {
    throw new StoreError('damaged', 'This agent’s key is missing from storage.')
  })
}
