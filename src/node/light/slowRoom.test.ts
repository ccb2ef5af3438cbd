/** Tests a light node in a room that produces one block a day. */
import { expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { DAY_MS, encodeParameters } from '#core/families/midnight/parameters'
import { midnight } from '#core/families/midnight/rules'
import { playgroundConfig } from '#core/chain/genesis'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { TestLightNode } from '../testing/testLightNode.ts'
import { TestCluster } from '../testing/testCluster.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

it('polls once a minute even if blocks come once a day, so that it soon notices a new block or a changed block interval', () => {
  const config = {
    ...playgroundConfig(midnight.defaultConfig(0)),
    blockIntervalMs: DAY_MS,
    parameters: encodeParameters({ daily: 1 })
  }
  const cluster = new TestCluster({
    founders: 1,
    parameters: { epochLength: 2, lookahead: 2, config, minCommittee: 1 },
    verify: check => verifier.verify(check)
  })
  const light = new TestLightNode(cluster, 50, [0])
  const askedAt = []
  for (let second = 0; second < 300; second++) {
    cluster.run(1000)
    if (light.give({ type: 'tick' }).some(({ type }) => type === 'request')) askedAt.push(second)
  }
  const pauses = askedAt.slice(1).map((at, i) => at - askedAt[i])
  expect(Math.max(...pauses)).toBeLessThanOrEqual(61)
  expect(askedAt.length, 'does not poll continuously').toBeLessThan(15)
})
