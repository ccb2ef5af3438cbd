/** Protects a tab's key with a passphrase, using the browser's random number generator. */
import type { KeyProtection, Result } from '../bridge/api'
import { SEAL_RANDOM_BYTES } from '../core/crypto/seal'
import { changePassphrase, sealKey } from '../node/disk/keyLock'
import type { Identity, NodeStore, SealedKey } from '../node/ports'

const random = (): Uint8Array => crypto.getRandomValues(new Uint8Array(SEAL_RANDOM_BYTES))

export const sealed = (identity: Identity, passphrase: string): SealedKey => sealKey(identity, passphrase, random())

export async function changed(store: NodeStore, current: string | null, next: string | null): Promise<Result<KeyProtection>> {
  const result = await changePassphrase(store, current, next, random())
  if (!result.ok) return { ok: false, code: result.code, message: result.detail }
  return { ok: true, value: result.value === null ? 'open' : 'passphrase' }
}
