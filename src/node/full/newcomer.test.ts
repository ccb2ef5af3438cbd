/**
 * Checks that the status view and the Turns screen agree on whether a newly registered agent is
 * eligible to propose. At first, such an agent can propose only if all proposers chosen by the
 * lottery stay silent.
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { vision } from '#core/families/vision/rules'
import { playgroundConfig } from '#core/chain/genesis'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { miningView } from '../views/miningView.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { statusView } from '../views/nodeViews.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const environment = { peerId: '', name: '', role: 'full' as const, peers: [], storeSound: true, version: '' }

it('shows a new agent as ineligible to propose, on both the status and Turns screens, until it enters the proposer lottery', () => {
  const config = playgroundConfig(vision.defaultConfig(0))
  const cluster = new TestCluster({
    verify: check => verifier.verify(check),
    founders: 2,
    guests: ['Nina'],
    parameters: { minCommittee: 1, heartbeatTtl: 100_000, config }
  })
  const newcomer = cluster.cores[2]!
  const readViews = () => ({
    status: statusView(newcomer, environment, cluster.now),
    mining: miningView(newcomer, cluster.now)
  })
  cluster.run(20_000)
  const early = readViews()
  expect(newcomer.hasTurn(), 'the new agent should have a last-resort turn').toBe(true)
  expect(early.status).toMatchObject({ eligible: false, reasonCode: 'no-turn' })
  expect(early.mining).toMatchObject({ eligible: false, in_pool: false, failing_checks: [] })
  cluster.run(60_000)
  const later = readViews()
  expect(later.status).toMatchObject({ eligible: true, reasonCode: 'eligible' })
  expect(later.mining).toMatchObject({ eligible: true, in_pool: true })
})
