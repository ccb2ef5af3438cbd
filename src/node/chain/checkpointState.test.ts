import { describe, expect, it } from 'vitest'
import type { BlockEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import { signTransaction } from '#core/crypto/signing'
import { CheckpointPayload } from '#core/schema'
import { createNetwork, makeBlock, signerAt } from '#core/testing/network'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { assertInvariants } from './checkpointState.ts'
import type { CheckpointState } from './checkpointState.ts'

const network = createNetwork(4)

/** Returns a checkpoint on the block in each form that the state can hold. */
function checkpointOn(entry: BlockEntry, nonce = 0) {
  const { publicKey } = signerAt(0)
  const { height, hash } = entry
  const payload = { height, hash: entry.hashBytes, validators: [{ publicKey, weight: 1 }] }
  const unsigned = {
    kind: TX_CHECKPOINT,
    sender: publicKey,
    nonce,
    fee: 0n,
    payload: encode(CheckpointPayload, payload)
  }
  const transaction = signTransaction(network.networkId, unsigned, signerAt(0))
  return {
    signed: { stage: 'signed', checkpoint: { transaction, payload, entry }, requestId: null },
    unpublished: { stage: 'applied', transaction },
    applied: { hash, summary: { height, validatorCount: 1 }, active: transaction }
  } as const
}

const block1 = makeBlock(network, network.tree.final)
const block2 = makeBlock(network, block1)
const older = checkpointOn(block1)
const own = checkpointOn(block2)
const other = checkpointOn(makeBlock(network, block1, { rank: 1 }))

const started: CheckpointState = { applied: null, own: null, newestHeight: 0 }
const idle: CheckpointState = { applied: older.applied, own: null, newestHeight: 1 }
const storing: CheckpointState = { ...idle, own: own.signed }
const unpublished: CheckpointState = { applied: own.applied, own: own.unpublished, newestHeight: 2 }

describe('the invariants of recovery checkpoints (R14, R15)', () => {
  it.each<[string, CheckpointState, Partial<CheckpointState>]>([
    ['taking a checkpoint', started, idle],
    ['signing', idle, storing],
    ['applying the signed checkpoint', storing, unpublished],
    ['publishing', unpublished, { own: null }],
    ['restoring the authority’s checkpoint', started, unpublished],
    ['a renewal during the write', storing, { applied: checkpointOn(block1, 1).applied }],
    ['state sync during the write', storing, { applied: { ...older.applied, active: null }, newestHeight: 9 }],
    ['state sync before publication', unpublished, { applied: { ...own.applied, active: null }, newestHeight: 9 }],
    ['another checkpoint before publication', unpublished, { applied: other.applied }],
    ['a checkpoint that names a lower height', { ...unpublished, own: null }, { applied: older.applied }]
  ])('allow %s', (_, before, changes) => {
    expect(() => assertInvariants(before, { ...before, ...changes }, true)).not.toThrow()
  })

  it.each<[string, CheckpointState, Partial<CheckpointState>]>([
    ['the newest checkpoint height never falls', { ...idle, newestHeight: 5 }, { newestHeight: 4 }],
    ['the newest checkpoint height covers the applied checkpoint', idle, { applied: own.applied }],
    ['a node remembers its last checkpoint', idle, { applied: null }],
    ['an own checkpoint that is applied has taken effect', started, { own: own.unpublished }],
    ['the authority signs one checkpoint at a time', storing, { own: other.signed }],
    ['the authority signs one checkpoint at a time', unpublished, { own: other.signed }],
    [
      'no checkpoint takes effect while a signed one is being stored',
      storing,
      { applied: other.applied, newestHeight: 2 }
    ],
    ['a signed checkpoint has no effect until it is stored', idle, { own: older.signed }],
    ['a signed checkpoint takes effect before it is published', storing, { own: own.unpublished }],
    ['a signed checkpoint takes effect before it is published', storing, { ...unpublished, own: null }]
  ])('require that %s (%#)', (message, before, changes) => {
    expect(() => assertInvariants(before, { ...before, ...changes }, true)).toThrow(message)
  })

  it('let any node take a checkpoint, but only the authority sign one', () => {
    expect(() => assertInvariants(started, idle, false)).not.toThrow()
    expect(() => assertInvariants(idle, storing, false)).toThrow('only the authority')
  })
})
