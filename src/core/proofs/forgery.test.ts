/** What validators can and cannot forge in a proof file, and what the verdict says about them. */
import { describe, expect, it } from 'vitest'
import { PostPayload } from '../channels/schema.ts'
import type { Signer } from '../crypto/ed25519.ts'
import { blockHash, signTransaction } from '../crypto/signing.ts'
import { VerificationCache } from '../crypto/verificationCache.ts'
import { createSyncVerifier } from '../crypto/verifier.ts'
import { toHex, utf8 } from '../encoding/bytes.ts'
import { encode } from '../encoding/codec.ts'
import { makeStateHeader } from '../light/stateHeader.ts'
import type { StateHeader } from '../light/schema.ts'
import { CheckpointPayload, VOTE_FINALISE } from '../schema.ts'
import type { Header, Transaction } from '../schema.ts'
import { forgeProof } from '../testing/forgedProof.ts'
import { Hall } from '../testing/hall.ts'
import { finalisedBy, headerOver, withSets } from '../testing/lightChain.ts'
import { certificateFor, compose, createNetwork, signerAt } from '../testing/network.ts'
import { TX_CHECKPOINT, TX_POST } from '../transactions/dispatcher.ts'
import { checkProof, signatureChecks } from './checkProofFile.ts'
import { proofBacking } from './proofBacking.ts'
import { buildProofFile } from './proofFile.ts'
import type { ProofFile } from './proofFile.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: null })
const LATER = 101

function failures(file: ProofFile): (string | null)[] {
  return checkProof(file, verifier).steps.flatMap(({ ok, code }) => (ok ? [] : [code]))
}

function backingOf(file: ProofFile) {
  expect(failures(file)).toEqual([])
  return proofBacking(file)
}

function tipHeader({ tip, state, network }: Hall): StateHeader {
  return makeStateHeader(tip.header, state, certificateFor(network, network.signers, tip, VOTE_FINALISE))
}

function headProof({ network }: Pick<Hall, 'network'>, ...steps: StateHeader[]): ProofFile {
  return buildProofFile(network.genesis, null, steps, { header: steps.at(-1)!, claim: [], block: [] })
}

// The server founds a room, and five students become validators.
const room = new Hall().mine(1)
const byServerAlone = tipHeader(room)
const bySix = tipHeader(room.admit(5).mine(10))
const { network } = room
const { networkId } = network
const [server, ada, ben, cy] = network.signers as [Signer, Signer, Signer, Signer]
const payment = compose.transfer(networkId, server, 0, ada.publicKey, 5_000_000n)

const byTwoStudents = (transaction: Transaction): ProofFile =>
  forgeProof(network, { signers: [ada, ben], height: LATER, transaction, steps: [bySix] })
const byServer = (transaction: Transaction): ProofFile =>
  forgeProof(network, { signers: [server], height: LATER, transaction })

describe('the sender’s signature', () => {
  const payload = encode(PostPayload, { channel: utf8('auction'), text: utf8('{"price":1000000}') })
  const bid = signTransaction(networkId, { kind: TX_POST, sender: cy.publicKey, nonce: 1, fee: 0n, payload }, cy)

  it.each([
    ['a payment that two of six validators', payment, byTwoStudents],
    ['a message that the only validator', bid, byServer]
  ])('exposes %s made up', (_name, genuine, forge) => {
    expect(failures(forge(genuine))).toEqual([])
    const forgeries = [
      { ...genuine, signature: new Uint8Array(64) },
      { ...genuine, nonce: genuine.nonce + 1 },
      { ...genuine, sender: ben.publicKey },
      signTransaction(new Uint8Array(32), genuine, genuine === bid ? cy : server)
    ]
    for (const forged of forgeries) expect(failures(forge(forged))).toEqual(['bad-sender-signature'])
  })

  it('is among the checks that an asynchronous verifier prefetches', () => {
    expect(signatureChecks(byServer(bid)).map(({ signature }) => signature)).toContainEqual(bid.signature)
  })
})

describe('the backing of a proof', () => {
  const authority = toHex(server.publicKey)

  it('says that the server decided alone', () => {
    expect(backingOf(headProof(room, byServerAlone))).toEqual({
      height: 1,
      finalisedBy: { signers: 1, validators: 1, isAuthorityAlone: true },
      fewestKeys: 1,
      authority,
      weakestLink: null
    })
  })

  it('counts the founder’s one key, however many validators signed', () => {
    expect(backingOf(headProof(room, bySix))).toMatchObject({
      finalisedBy: { signers: 6, validators: 6, isAuthorityAlone: false },
      fewestKeys: 1,
      weakestLink: null
    })
  })

  it('finds the two keys of an old set that can fake the inclusion of a signed payment', () => {
    expect(backingOf(byTwoStudents(payment))).toMatchObject({
      fewestKeys: 1,
      weakestLink: { height: LATER, kind: 'third', keys: 2, validators: 6 }
    })
  })

  it('attributes validators that a recovery checkpoint appoints to the authority', () => {
    const signers = [signerAt(40), signerAt(41)]
    const validators = signers.map(({ publicKey }) => ({ publicKey, weight: 1 }))
    const payload = encode(CheckpointPayload, { height: LATER - 1, hash: new Uint8Array(32), validators })
    const unsigned = { kind: TX_CHECKPOINT, sender: server.publicKey, nonce: 0, fee: 0n, payload }
    const checkpoint = signTransaction(networkId, unsigned, server)
    const file = forgeProof(network, { signers, height: LATER, transaction: payment, steps: [bySix], checkpoint })
    expect(backingOf(file)).toMatchObject({ fewestKeys: 1, weakestLink: null })
  })

  it('has no link to forge if it ends at its trusted checkpoint', () => {
    const file = headProof(room, bySix)
    const checkpoint = { height: bySix.header.height, hash: file.chain[0]!.hash }
    expect(backingOf({ ...file, checkpoint })).toMatchObject({ fewestKeys: null, weakestLink: null })
  })

  describe('without an authority', () => {
    const network = createNetwork(7, { authority: new Uint8Array(32), epochLength: 2 })
    const signers = new Map(network.signers.map(signer => [toHex(signer.publicKey), signer]))

    /** A header whose state names the first founders, with these weights, for its own and the next epoch. */
    function headerAt(height: number, weights: number[], parts: { signed?: number } = {}): StateHeader {
      const members = weights.map((weight, i) => ({ publicKey: network.signers[i]!.publicKey, weight }))
      const epoch = Math.floor((height - 1) / 2)
      const state = withSets(network.tree.final.state!, { epoch, sets: [members, members] }, height)
      const header = headerOver(state, height)
      const descendants = parts.signed === undefined ? [] : [childOf(header, parts.signed)]
      const certificate = finalisedBy(network.networkId, descendants[0] ?? header, members, signers)
      return makeStateHeader(header, state, certificate, descendants)
    }
    const childOf = (parent: Header, height: number): Header => ({
      ...parent,
      height,
      parent: blockHash(network.networkId, parent)
    })
    const equal = [1, 1, 1, 1, 1, 1, 1]

    it('takes a quorum of a known set, but only a third of an earlier one', () => {
      expect(backingOf(headProof({ network }, headerAt(1, equal)))).toMatchObject({
        finalisedBy: { signers: 5, validators: 7, isAuthorityAlone: false },
        authority: null,
        fewestKeys: 5
      })
      expect(backingOf(headProof({ network }, headerAt(LATER, equal))).fewestKeys).toBe(3)
    })

    it('counts the heaviest keys of the weakest link, wherever it is in the chain', () => {
      const steps = [headerAt(101, [1, 1, 1, 1, 1, 1, 4]), headerAt(201, equal), headerAt(203, equal)]
      expect(backingOf(headProof({ network }, ...steps))).toMatchObject({
        fewestKeys: 1,
        weakestLink: { height: 201, kind: 'third', keys: 1, validators: 7 }
      })
    })

    it('is not asked of a checkpoint whose descendant skips a height, because that proof is invalid', () => {
      const file = headProof({ network }, headerAt(101, equal, { signed: 103 }))
      const checkpoint = { height: 101, hash: file.chain[0]!.hash }
      expect(failures({ ...file, checkpoint })).toEqual(['bad-descendants'])
    })
  })
})
