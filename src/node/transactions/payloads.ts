/**
 * The kind and payload of a transaction. The node adds the nonce and signature (see
 * pendingTransactions.ts).
 */
import { compareBytes } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import type { Schema } from '#core/encoding/codec'
import { checkName, nameToBytes } from '#core/names'
import { ok } from '#core/result'
import type { Result } from '#core/result'
import {
  ConfigurePayload,
  EvidencePayload,
  HeartbeatPayload,
  PlotPayload,
  ProducerPayload,
  RegisterPayload,
  SharesPayload,
  TransferPayload
} from '#core/schema'
import {
  TX_CONFIGURE,
  TX_HEARTBEAT,
  TX_LEAVE,
  TX_PLOT,
  TX_PRODUCER,
  TX_REGISTER,
  TX_SHARES,
  TX_TRANSFER
} from '#core/transactions/dispatcher'
import type { AgentRecord } from '#core/schema'
import type { Intent } from '../base/messages.ts'

export type ComposedIntent = Extract<Intent, { kind: 'compose' }>

/** Encodes a payload that does not depend on the node's state. */
export function composeIntent<P>(transaction: number, schema: Schema<P>, payload: P): ComposedIntent {
  return { kind: 'compose', transaction, payload: encode(schema, payload) }
}

export function transferOf(to: Uint8Array, amount: bigint, fee = 0n): ComposedIntent {
  return { ...composeIntent(TX_TRANSFER, TransferPayload, { to, amount }), fee }
}

/**
 * Returns a transaction that uses up a nonce of an agent that is not a member, and leaves it outside.
 * It flips the wish to propose, which counts only for members and is valid for any agent.
 */
export const fillerFor = ({ producer }: Pick<AgentRecord, 'producer'>): ComposedIntent =>
  composeIntent(TX_PRODUCER, ProducerPayload, { on: 1 - producer })

/**
 * Encodes the payload of a requested transaction (intent).
 * @param final the block that a heartbeat names
 * @param changeEpoch the epoch in which a configuration change takes effect
 */
export function payloadOf(
  intent: Exclude<Intent, { kind: 'reanchor' }>,
  final: BlockEntry,
  changeEpoch: number
): Result<ComposedIntent> {
  switch (intent.kind) {
    case 'compose':
      return ok(intent)
    case 'register': {
      const name = checkName(intent.name)
      if (!name.ok) return name
      return ok(
        composeIntent(TX_REGISTER, RegisterPayload, {
          name: nameToBytes(name.value),
          personality: intent.personality ?? 0,
          traitsHash: new Uint8Array(32)
        })
      )
    }
    case 'heartbeat':
      return ok(composeIntent(TX_HEARTBEAT, HeartbeatPayload, { height: final.height, hash: final.hashBytes }))
    case 'leave':
      return ok({ kind: 'compose', transaction: TX_LEAVE, payload: new Uint8Array(0) })
    case 'produce':
      return ok(composeIntent(TX_PRODUCER, ProducerPayload, { on: intent.on ? 1 : 0 }))
    case 'plot': {
      const { seed, leaves, leafFunction, root } = intent
      return ok(composeIntent(TX_PLOT, PlotPayload, { seed, leaves, leafFunction, root }))
    }
    case 'shares':
      return ok(composeIntent(TX_SHARES, SharesPayload, intent.payload))
    case 'configure':
      return ok(
        composeIntent(TX_CONFIGURE, ConfigurePayload, { epoch: changeEpoch, config: intent.config, approvals: [] })
      )
  }
}

/** Encodes equivocation evidence, with the two blocks sorted by hash as the chain requires. */
export function evidencePayload(one: BlockEntry, other: BlockEntry): Uint8Array {
  const [first, second] = compareBytes(one.hashBytes, other.hashBytes) < 0 ? [one, other] : [other, one]
  return encode(EvidencePayload, {
    first: { header: first.header, signature: first.signature },
    second: { header: second.header, signature: second.signature }
  })
}
