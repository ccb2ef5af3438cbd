/** Builds proof files for a block that its signers have made up. */
import type { Signer } from '../crypto/ed25519.ts'
import { blockHash, transactionRoot } from '../crypto/signing.ts'
import { epochOf } from '../consensus/validatorSet.ts'
import { toHex } from '../encoding/bytes.ts'
import { makeStateHeader } from '../light/stateHeader.ts'
import type { StateHeader } from '../light/schema.ts'
import { buildProofFile } from '../proofs/proofFile.ts'
import type { ProofFile } from '../proofs/proofFile.ts'
import { prove } from '../proofs/prove.ts'
import { assert } from '../result.ts'
import type { Transaction } from '../schema.ts'
import { finalisedBy, headerOver, withSets } from './lightChain.ts'
import type { TestNetwork } from './network.ts'

export interface Forgery {
  /** The forgers, who name themselves as the only validators of their block. */
  signers: readonly Signer[]
  /** The first height of an epoch. */
  height: number
  transaction: Transaction
  /** Genuine headers that lead from the genesis to a set of the forgers. */
  steps?: readonly StateHeader[]
  /** A recovery checkpoint that appoints the forgers. */
  checkpoint?: Transaction
}

export function forgeProof(network: TestNetwork, forgery: Forgery): ProofFile {
  const { genesis, networkId, tree } = network
  const { signers, height, transaction, steps = [], checkpoint = null } = forgery
  const members = signers.map(({ publicKey }) => ({ publicKey, weight: 1 }))
  const state = withSets(tree.final.state!, { epoch: epochOf(height, genesis.epochLength), sets: [members] }, height)
  const header = { ...headerOver(state, height), txRoot: transactionRoot([transaction]) }
  const signersByKey = new Map(signers.map(signer => [toHex(signer.publicKey), signer]))
  const certificate = finalisedBy(networkId, header, members, signersByKey)
  const subject = { kind: 'transaction', block: blockHash(networkId, header), index: 0 } as const
  const stateHeader = makeStateHeader(header, state, certificate, [], checkpoint)
  const proof = prove(networkId, stateHeader, state, subject, () => ({ header, transactions: [transaction] }))
  assert(proof.ok, 'a block proves its own transaction')
  return buildProofFile(genesis, null, steps, proof.value)
}
