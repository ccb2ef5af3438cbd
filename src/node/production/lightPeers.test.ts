import { expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { PROTOCOL_MAJOR } from '#core/encoding/wire'
import { AGENT_ACTIVE, AGENT_LEFT, ROLE_FULL, ROLE_LIGHT } from '#core/schema'
import type { Transaction } from '#core/schema'
import { HIGHEST_UPGRADE } from '#core/state/version'
import { compose, signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import type { Input } from '../base/messages'
import { TestCluster } from '../testing/testCluster'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

it.each([
  ['waits for the leave of a light peer', ROLE_LIGHT, undefined],
  ['does not wait for a full peer', ROLE_FULL, AGENT_ACTIVE]
])('under rules 7, a proposer that has an unmarked registration %s', (_, role, statusBeforeLeave) => {
  const cluster = new TestCluster({
    verify: check => verifier.verify(check),
    founders: 1,
    parameters: { schemaVersion: HIGHEST_UPGRADE, minCommittee: 1 }
  })
  const core = cluster.cores[0]!
  const { networkId } = core
  const tab = signerAt(50)
  const { publicKey } = tab
  const hello = {
    protocolMajor: PROTOCOL_MAJOR,
    role,
    networkId,
    publicKey,
    height: 0,
    finalHeight: 0,
    finalHash: new Uint8Array(32)
  }
  core.peers.replaceLinks(['0'])
  core.peers.noteHello('0', hello, 0)
  const statusAfter = (value: Transaction): number | undefined => {
    cluster.give(0, { type: 'gossip', from: '0', message: { kind: 'transaction', value } } as Input)
    cluster.run(5000)
    return core.agent(publicKey)?.status
  }
  expect(statusAfter(compose.register(networkId, tab, 'Phone'))).toBe(statusBeforeLeave)
  expect(statusAfter(compose.leave(networkId, tab, 1))).toBe(AGENT_LEFT)
})
