/**
 * Tests that the block reward shown in the status matches what the chain pays.
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { FAMILIES } from '#core/families/registry'
import { playgroundConfig } from '#core/chain/genesis'
import { signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { TestCluster } from '../testing/testCluster.ts'
import { statusView } from '../views/nodeViews.ts'
import { transferOf } from '../transactions/payloads.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
/**
 * How long the room runs in virtual time. It is enough for several blocks under every family of
 * proposer selection rules.
 */
const RUN_MS = 30_000
const FEE = 1_000n
const environment = { peerId: '', name: '', role: 'full' as const, peers: [], storeSound: true, version: '' }

describe.each(FAMILIES.map(({ name, defaultConfig }) => [name, playgroundConfig(defaultConfig(0))] as const))(
  'block rewards in the %s family',
  (_name, config) => {
    it('pays the proposer the advertised reward from the treasury plus the advertised fraction of the fees', () => {
      const cluster = new TestCluster({
        verify: check => verifier.verify(check),
        founders: 2,
        parameters: { minCommittee: 1, heartbeatTtl: 100_000, config }
      })
      const [core] = cluster.cores
      cluster.run(RUN_MS)
      cluster.submit(0, transferOf(signerAt(1).publicKey, 1n, FEE))
      cluster.run(RUN_MS)
      const blocks = Array.from({ length: core!.tree.final.height }, (_, i) => core!.tree.at(i + 1)[0]!)
      const { payout } = statusView(core!, environment, cluster.now).room
      const paid = blocks.slice(1).map((block, i) => {
        const before = blocks[i]!.state!.treasury
        const fees = block.transactions!.reduce((sum, { fee }) => sum + fee, 0n)
        return { fees, out: before - block.state!.treasury }
      })
      // Registration grants also come from the treasury, but this room has only founders, who need
      // none.
      const withoutFees = paid.filter(({ fees }) => fees === 0n)
      expect(withoutFees.length).toBeGreaterThan(2)
      expect(new Set(withoutFees.map(({ out }) => out))).toEqual(new Set([BigInt(payout!.amount)]))
      const [withFee, ...others] = paid.filter(({ fees }) => fees > 0n)
      expect(others).toEqual([])
      const treasuryShare = FEE - (FEE * BigInt(payout!.feesToProposerPermille)) / 1000n
      expect(withFee).toEqual({ fees: FEE, out: BigInt(payout!.amount) - treasuryShare })
    })
  }
)
