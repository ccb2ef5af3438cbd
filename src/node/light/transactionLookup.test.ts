/** @module-tag slow */
import { expect, it } from 'vitest'
import { transactionRoot } from '#core/crypto/signing'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { toHex } from '#core/encoding/bytes'
import { encodeMessage } from '#core/encoding/wire'
import { makeStateHeader } from '#core/light/stateHeader'
import { prove } from '#core/proofs/prove'
import { finalisedBy } from '#core/testing/lightChain'
import { compose, signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { TX_TRANSFER } from '#core/transactions/dispatcher'
import { TestCluster } from '../testing/testCluster.ts'
import { TestLightNode } from '../testing/testLightNode.ts'
import { transferOf } from '../transactions/payloads.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const server = signerAt(0)
const createRoom = (founders: number): TestCluster =>
  new TestCluster({ verify: check => verifier.verify(check), founders, parameters: { minCommittee: 1 } })

function lookUp(light: TestLightNode, subject: string) {
  const id = light.done.length + 1
  light.give({ type: 'lookUp', id, subject })
  light.run(8000)
  return light.done.find(effect => effect.id === id)?.result
}

it.each(['before', 'after'])('gets a transaction by height, having joined %s its block', joined => {
  const cluster = createRoom(2)
  const earlyNode = joined === 'before' ? new TestLightNode(cluster, 50, [0]) : null
  const clock = earlyNode ?? cluster
  clock.run(4000)
  cluster.give(0, { type: 'submit', id: 1, intent: transferOf(signerAt(1).publicKey, 5n) })
  clock.run(12_000)
  const { tree } = cluster.cores[0]!
  const block = [...tree.all()].findLast(({ transactions }) => transactions?.some(each => each.kind === TX_TRANSFER))!
  const light = earlyNode ?? new TestLightNode(cluster, 50, [0])

  const found = lookUp(light, `transaction/${block.height}/0`)
  expect(found).toMatchObject({ ok: true, value: { value: block.transactions![0] } })
  expect(lookUp(light, `transaction/${block.height}/99`)).toMatchObject({ code: 'not-there' })
  expect(lookUp(light, 'transaction/100000/0')).toMatchObject({ code: 'not-yet' })
  expect(light.penalised).toEqual([])
})

it('refuses a transaction that the only validator has finalised without its sender’s signature', () => {
  const cluster = createRoom(1)
  cluster.run(4000)
  const { networkId } = cluster.network
  const { entry } = cluster.cores[0]!.light.provableState()!
  const signed = compose.transfer(networkId, signerAt(7), 0, server.publicKey, 5n)
  const transactions = [{ ...signed, signature: new Uint8Array(64) }]
  const header = { ...entry.header, txRoot: transactionRoot(transactions) }
  const signers = new Map([[toHex(server.publicKey), server]])
  const certificate = finalisedBy(networkId, header, [{ publicKey: server.publicKey, weight: 1 }], signers)
  const stateHeader = makeStateHeader(header, entry.state!, certificate)
  const subject = { kind: 'transaction', block: header.height, index: 0 } as const
  const proof = prove(networkId, stateHeader, entry.state!, subject, () => ({ header, transactions }))
  if (!proof.ok) throw new Error(proof.code)
  const forged = encodeMessage('proofReply', { proof: [proof.value], code: new Uint8Array(0) })

  const light = new TestLightNode(cluster, 50, [0], { name: null }, (_peer, name, bytes) =>
    name === 'proofRequest' ? forged : bytes
  )
  expect(lookUp(light, `transaction/${header.height}/0`)).toMatchObject({ code: 'bad-sender-signature' })
})
