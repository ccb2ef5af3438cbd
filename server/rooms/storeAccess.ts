/** Lends a room's store for a short while, without waking the room or counting as use. */
import { toHex } from '#core/encoding/bytes'
import { publicKeyOf } from '#core/crypto/ed25519'
import type { NodeStore } from '#node/ports'
import { storedIdentity } from '#node/storage/storedIdentity'
import { hasDatabase } from '#platform/server/levelStore'
import { storeDirectory } from '../data/dataDirectory.ts'
import { openStoreIn } from '../data/openStore.ts'
import { refuseUnfinishedImport } from '../data/unfinishedImport.ts'
import { DamageError } from '../startError.ts'
import { RefusalError } from './refusal.ts'
import type { RoomSlot } from './roomSlot.ts'

/** The room can neither wake nor stop until `work` has ended. The store's key may still be locked. */
export type StoreAccess = <T>(work: (store: NodeStore) => Promise<T>) => Promise<T>

/** For a folder in which no node runs. */
export const accessToFolder =
  (folder: string): StoreAccess =>
  async work => {
    const directory = storeDirectory(folder)
    if (!(await hasDatabase(directory)))
      throw new DamageError(`The database ${directory} is missing. Put that folder back, or restore a backup.`)
    refuseUnfinishedImport(folder)
    const store = await openStoreIn(folder)
    try {
      return await work(store)
    } finally {
      await store.close()
    }
  }

/** The access throws a `RefusalError` once the room has been deleted, or the server is stopping. */
export const accessToRoom =
  (slot: RoomSlot): StoreAccess =>
  async work => {
    const outcome = await slot.exclusively(room => (room?.withStore ?? accessToFolder(slot.folder))(work))
    if (!outcome.ok) throw new RefusalError(outcome)
    return outcome.value
  }

/** Returns the public key in hex, which needs no passphrase. Each chain of a room has its own. */
export async function publicKeyIn(store: NodeStore): Promise<string> {
  return (await store.sealedKey())?.publicKey ?? toHex(publicKeyOf((await storedIdentity(store)).secretKey))
}
