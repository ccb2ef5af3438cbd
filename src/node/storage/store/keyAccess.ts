/**
 * Gives a store handle access to its key, which is either unencrypted or has been unlocked once for
 * this handle. Encryption and decryption happen outside the store.
 */
import { equalBytes } from '#core/encoding/bytes'
import { StoreError } from '../../ports.ts'
import type { Identity, SealedKey } from '../../ports.ts'
import type { StoredKey } from './records.ts'
import type { Step, Transaction } from './transaction.ts'

export const isSealed = (stored: StoredKey): stored is SealedKey => 'sealed' in stored

export class KeyAccess {
  #unlocked: { publicKey: string; identity: Identity } | null = null

  unlock({ publicKey }: SealedKey, identity: Identity): void {
    this.#unlocked = { publicKey, identity }
  }

  /**
   * Returns the usable identity for a stored key.
   * @throws StoreError 'locked' if the key is encrypted and has not been unlocked
   */
  open(stored: StoredKey): Identity {
    if (!isSealed(stored)) return stored
    if (this.#unlocked?.publicKey === stored.publicKey) return this.#unlocked.identity
    throw new StoreError(
      'locked',
      `The key of ${stored.name} is protected by a passphrase, which has not been entered yet.`
    )
  }

  /** Returns the record to store for a key, and unlocks that key for this handle. */
  toRecord(identity: Identity, sealed: SealedKey | null): StoredKey {
    if (sealed === null) return { name: identity.name, secretKey: identity.secretKey }
    this.unlock(sealed, identity)
    return { name: sealed.name, publicKey: sealed.publicKey, sealed: sealed.sealed }
  }

  /** Returns the stored key, or stores and returns a new one from `create`. */
  *identity(tx: Transaction, create: () => Identity, protect: (made: Identity) => SealedKey | null): Step<Identity> {
    const { identity: stored } = yield* tx.meta('identity')
    if (stored !== undefined) return this.open(stored)
    const created = create()
    tx.set({ identity: this.toRecord(created, protect(created)) })
    return created
  }

  /**
   * Stores the key with new protection.
   * @throws StoreError 'locked', or 'closed' if the store now holds a different key
   */
  *protect(tx: Transaction, identity: Identity, sealed: SealedKey | null): Step<void> {
    const { identity: stored } = yield* tx.meta('identity')
    if (stored === undefined || !equalBytes(this.open(stored).secretKey, identity.secretKey))
      throw new StoreError('closed', 'The key in this database has been replaced. Reload to use the new key.')
    tx.set({ identity: this.toRecord(identity, sealed) })
  }
}
