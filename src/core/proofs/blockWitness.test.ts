import { beforeAll, describe, expect, it } from 'vitest'
import { toHex } from '../encoding/bytes.ts'
import { verifyZip215 } from '../crypto/ed25519.ts'
import { isLastOfEpoch } from '../consensus/validatorSet.ts'
import { makeCertificate } from '../consensus/certificates.ts'
import { makeStateHeader } from '../light/stateHeader.ts'
import { VOTE_FINALISE } from '../schema.ts'
import type { Block } from '../schema.ts'
import { blockHash, signVote, transactionRoot } from '../crypto/signing.ts'
import { makeWitness, WITNESS_ERRORS } from '../state/witness.ts'
import type { Room } from '../testing/room.ts'
import { socialHistory } from '../testing/socialHistory.ts'
import type { Step } from '../testing/socialHistory.ts'
import { reexecuteBlock, openBlockWitness, blockHashSubject } from './blockWitness.ts'
import { prove } from './prove.ts'
import type { BlockWitness } from './blockWitnessSchema.ts'

const flipBit = (bytes: Uint8Array, at = 3): Uint8Array => bytes.map((byte, i) => (i === at ? byte ^ 1 : byte))

describe('block witnesses', () => {
  let room: Room
  let steps: Step[]
  beforeAll(() => {
    ;({ room, steps } = socialHistory())
    // Do not stop on the last block of an epoch. Its state no longer lists the validators that
    // signed it, so it cannot be proved alone.
    do {
      const parent = room.tip
      room.mine()
      steps.push({ parent, block: room.tip })
    } while (isLastOfEpoch(room.tip.height, room.network.genesis.epochLength))
  })

  /** Builds the witness that a full node would send, proved against the newest block. */
  function witnessOf({ parent, block }: Step): BlockWitness {
    const { networkId, rules } = room.network
    const { tip } = room
    const vote = (signer: Room['signers'][number]) =>
      signVote(networkId, { kind: VOTE_FINALISE, height: tip.height, hash: tip.hashBytes }, signer)
    const votes = new Map(room.signers.slice(0, 6).map(signer => [toHex(signer.publicKey), vote(signer)] as const))
    const stateHeader = makeStateHeader(
      tip.header,
      tip.state!,
      makeCertificate(VOTE_FINALISE, tip.height, tip.hashBytes, votes)
    )
    const proof = prove(networkId, stateHeader, tip.state!, blockHashSubject(block.height, block === tip), () => null)
    const body: Block = { header: block.header, signature: block.signature, transactions: block.transactions! }
    const witness = makeWitness(rules, parent.state!, body)
    if (!proof.ok || !witness.ok) throw new Error(proof.ok ? 'could not build the witness' : proof.code)
    return {
      proof: proof.value,
      parent: parent.height === 0 ? [] : [parent.header],
      block: body,
      witness: witness.value
    }
  }
  const byHash = ({ block }: BlockWitness) => ({ hash: [blockHash(room.network.networkId, block.header)], height: 0 })
  const open = (witness: BlockWitness, request = byHash(witness)) =>
    openBlockWitness(room.network.rules, request, witness)
  const reexecute = (witness: BlockWitness) => reexecuteBlock(room.network.rules, witness, check => verifyZip215(check))

  it("re-executes blocks of every kind from their witnesses and computes the state root stated in each block's header", () => {
    for (const step of steps) {
      const witness = witnessOf(step)
      expect(open(witness).ok, `height ${step.block.height}`).toBe(true)
      const result = reexecute(witness)
      if (!result.ok) throw new Error(result.code)
      expect(result.value.finding).toBeNull()
      expect(toHex(result.value.oldRoot)).toBe(toHex(step.parent.state!.root))
      expect(toHex(result.value.newRoot)).toBe(toHex(step.block.state!.root))
      expect(result.value.signatures).toBeGreaterThan(step.block.transactions!.length)
    }
  })

  it('blames the sending peer with a specific error code if the block is not the requested one or its witness is corrupt', () => {
    const witness = witnessOf(steps[0]!)
    const { block } = witness
    // The witness is for another block, or for one that is not on the final chain.
    expect(open(witness, { hash: [new Uint8Array(32)], height: 0 })).toMatchObject({ code: 'other-subject' })
    expect(open(witness, { hash: [], height: block.header.height + 1 })).toMatchObject({ code: 'other-subject' })
    const invented = { ...block, header: { ...block.header, stateRoot: flipBit(block.header.stateRoot) } }
    expect(open({ ...witness, block: invented })).toMatchObject({ code: 'other-block' })
    expect(open({ ...witness, block: { ...block, transactions: block.transactions.slice(1) } })).toMatchObject({
      code: 'other-body'
    })
    const [parent] = witness.parent
    if (parent !== undefined)
      expect(open({ ...witness, parent: [{ ...parent, stateRoot: flipBit(parent.stateRoot) }] })).toMatchObject({
        code: 'other-parent'
      })
    // An invalid witness implies nothing about the block.
    const leaves = witness.witness.leaves.with(0, flipBit(witness.witness.leaves[0]!))
    expect(reexecute({ ...witness, witness: { ...witness.witness, leaves } })).toMatchObject({
      ok: false,
      code: 'wrong-old-root'
    })
    expect(reexecute({ ...witness, witness: { ...witness.witness, descriptor: Uint8Array.of(1) } })).toMatchObject({
      ok: false,
      code: 'malformed-witness'
    })
    expect(reexecute({ ...witness, block: { ...block, signature: flipBit(block.signature) } })).toMatchObject({
      ok: false,
      code: 'bad-signature'
    })
  })

  it('blames the block rather than its witness when a finalised block is invalid', () => {
    const witness = witnessOf(steps[0]!)
    const { block } = witness
    const finding = (changed: Block) => {
      const result = reexecute({ ...witness, block: changed })
      return result.ok ? result.value.finding : result
    }
    const madeUp = finding({ ...block, header: { ...block.header, stateRoot: flipBit(block.header.stateRoot) } })
    expect(madeUp).toMatchObject({ code: 'wrong-new-root' })
    expect(finding({ ...block, header: { ...block.header, seed: flipBit(block.header.seed) } })).toMatchObject({
      code: 'rule-broken',
      detail: 'bad-seed'
    })
    const [first, ...others] = block.transactions
    const forged = [{ ...first!, signature: flipBit(first!.signature) }, ...others]
    const signed = finding({
      ...block,
      transactions: forged,
      header: { ...block.header, txRoot: transactionRoot(forged) }
    })
    expect(signed).toMatchObject({ code: 'bad-signature', detail: 'a transaction has an invalid signature' })
    for (const found of [madeUp, signed]) expect(WITNESS_ERRORS).toContain(found!.code)
  })
})
