/**
 * Tests a light node that follows a real full node, with real signatures.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { toHex } from '#core/encoding/bytes'
import { genesisTrust } from '#core/light/stateHeader'
import { AGENT_LEFT } from '#core/schema'
import { HIGHEST_UPGRADE, RULES_VERSION } from '#core/state/version'
import { signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import type { RequestName } from '../base/messages.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { TestLightNode } from '../testing/testLightNode.ts'
import { transferOf } from '../transactions/payloads.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

describe.each([
  [HIGHEST_UPGRADE, 0, 2],
  [RULES_VERSION, 32, 1]
])('under rules %i, a follower', (schemaVersion, committeeSize, registrationLength) => {
  function open() {
    const authority = signerAt(0).publicKey
    const parameters = { schemaVersion, committeeSize, authority, minCommittee: 1, heartbeatTtl: 100_000 }
    const cluster = new TestCluster({ verify: check => verifier.verify(check), founders: 4, server: 0, parameters })
    const asked: RequestName[] = []
    const light = new TestLightNode(cluster, 50, [0], {}, (_peer, name, bytes) => {
      asked.push(name)
      return bytes
    }).follow()
    light.give({ type: 'show', on: false })
    light.run(30_000)
    asked.length = 0
    const server = cluster.cores[0]!
    const expectCurrent = (): void => expect(toHex(light.core.tip.hash)).toBe(server.tree.final.hash)
    return { cluster, light, server, asked, expectCurrent }
  }

  it('registers as a non-voter, sends a transfer, and then makes no requests', () => {
    const { light, asked, expectCurrent } = open()
    expect(light.core.own!.record).toMatchObject({ status: AGENT_LEFT, nonce: registrationLength })
    light.give({ type: 'submit', id: 1, intent: transferOf(signerAt(2).publicKey, 5n) })
    light.run(30_000)
    expect(light.core.account.journal.entries[0]!.outcome).toMatchObject({ status: 'final' })
    asked.length = 0
    light.run(20_000)
    expect(asked).toEqual([])
    expectCurrent()
  })

  it('learns a new block interval', () => {
    const { cluster, light } = open()
    const config = { ...light.core.config, blockIntervalMs: 3000 }
    cluster.submit(0, { kind: 'configure', config })
    light.run(60_000)
    expect(light.core.config).toEqual(config)
  })

  it('follows across a recovery checkpoint, as a newcomer does', () => {
    const { cluster, light, server, expectCurrent } = open()
    for (const validator of [1, 2, 3]) cluster.kill(validator)
    light.run(40_000)
    expect(light.core.stalledSince).not.toBeNull()
    cluster.submit(0, { kind: 'reanchor' })
    light.run(30_000)
    expectCurrent()
    expect(light.core.head.sets[0]!.weights.size).toBe(1)
    expect(light.core).toMatchObject({ stalledSince: null, trust: { hasDiverged: false } })
    const newcomer = new TestLightNode(cluster, 51, [0]).follow()
    expect(newcomer.core.head).toBe(genesisTrust(server.genesis))
    newcomer.run(6000)
    expect(toHex(newcomer.core.tip.hash)).toBe(server.tree.final.hash)
    expect([...light.penalised, ...newcomer.penalised]).toEqual([])
  })

  it('keeps its history and reports the conflict when the authority’s feed continues another', () => {
    const { cluster, light } = open()
    const other = new TestCluster(cluster.setup)
    other.submit(1, transferOf(signerAt(2).publicKey, 1n))
    other.run(cluster.now - other.now + 10_000)
    const moved = new TestLightNode(other, 50, [0], { steps: light.storedSteps }).follow()
    moved.run(20_000)
    expect(moved.core.tip.height).toBeLessThanOrEqual(light.core.tip.height)
    expect(moved.core.trust.hasDiverged).toBe(true)
  })
})
