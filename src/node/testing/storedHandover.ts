/** Recreates the handover that release 0.10.0 signed, for tests of the stored rooms that have one. */
import type { Signer } from '#core/crypto/ed25519'
import { signTransaction } from '#core/crypto/signing'
import { encode } from '#core/encoding/codec'
import { fromHex, toHex } from '#core/encoding/bytes'
import { CheckpointPayload } from '#core/schema'
import type { Transaction } from '#core/schema'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import type { Input, Verified } from '../base/messages.ts'
import type { NodeCore } from '../full/nodeCore.ts'

/** Returns a checkpoint on the anchor's final block that names every validator but the anchor. */
function signHandover({ networkId, rounds, tree }: NodeCore, anchor: Signer): Transaction {
  const { height, hashBytes: hash, state } = tree.final
  const validators = [...rounds.setAt(height + 1)!.weights]
    .filter(([key]) => key !== toHex(anchor.publicKey))
    .map(([key, weight]) => ({ publicKey: fromHex(key)!, weight }))
  const payload = encode(CheckpointPayload, { height, hash, validators })
  const { nonce } = state!.agent(anchor.publicKey)!
  return signTransaction(networkId, { kind: TX_CHECKPOINT, sender: anchor.publicKey, nonce, fee: 0n, payload }, anchor)
}

/** Returns the gossip that hands a room over. Give it to every node between two rounds. */
export function handoverGossip(core: NodeCore, anchor: Signer): Extract<Input, { type: 'gossip' }> {
  const message = { kind: 'transaction', value: signHandover(core, anchor) } as const
  return { type: 'gossip', from: '0', message: message as Verified<typeof message> }
}
