import { describe, expect, it } from 'vitest'
import { toHex, utf8 } from '#core/encoding/bytes'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { HeaderSync } from '#core/light/headerSync'
import { genesisTrust, lightNetwork } from '#core/light/stateHeader'
import { verifyStateHeader } from '#core/testing/lightChain'
import { checkProof } from '#core/proofs/checkProofFile'
import { buildProofFile } from '#core/proofs/proofFile'
import { openProof } from '#core/proofs/verifyProof'
import type { Genesis } from '#core/schema'
import { signerAt } from '#core/testing/network'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import type { NodeCore } from '../full/nodeCore.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { proofOf, proofReply } from '../queries/proofService.ts'
import { transferOf } from '../transactions/payloads.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })

function createCluster(founders: number, guests: string[], parameters: Partial<Genesis>): TestCluster {
  return new TestCluster({ verify: check => verifier.verify(check), founders, guests, parameters })
}

/**
 * Syncs a light client from genesis against one full node.
 * @returns the trusted state it reaches and the headers that lead there
 */
function syncFromGenesis(core: NodeCore, start = genesisTrust(core.genesis)) {
  const network = lightNetwork(core.genesis)
  const sync = new HeaderSync(network, start)
  for (let query = sync.nextQuery; query !== null; query = sync.nextQuery) {
    const taken = sync.handlePath(core.light.stateHeader(query))
    if (!taken.ok) throw new Error(`${taken.code}: ${taken.detail}`)
  }
  let trusted = start
  for (const step of sync.outcome.steps) {
    const next = verifyStateHeader(network, trusted, step, verifier)
    if (!next.ok) throw new Error(next.code)
    trusted = next.value
  }
  return { trusted, steps: sync.outcome.steps }
}

describe('state headers served by a full node', () => {
  it(
    'let a light node sync from genesis to the newest final state while validators join and leave',
    { tags: 'slow' },
    () => {
      const cluster = createCluster(1, ['Ada', 'Ben', 'Cleo', 'Dan', 'Eve'], {
        minCommittee: 2,
        heartbeatTtl: 8,
        epochLength: 3,
        lookahead: 2
      })
      const changes = new Set<string>()
      for (let second = 0; second < 150; second += 3) {
        cluster.run(3000)
        // The founder sends no heartbeats and drops out, so no member of the first validator set
        // remains.
        for (const core of [cluster.cores[0]!, cluster.cores[3]!]) {
          const { height } = core.tree.final
          if (height === 0) continue
          const { trusted } = syncFromGenesis(core)
          expect(trusted.height).toBeGreaterThanOrEqual(height - 1)
          const own = core.tree.at(trusted.height).find(entry => core.tree.isAncestor(entry, core.tree.final))!
          expect(toHex(trusted.hash)).toBe(own.hash)
          expect(toHex(trusted.stateRoot)).toBe(toHex(own.state!.root))
          changes.add([...trusted.sets[0]!.weights.keys()].sort().join())
        }
      }
      expect(changes.size).toBeGreaterThanOrEqual(3)
      expect(cluster.cores[0]!.tree.final.height).toBeGreaterThan(40)
      expect(cluster.cores[1]!.light.headers.size).toBeGreaterThanOrEqual(2)
    }
  )

  it('include the stored final block after a restart, before any new block is finalised', () => {
    const cluster = createCluster(4, [], { minCommittee: 1, heartbeatTtl: 100_000 })
    cluster.run(13_500)
    const before = cluster.cores[0]!.tree.final
    cluster.open(0, cluster.stores[0]!.load())
    const core = cluster.cores[0]!
    expect(core.tree.final.hash).toBe(before.hash)
    if (before.height % core.genesis.epochLength !== 0) expect(syncFromGenesis(core).trusted.height).toBe(before.height)
    cluster.run(8000)
    expect(syncFromGenesis(core).trusted.height).toBeGreaterThan(before.height)
  })

  it("can be verified past a recovery checkpoint only if a header carries the authority's checkpoint transaction", () => {
    const cluster = createCluster(4, [], { minCommittee: 1, heartbeatTtl: 100_000, authority: signerAt(0).publicKey })
    cluster.run(9000)
    // Three of the four validators go offline permanently.
    for (const validator of [1, 2, 3]) cluster.kill(validator)
    cluster.run(60_000)
    const stalledHeight = cluster.cores[0]!.tree.final.height
    expect(syncFromGenesis(cluster.cores[0]!).trusted.height).toBeLessThanOrEqual(stalledHeight)
    cluster.submit(0, { kind: 'reanchor' })
    cluster.run(40_000)
    const core = cluster.cores[0]!
    expect(core.tree.final.height).toBeGreaterThan(stalledHeight)
    const { trusted, steps } = syncFromGenesis(core)
    expect(trusted.height).toBeGreaterThanOrEqual(core.tree.final.height - 1)
    expect(trusted.sets[0]!.weights.size).toBe(1)
    const checkpointStep = steps.findIndex(({ anchor }) => anchor.length === 1)
    expect(checkpointStep).toBeGreaterThanOrEqual(0)
    const network = lightNetwork(core.genesis)
    let before = genesisTrust(core.genesis)
    for (const step of steps.slice(0, checkpointStep)) {
      const next = verifyStateHeader(network, before, step, verifier)
      if (next.ok) before = next.value
    }
    expect(verifyStateHeader(network, before, steps[checkpointStep]!, verifier).ok).toBe(true)
    expect(['not-linked', 'different-set']).toContain(
      (verifyStateHeader(network, before, { ...steps[checkpointStep]!, anchor: [] }, verifier) as { code: string }).code
    )
  })

  it('lead past a recovery whose block ended an epoch and was the last before a restart', () => {
    const parameters = { minCommittee: 1, heartbeatTtl: 100_000, epochLength: 2, authority: signerAt(0).publicKey }
    const cluster = createCluster(4, [], parameters)
    cluster.run(11_000)
    const before = syncFromGenesis(cluster.cores[0]!).trusted
    for (const validator of [1, 2, 3]) cluster.kill(validator)
    cluster.run(20_000)
    cluster.submit(0, { kind: 'reanchor' })
    const hasRecovered = () => cluster.cores[0]!.tree.final.state!.currentSet.weights.size === 1
    for (let waited = 0; !hasRecovered() && waited < 60_000; waited += 100) cluster.run(100)
    const { height: recoveredAt, transactions } = cluster.cores[0]!.tree.final
    expect([recoveredAt % 2, transactions!.map(({ kind }) => kind)]).toEqual([0, [TX_CHECKPOINT]])
    cluster.open(0, cluster.stores[0]!.load())
    cluster.run(20_000)
    expect(syncFromGenesis(cluster.cores[0]!, before).trusted.height).toBeGreaterThan(recoveredAt)
  })
})

describe('proofs served by a full node', () => {
  const cluster = createCluster(4, ['Ada'], { minCommittee: 1, heartbeatTtl: 100_000 })
  cluster.run(9000)
  cluster.submit(1, transferOf(signerAt(2).publicKey, 5n, 1n))
  cluster.run(12_000)
  const core = cluster.cores[0]!

  it("can prove every agent's record and be exported as a file that is verifiable from genesis", () => {
    const { steps } = syncFromGenesis(core)
    for (const { publicKey } of core.tree.final.state!.agents()) {
      const subject = { kind: 'agent', key: publicKey } as const
      const proof = proofOf(core, `agent/${toHex(publicKey)}`)
      if (!proof.ok) throw new Error(proof.code)
      const opened = openProof(lightNetwork(core.genesis), subject, proof.value)
      if (!opened.ok) throw new Error(opened.code)
      const at = core.tree
        .at(opened.value.stateHeader.state.height)
        .find(entry => core.tree.isAncestor(entry, core.tree.final))!
      expect(opened.value.value).toEqual(at.state!.agent(publicKey))
      expect(checkProof(buildProofFile(core.genesis, null, steps, proof.value), verifier).ok).toBe(true)
    }
  })

  it('prove every transaction in a final block', () => {
    let proved = 0
    for (const entry of core.tree.all()) {
      if (!core.tree.isAncestor(entry, core.tree.final)) continue
      for (const index of (entry.transactions ?? []).keys()) {
        const proof = proofOf(core, `transaction/${entry.hash}/${index}`)
        if (!proof.ok) {
          expect([proof.code, entry.height]).toEqual(['not-yet', core.tree.final.height])
          continue
        }
        proved++
        const opened = openProof(
          lightNetwork(core.genesis),
          { kind: 'transaction', block: entry.hashBytes, index },
          proof.value
        )
        expect(opened).toMatchObject({ ok: true, value: { value: entry.transactions![index] } })
      }
    }
    expect(proved).toBeGreaterThanOrEqual(2)
  })

  it('are replaced by an error code when the requested value cannot be proved', () => {
    const codeOf = (text: string) => new TextDecoder().decode(proofReply(core, utf8(text)).code)
    expect(codeOf(`agent/${'00'.repeat(32)}`)).toBe('unknown-agent')
    expect(codeOf('nonsense')).toBe('bad-subject')
    expect(new TextDecoder().decode(proofReply(core, Uint8Array.of(0xff)).code)).toBe('bad-subject')
    expect(codeOf('head')).toBe('')
  })
})
