/** Constant-time multiplication on Ed25519 by libsodium's WebAssembly, which is too large for the page. */
import type { Multiply } from '#core/crypto/secretKey'

/** Rejects if the library cannot be loaded. */
export async function loadSodiumMultiply(): Promise<Multiply> {
  const { default: sodium } = await import('libsodium-wrappers-sumo')
  await sodium.ready
  return (scalar, point) =>
    point === undefined
      ? sodium.crypto_scalarmult_ed25519_base_noclamp(scalar)
      : sodium.crypto_scalarmult_ed25519_noclamp(scalar, point)
}
