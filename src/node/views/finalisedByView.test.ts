/** @module-tag slow */
import { expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { TestCluster } from '../testing/testCluster.ts'
import { TestLightNode } from '../testing/testLightNode.ts'
import { lightStatus } from './lightViews.ts'
import { statusView } from './nodeViews.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const ENVIRONMENT = { peerId: 'me', name: 'Me', role: 'full' as const, peers: [], version: '', storeSound: true }

function openRoom(founders: number, authority = signerAt(0).publicKey) {
  const parameters = { minCommittee: 1, authority }
  const cluster = new TestCluster({ verify: check => verifier.verify(check), founders, parameters })
  const light = new TestLightNode(cluster, 50, [0])
  const ofFullNode = () => statusView(cluster.cores[0]!, ENVIRONMENT, cluster.now).finalisedBy
  const ofLightNode = () => lightStatus(light.core, ENVIRONMENT, cluster.now).finalisedBy
  return { cluster, light, ofFullNode, ofLightNode }
}

it.each([
  ['the server', 1, signerAt(0).publicKey, { signers: 1, validators: 1, isAuthorityAlone: true }],
  ['a validator that is no authority', 1, new Uint8Array(32), { signers: 1, validators: 1, isAuthorityAlone: false }],
  ['a quorum', 4, signerAt(0).publicKey, { signers: 3, validators: 4, isAuthorityAlone: false }]
])('lets full and light nodes say that %s made each block final', (_name, founders, authority, expected) => {
  const { light, ofFullNode, ofLightNode } = openRoom(founders, authority)
  expect([ofFullNode(), ofLightNode()]).toEqual([null, null])
  light.run(8000)
  for (let second = 0; second < 12; second++) {
    light.run(1000)
    expect([ofFullNode(), ofLightNode()]).toEqual([expected, expected])
  }
})

it('says that the authority alone finalised the block of its recovery checkpoint', () => {
  const { cluster, ofFullNode } = openRoom(4)
  cluster.run(8000)
  for (const gone of [1, 2, 3]) cluster.kill(gone)
  cluster.run(30_000)
  expect(ofFullNode()).toMatchObject({ isAuthorityAlone: false })
  cluster.give(0, { type: 'submit', id: 1, intent: { kind: 'reanchor' } })
  const seen = []
  for (let step = 0; step < 2000 && seen.at(-1)?.signers !== 1; step++) {
    seen.push(ofFullNode())
    cluster.run(10)
  }
  expect(seen).toContainEqual({ signers: 0, validators: 4, isAuthorityAlone: true })
  expect(seen.at(-1)).toEqual({ signers: 1, validators: 1, isAuthorityAlone: true })
})
