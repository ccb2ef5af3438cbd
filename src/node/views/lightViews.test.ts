/** @module-tag slow */
import { expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { TestLightNode } from '../testing/testLightNode.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { lightStatus } from './lightViews.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

it("makes a light node's status show the time at which the chain stalled and the voting weight that is online", () => {
  const cluster = new TestCluster({
    verify: check => verifier.verify(check),
    founders: 4,
    parameters: { minCommittee: 1, heartbeatTtl: 100_000 }
  })
  const light = new TestLightNode(cluster, 50, [0, 1, 2, 3])
  let linked = [0, 1, 2, 3]
  const status = () => {
    const peers = linked.map(peer => ({ peerId: String(peer), transport: 'webrtc' as const }))
    return lightStatus(light.core, { peerId: 'me', name: 'Phone', role: 'light', peers, version: '' }, cluster.now)
  }
  const runHalfMinute = () => {
    for (let i = 0; i < 30; i++) {
      light.run(1000)
      if (linked.length === 4) expect(status().stalledSince).toBeNull()
      if (linked.length === 4) expect(status().paused).toBeNull()
    }
  }
  runHalfMinute()
  expect(status().quorum).toMatchObject({ weight: 4, needed: 3 })
  expect(status()).toMatchObject({ registration: { members: 4 } })

  linked = [2, 3]
  for (const gone of [0, 1]) cluster.kill(gone)
  light.give({ type: 'links', peers: linked.map(String) })
  runHalfMinute()
  expect(status()).toMatchObject({
    stalledSince: light.core.tip.timestamp,
    reasonCode: 'light',
    quorum: { present: 2, needed: 3 }
  })
  const gone = [0, 1].map(node => toHex(cluster.cores[node]!.publicKey))
  expect(status().paused).toMatchObject({ since: light.core.tip.timestamp, newcomers: 0 })
  expect(new Set(status().paused!.missing.map(({ publicKey }) => publicKey))).toEqual(new Set(gone))
})

it('keeps following the chain after its clock is set back an hour', () => {
  const cluster = new TestCluster({
    verify: check => verifier.verify(check),
    founders: 1,
    parameters: { minCommittee: 1 }
  })
  const light = new TestLightNode(cluster, 50, [0])
  light.run(10_000)
  light.clockErrorMs = -3_600_000
  light.give({ type: 'tick' })
  light.run(20_000)
  expect(cluster.cores[0]!.tree.final.height - light.core.head.height).toBeLessThanOrEqual(2)
})
