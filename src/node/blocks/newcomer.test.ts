/**
 * Checks that the status view and the Turns screen agree about a newly registered agent, which may
 * propose only if all ranked proposers stay silent.
 */
import { expect, it } from 'vitest'
import { VerificationCache } from '../../core/crypto/verificationCache'
import { createSyncVerifier } from '../../core/crypto/verifier'
import { vision } from '../../core/families/vision/rules'
import { playgroundConfig } from '../../core/genesis'
import { createNodeFast } from '../../platform/crypto/nodeFast'
import { miningView } from '../views/miningView'
import { NodeTable } from '../testing/table'
import { statusView } from '../views/views'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFast() })
const around = { peerId: '', name: '', role: 'full' as const, peers: [], storeSound: true, version: '' }

it('reports a new agent in the vision family as ineligible in both views until it is old enough to be drawn', () => {
  const config = playgroundConfig(vision.defaultConfig(0))
  const table = new NodeTable({
    verify: check => verifier.verify(check),
    founders: 2,
    guests: ['Nina'],
    parameters: { minCommittee: 1, heartbeatTtl: 100_000, config }
  })
  const newcomer = table.cores[2]!
  const look = () => ({ status: statusView(newcomer, around, table.now), mining: miningView(newcomer, table.now) })
  table.run(20_000)
  const early = look()
  expect(newcomer.hasTurn(), 'the new agent should have a last-resort turn').toBe(true)
  expect(early.status).toMatchObject({ eligible: false, reasonCode: 'no-turn' })
  expect(early.mining).toMatchObject({ eligible: false, in_pool: false, failing_checks: [] })
  table.run(60_000)
  const later = look()
  expect(later.status).toMatchObject({ eligible: true, reasonCode: 'eligible' })
  expect(later.mining).toMatchObject({ eligible: true, in_pool: true })
})
