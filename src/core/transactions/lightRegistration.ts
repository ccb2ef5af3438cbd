/**
 * A light node's registration, which carries a mark (lightMark.ts). From rules version 8, that makes
 * its sender a non-voter. Under earlier rules every registration makes a future validator, so a light
 * node also signs a leave with the next nonce, and the mark says that one follows. Proposers include
 * the two together or not at all. That is a policy; block validity does not depend on it.
 */
import type { Signer } from '../crypto/ed25519.ts'
import { signTransaction } from '../crypto/signing.ts'
import { decode, encode } from '../encoding/codec.ts'
import { RegisterPayload } from '../schema.ts'
import type { Transaction } from '../schema.ts'
import { PERSONALITY_CUSTOM } from '../opinions/personalities.ts'
import { TX_LEAVE, TX_REGISTER } from './dispatcher.ts'
import { hasLightMark, LIGHT_TRAITS_HASH } from './lightMark.ts'

export function isLightRegistration({ kind, payload }: Transaction): boolean {
  const decoded = kind === TX_REGISTER ? decode(RegisterPayload, payload) : null
  return decoded?.ok === true && hasLightMark(decoded.value)
}

/** Whether this is a leave that is valid directly after its sender's registration, in any state. */
export function isImmediateLeave({ kind, nonce, fee, payload }: Transaction): boolean {
  return kind === TX_LEAVE && nonce === 1 && fee === 0n && payload.length === 0
}

/** Signs a light node's registration and its leave. The same key and name give the same two. */
export function signLightRegistration(
  networkId: Uint8Array,
  name: Uint8Array,
  signer: Signer
): [registration: Transaction, leave: Transaction] {
  return [signMarkedRegistration(networkId, name, signer), sign(networkId, signer, TX_LEAVE, 1, new Uint8Array(0))]
}

/** Signs a light node's registration, which from rules version 8 needs no leave. */
export function signMarkedRegistration(networkId: Uint8Array, name: Uint8Array, signer: Signer): Transaction {
  const payload = encode(RegisterPayload, { name, personality: PERSONALITY_CUSTOM, traitsHash: LIGHT_TRAITS_HASH })
  return sign(networkId, signer, TX_REGISTER, 0, payload)
}

function sign(networkId: Uint8Array, signer: Signer, kind: number, nonce: number, payload: Uint8Array): Transaction {
  return signTransaction(networkId, { kind, sender: signer.publicKey, nonce, fee: 0n, payload }, signer)
}
