/**
 * Names the file that holds a key's signing watermark. The name depends only on the network and the
 * agent, so every database that uses the key finds the same file.
 */
import { toHex } from '#core/encoding/bytes'
import { publicKeyOf } from '#core/crypto/ed25519'
import { decodeGenesis } from '#core/chain/genesis'
import { agentIdOf, networkIdOfBytes } from '#core/crypto/signing'
import { StoreError } from '../ports.ts'
import type { Identity } from '../ports.ts'

/**
 * How many hex digits of the network id the name includes. 64 bits are enough to distinguish the
 * networks in one browser or on one machine.
 */
const NETWORK_ID_DIGITS = 16

/** @throws StoreError 'damaged' if the stored genesis cannot be decoded */
export function watermarkFileName(genesis: Uint8Array, identity: Identity): string {
  const decoded = decodeGenesis(genesis)
  // The data of a newer room is sound, so leave it to the caller to ask for a newer version.
  if (!decoded.ok && decoded.code !== 'newer-rules')
    throw new StoreError('damaged', 'The stored genesis cannot be read. Erase this agent’s data and start again.')
  return `mark-${toHex(networkIdOfBytes(genesis)).slice(0, NETWORK_ID_DIGITS)}-${agentIdText(identity)}`
}

/** Returns how the names of all watermark files of a network begin. */
export const watermarkFilePrefix = (networkId: string): string => `mark-${networkId.slice(0, NETWORK_ID_DIGITS)}-`

export const agentIdText = (identity: Identity): string => toHex(agentIdOf(publicKeyOf(identity.secretKey)))
