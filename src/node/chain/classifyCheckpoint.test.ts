import { describe, expect, it } from 'vitest'
import type { BlockEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import { signTransaction } from '#core/crypto/signing'
import { CheckpointPayload } from '#core/schema'
import type { Transaction } from '#core/schema'
import { addBlock, createNetwork, makeBlock, signerAt } from '#core/testing/network'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import type { CheckpointState } from './checkpointState.ts'
import { classifyCheckpoint } from './classifyCheckpoint.ts'

const AUTHORITY = signerAt(9)

// Blocks 1 and 2 are final. `rival` lost to block 2, and `next` extends block 2.
const network = createNetwork(4, { authority: AUTHORITY.publicKey })
const { genesis, tree } = network
const first = addBlock(tree, makeBlock(network, tree.final))
tree.stateOf(first)
const final = addBlock(tree, makeBlock(network, first))
const rival = addBlock(tree, makeBlock(network, first, { rank: 1 }))
for (const entry of [final, rival]) tree.stateOf(entry)
tree.finalise(final)
const next = addBlock(tree, makeBlock(network, final))
const rivalChild = addBlock(tree, makeBlock(network, rival))
const unknown = makeBlock(network, final, { rank: 1 })
const bodiless = makeBlock(network, final, { rank: 2 })
tree.add(bodiless.hashBytes, bodiless.header, bodiless.signature, null, bodiless.seenAt)

function checkpointOn(
  { height, hashBytes }: BlockEntry,
  { nonce = 1, weight = 1, signer = AUTHORITY } = {}
): Transaction {
  const validators = [{ publicKey: signerAt(0).publicKey, weight }]
  const payload = encode(CheckpointPayload, { height, hash: hashBytes, validators })
  return signTransaction(
    network.networkId,
    { kind: TX_CHECKPOINT, sender: signer.publicKey, nonce, fee: 0n, payload },
    signer
  )
}

function classify(transaction: Transaction, state: Partial<CheckpointState> = {}) {
  const finalAt = (height: number) => [first, final].find(entry => entry.height === height)?.hash ?? null
  return classifyCheckpoint(
    transaction,
    { applied: null, own: null, newestHeight: final.height, ...state },
    { genesis, tree, finalAt }
  )
}

const refusal = (code: string) => ({ kind: 'refused', failure: { code } })

describe('classifying a recovery checkpoint (R15)', () => {
  it('finds it applicable on the final block and on a descendant', () => {
    for (const entry of [final, next]) {
      const transaction = checkpointOn(entry)
      expect(classify(transaction)).toMatchObject({
        kind: 'applicable',
        checkpoint: { transaction, payload: { height: entry.height }, entry: { hash: entry.hash } }
      })
    }
  })

  it('refuses a malformed payload, another signer and an older final block', () => {
    expect(classify({ ...checkpointOn(next), payload: new Uint8Array(3) }).kind).toBe('refused')
    expect(classify(checkpointOn(next, { signer: signerAt(0) }))).toMatchObject(refusal('not-authority'))
    expect(classify(checkpointOn(first))).toMatchObject(refusal('below-final'))
  })

  it('finds a conflict if the block is on a branch that lost, whatever its height', () => {
    for (const entry of [{ ...unknown, height: first.height }, rival, rivalChild])
      expect(classify(checkpointOn(entry))).toEqual({ kind: 'conflicting', height: entry.height, hash: entry.hash })
  })

  it('finds it early if the block or its body is missing', () => {
    for (const entry of [unknown, bodiless])
      expect(classify(checkpointOn(entry))).toMatchObject({ kind: 'early', height: entry.height, hash: entry.hash })
  })

  describe('after a checkpoint on the same block', () => {
    const active = checkpointOn(final)
    const applied = { hash: final.hash, summary: { height: final.height, validatorCount: 1 }, active }
    const renewed = checkpointOn(final, { nonce: 2 })

    it('finds a renewal if only the nonce is higher', () => {
      expect(classify(renewed, { applied })).toEqual({ kind: 'renewal', transaction: renewed })
    })

    it('refuses the same nonce, a lower nonce and other validators', () => {
      for (const options of [{ nonce: 1 }, { nonce: 0 }, { nonce: 2, weight: 2 }])
        expect(classify(checkpointOn(final, options), { applied })).toMatchObject(refusal('duplicate'))
    })

    it('refuses a renewal once a final block includes the checkpoint', () => {
      expect(classify(renewed, { applied: { ...applied, active: null } })).toMatchObject(refusal('duplicate'))
    })

    it('lets only a renewal through while the authority stores its own checkpoint (R14)', () => {
      const transaction = checkpointOn(next)
      const verdict = classify(transaction, { applied })
      if (verdict.kind !== 'applicable') throw new Error(verdict.kind)
      const own = { stage: 'signed', checkpoint: verdict.checkpoint, requestId: null } as const
      expect(classify(transaction, { applied, own }).kind).toBe('early')
      expect(classify(renewed, { applied, own }).kind).toBe('renewal')
      expect(classify(transaction, { applied, own: { stage: 'applied', transaction: active } }).kind).toBe('applicable')
    })
  })
})
