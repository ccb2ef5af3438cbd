/**
 * Gives a store handle access to its key, which is either unencrypted or has been unlocked once for
 * this handle. Encryption and decryption happen outside the store.
 */
import { equalBytes } from '../../core/bytes'
import { StoreError } from '../ports'
import type { Identity, SealedKey } from '../ports'
import type { KeptKey } from './records'
import type { Step, Transaction } from './transaction'

export const isSealed = (kept: KeptKey): kept is SealedKey => 'sealed' in kept

export class KeySafe {
  #opened: { publicKey: string; identity: Identity } | null = null

  unlock({ publicKey }: SealedKey, identity: Identity): void {
    this.#opened = { publicKey, identity }
  }

  /**
   * Returns the usable identity for a stored key.
   * @throws StoreError 'locked' if the key is encrypted and has not been unlocked
   */
  open(kept: KeptKey): Identity {
    if (!isSealed(kept)) return kept
    if (this.#opened?.publicKey === kept.publicKey) return this.#opened.identity
    throw new StoreError('locked', `The key of ${kept.name} is protected by a passphrase, which has not been entered yet.`)
  }

  /** Returns the record to store for a key, and unlocks that key for this handle. */
  written(identity: Identity, sealed: SealedKey | null): KeptKey {
    if (sealed === null) return { name: identity.name, secretKey: identity.secretKey }
    this.unlock(sealed, identity)
    return { name: sealed.name, publicKey: sealed.publicKey, sealed: sealed.sealed }
  }

  /** Returns the stored key, or stores and returns a new one from `create`. */
  *identity(tx: Transaction, create: () => Identity, protect: (made: Identity) => SealedKey | null): Step<Identity> {
    const { identity: kept } = yield* tx.meta('identity')
    if (kept !== undefined) return this.open(kept)
    const created = create()
    tx.set({ identity: this.written(created, protect(created)) })
    return created
  }

  /**
   * Stores the key with new protection.
   * @throws StoreError 'locked', or 'closed' if the store now holds a different key
   */
  *protect(tx: Transaction, identity: Identity, sealed: SealedKey | null): Step<void> {
    const { identity: kept } = yield* tx.meta('identity')
    if (kept === undefined || !equalBytes(this.open(kept).secretKey, identity.secretKey))
      throw new StoreError('closed', 'The key in this database has been replaced. Reload to use the new key.')
    tx.set({ identity: this.written(identity, sealed) })
  }
}
