import { expect, it } from 'vitest'
import { PostPayload } from '#core/channels/schema'
import { signTransaction } from '#core/crypto/signing'
import { toHex, utf8 } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { openProof } from '#core/proofs/verifyProof'
import { TX_POST } from '#core/transactions/dispatcher'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { lightNetwork, makeStateHeader } from '#core/light/stateHeader'
import { checkProof } from '#core/proofs/checkProofFile'
import { buildProofFile, type ProofFile } from '#core/proofs/proofFile'
import { prove, proveValue } from '#core/proofs/prove'
import type { Subject } from '#core/proofs/subject'
import { TransactionList, VOTE_FINALISE } from '#core/schema'
import { flipBits, withValueAt } from '#core/testing/alteredProof'
import { addBlock, certificateFor, compose, createNetwork, makeBlock } from '#core/testing/network'
import { proofStages } from './proofStages.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: null })
const network = createNetwork(4)
const { networkId, signers, tree } = network
const payload = encode(PostPayload, { channel: utf8('wall'), text: utf8('Hello') })
const transactions = [
  compose.transfer(networkId, signers[0]!, 0, signers[1]!.publicKey, 1n),
  signTransaction(networkId, { kind: TX_POST, sender: signers[1]!.publicKey, nonce: 0, fee: 0n, payload }, signers[1]!)
]
const first = addBlock(tree, makeBlock(network, tree.final, { transactions }))
tree.stateOf(first)
const second = addBlock(tree, makeBlock(network, first))
tree.stateOf(second)

/** Proves `subject` at block #2, which three of the four validators have signed. */
function proofOf(subject: Subject) {
  const certificate = certificateFor(network, signers.slice(1), second, VOTE_FINALISE)
  const header = makeStateHeader(second.header, second.state!, certificate)
  const proof = prove(networkId, header, second.state!, subject, () => ({ header: first.header, transactions }))
  if (!proof.ok) throw new Error(proof.code)
  return proof.value
}
const fileOf = (subject: Subject): ProofFile => buildProofFile(network.genesis, null, [], proofOf(subject))
const stagesOf = (file: ProofFile) => proofStages(checkProof(file, verifier))

it('needs no Merkle proof of a value to show that the newest block is final', () => {
  const report = checkProof(fileOf({ kind: 'head' }), verifier)
  expect(proofStages(report).map(({ kind }) => kind)).toEqual(['header', 'votes', 'validators', 'trust'])
})

it('describes each stage of a transaction’s proof with the numbers in the file', () => {
  const file = fileOf({ kind: 'transaction', block: first.hashBytes, index: 0 })
  expect(Object.fromEntries(stagesOf(file).map(({ kind, text }) => [kind, text]))).toEqual({
    sender: expect.stringContaining('signed this transaction'),
    transaction: expect.stringMatching(`with ${file.block!.claim.siblings.length} other hashes .* in block #1`),
    state: expect.stringContaining(`that block’s hash with ${file.claim!.siblings.length} other hashes`),
    header: `The header of block #2 hashes to ${file.chain[0]!.hash.slice(0, 8)}…, the block’s ID.`,
    votes: expect.stringMatching(/^3 validators .*weight 3 of 4, 3 needed/),
    validators: expect.stringContaining('lists exactly these validators'),
    trust: expect.stringContaining(file.network.slice(0, 8))
  })
})

it('replaces the claim of the stage that an altered byte breaks with the reason', () => {
  const file = fileOf({ kind: 'agent', key: signers[1]!.publicKey })
  for (const [pointer, hex, kind, reason] of [
    ['/claim/siblings/0', file.claim!.siblings[0]!, 'state', /^Step 3 fails: the hash of the pair/],
    ['/chain/0/certificate/0/signature', file.chain[0]!.certificate[0]!.signature, 'votes', /signature is not valid/]
  ] as const) {
    const failed = stagesOf(withValueAt(file, pointer, flipBits(hex, 0, 1))).filter(({ ok }) => !ok)
    expect(failed).toEqual([{ kind, ok: false, text: expect.stringMatching(reason) }])
  }
})

const MESSAGE = { kind: 'transaction', block: 1, index: 1 } as const

it('reports who posted a message', () => {
  const report = checkProof(fileOf(MESSAGE), verifier)
  const sender = toHex(signers[1]!.publicKey)
  expect(report).toMatchObject({ ok: true, height: 2, proved: { message: { sender, text: 'Hello' } } })
  expect(checkProof(fileOf({ ...MESSAGE, index: 0 }), verifier).proved).not.toHaveProperty('message')
})

it('does not accept a transaction at another height or position than the requested one', () => {
  const open = (subject: Subject) => openProof(lightNetwork(network.genesis), subject, proofOf(MESSAGE))
  expect(open(MESSAGE)).toMatchObject({ ok: true })
  expect(open({ ...MESSAGE, block: 2 })).toMatchObject({ code: 'other-subject' })
  expect(open({ ...MESSAGE, index: 0 })).toMatchObject({ code: 'other-subject' })
})

it('does not accept a payload in the place of a transaction', () => {
  const part = proveValue(TransactionList, TransactionList.toViewDU(transactions).node, [1, 'payload'])
  if (!part.ok) throw new Error(part.code)
  const proof = { ...proofOf(MESSAGE), block: [{ header: first.header, claim: part.value }] }
  const { steps } = checkProof(buildProofFile(network.genesis, null, [], proof), verifier)
  expect(steps.filter(({ ok }) => !ok)).toMatchObject([
    { section: 'sender', code: 'unreadable' },
    { section: 'block', code: 'bad-path' }
  ])
})
