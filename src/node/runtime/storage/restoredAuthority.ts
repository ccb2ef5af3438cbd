/** Tells whether an import could make a room's authority finalise a second block at some height. */
import { decodeGenesis } from '#core/chain/genesis'
import { publicKeyOf } from '#core/crypto/ed25519'
import { equalBytes } from '#core/encoding/bytes'
import { isAuthority } from '#core/transactions/rule'
import type { NodeStore } from '../../ports.ts'
import type { NodeContents } from './nodeFile.ts'

/** Whether the file has the authority's key, unless the store already has that key and the file's blocks. */
export async function restoresAuthority(store: NodeStore, { genesis, key, final }: NodeContents): Promise<boolean> {
  const decoded = decodeGenesis(genesis)
  if (key === null || !decoded.ok || !isAuthority(decoded.value, publicKeyOf(key.identity.secretKey))) return false
  const stored = await store.load()
  if (stored === null || stored.final.height < final.height) return true
  return !equalBytes((await store.identity(() => key.identity)).secretKey, key.identity.secretKey)
}
