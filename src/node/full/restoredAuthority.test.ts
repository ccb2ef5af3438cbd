import { expect, it, vi } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { defaultPersonality } from '#core/opinions/personalities'
import { signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { TestCluster } from '../testing/testCluster.ts'
import type { TestStore } from '../testing/testStore.ts'
import { transferOf } from '../transactions/payloads.ts'
import { pauseView } from '../views/pauseView.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

it('a restored authority follows the others and signs nothing, even when they stop', { tags: 'slow' }, () => {
  const signer = signerAt(0)
  const cluster = new TestCluster({
    verify: check => verifier.verify(check),
    founders: 4,
    parameters: { authority: signer.publicKey, heartbeatTtl: 40 },
    personality: node => defaultPersonality(signerAt(node).publicKey)
  })
  cluster.run(7000)
  cluster.submit(0, transferOf(signerAt(1).publicKey, 1n))
  cluster.run(10)
  const sign = vi.fn<typeof signer.sign>(bytes => signer.sign(bytes))
  const chain = cluster.stores[0]!.load()
  cluster.open(0, chain, 'Lighthouse', { isRestored: true, signer: { ...signer, sign }, anchorAfterMs: 5000 })
  cluster.give(0, { type: 'links', peers: ['1', '2', '3'] })
  const core = cluster.cores[0]!
  const pause = () => pauseView(core, cluster.now, () => '')
  expect(pause()).toMatchObject({ cause: 'restored' })

  cluster.run(60_000)
  expect(core.tree.final.height).toBeGreaterThan(core.opened.finalHeight + 10)
  expect(pause()).toBeNull()

  cluster.kill(1)
  cluster.run(40_000)
  for (const kind of ['reanchor', 'heartbeat'] as const) {
    cluster.submit(0, { kind })
    expect(cluster.submitted.at(-1)!.result).toMatchObject({ ok: false, code: 'restored' })
  }
  expect(pause()).toMatchObject({ cause: 'restored' })
  expect(sign).not.toHaveBeenCalled()
})

it('a restored authority can prove its state to a light node at every height of an epoch', { tags: 'slow' }, () => {
  const parameters = { authority: signerAt(0).publicKey, minCommittee: 1, epochLength: 3 }
  const cluster = new TestCluster({ verify: check => verifier.verify(check), founders: 1, parameters })
  const chains = new Map<number, ReturnType<TestStore['load']>>()
  cluster.run(7000)
  while (chains.size < parameters.epochLength) {
    chains.set(cluster.cores[0]!.tree.final.height, structuredClone(cluster.stores[0]!.load()))
    cluster.run(500)
  }
  for (const [height, chain] of chains) {
    cluster.open(0, chain, null, { isRestored: true })
    expect(cluster.cores[0]!.light.provableState()?.header.certificate.height).toBe(height)
  }
})
