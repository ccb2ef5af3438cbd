/** Protects a tab's key with a passphrase, using the browser's random number generator. */
import type { KeyProtection } from '#shared/api'
import type { ApiResult } from '#shared/apiResult'
import { SEAL_RANDOM_BYTES } from '#core/crypto/seal'
import { changePassphrase, sealKey } from '#node/storage/keyLock'
import type { Identity, NodeStore, SealedKey } from '#node/ports'

export const sealRandomness = (): Uint8Array => crypto.getRandomValues(new Uint8Array(SEAL_RANDOM_BYTES))

export const sealIdentity = (identity: Identity, passphrase: string): SealedKey =>
  sealKey(identity, passphrase, sealRandomness())

export async function changeKeyProtection(
  store: NodeStore,
  current: string | null,
  next: string | null
): Promise<ApiResult<KeyProtection>> {
  const result = await changePassphrase(store, current, next, sealRandomness())
  if (!result.ok) return { ok: false, code: result.code, message: result.detail }
  return { ok: true, value: result.value === null ? 'open' : 'passphrase' }
}
