import { describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import type { VoteRow } from '#core/consensus/voteGuard'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { decode } from '#core/encoding/codec'
import { RETAINED_FINAL_BLOCKS } from '#core/limits'
import { TransferPayload } from '#core/schema'
import type { Genesis } from '#core/schema'
import { TX_TRANSFER } from '#core/transactions/dispatcher'
import { makeBlock, signerAt, TEST_TIME } from '#core/testing/network'
import { decodeMessage, messageBytes } from '#core/encoding/wire'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { SNAPSHOT_EVERY } from '../storage/snapshotManager.ts'
import { NodeCore } from './nodeCore.ts'
import type { Stored } from '../ports.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { transferOf } from '../transactions/payloads.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const PARAMETERS = { minCommittee: 1, heartbeatTtl: 100_000 } satisfies Partial<Genesis>

/**
 * A test cluster with two kinds of nodes. Founders are named in the genesis and need not register.
 * Guests register under the given names.
 */
class Cluster extends TestCluster {
  constructor(founders: number, guests: string[] = [], parameters: Partial<Genesis> = PARAMETERS) {
    super({ verify: check => verifier.verify(check), founders, guests, parameters })
  }
}

const rootOf = (core: NodeCore) => toHex(core.tree.final.state!.root)

describe('a single node (R11)', () => {
  it('proposes and finalises one block per interval', () => {
    const cluster = new Cluster(1)
    cluster.run(21_000)
    expect(cluster.finals(0)).toHaveLength(10)
    expect(cluster.events[0]!.filter(({ kind }) => kind === 'abstained' || kind === 'stalled')).toEqual([])
  })

  it("keeps a final block in the store when the node's vote for it is written only after the block was pruned from memory", () => {
    const cluster = new Cluster(1)
    cluster.run(8000)
    const { height, hash, parent } = cluster.cores[0]!.tree.final
    cluster.run(2000 * (RETAINED_FINAL_BLOCKS + 4))
    expect(cluster.cores[0]!.tree.get(hash), 'the block should have left the tree').toBeUndefined()
    cluster.give(0, { type: 'stored', row: { kind: 'notarise', height, hash, parent }, outcome: { ok: true } })
    expect(cluster.stores[0]!.blocks.has(hash)).toBe(true)
  })
})

describe('a cluster of nodes', () => {
  it.each([2, 4])('reaches the same final blocks and states on %i nodes (S1, S4)', size => {
    const cluster = new Cluster(size)
    cluster.run(21_000)
    const finals = cluster.finals(0)
    expect(finals.length).toBeGreaterThanOrEqual(9)
    for (let node = 1; node < size; node++) {
      const shared = Math.min(finals.length, cluster.finals(node).length)
      expect(shared).toBeGreaterThanOrEqual(9)
      expect(cluster.finals(node).slice(0, shared)).toEqual(finals.slice(0, shared))
      // The nodes may have different final blocks, so compare the newest one that both have.
      const [ours, theirs] = [cluster.cores[0]!.tree, cluster.cores[node]!.tree]
      const { hash } = ours.final.height <= theirs.final.height ? ours.final : theirs.final
      expect(toHex(theirs.get(hash)!.state!.root), `node ${node}`).toBe(toHex(ours.get(hash)!.state!.root))
    }
  })

  it('finalises a transfer exactly once on every node (S9, L2)', () => {
    const cluster = new Cluster(4)
    cluster.run(3000)
    const [from, to] = [signerAt(0).publicKey, signerAt(1).publicKey]
    cluster.submit(0, transferOf(to, 77n, 2n))
    expect(cluster.submitted.at(-1)!.result.ok).toBe(true)
    cluster.submit(0, transferOf(to, 10n ** 15n))
    cluster.run(12_000)
    for (const core of cluster.cores) {
      expect(core.tree.final.state!.agent(from)!.nonce).toBeGreaterThanOrEqual(1)
      expect(core.tree.final.state!.chain.transactions).toBe(1n)
      expect(core.tree.final.state!.agent(to)!.balance).toBeGreaterThanOrEqual(100_077n)
    }
  })

  it('finalises both transfers when a node restarts and pays while an earlier transfer is still pending', () => {
    const cluster = new Cluster(3)
    cluster.run(3000)
    const to = signerAt(1).publicKey
    cluster.submit(0, transferOf(to, 500n))
    cluster.run(30)
    cluster.open(0, cluster.stores[0]!.load())
    cluster.give(0, { type: 'links', peers: ['1', '2'] })
    cluster.submit(0, transferOf(to, 7000n))
    expect(cluster.submitted.slice(-2).map(({ result }) => result.ok)).toEqual([true, true])
    cluster.run(20_000)
    for (const node of [0, 1, 2]) {
      const { tree } = cluster.cores[node]!
      const amounts: bigint[] = []
      for (let entry = tree.get(tree.final.hash); entry !== undefined; entry = tree.get(entry.parent))
        for (const { kind, payload } of entry.transactions ?? []) {
          const transfer = kind === TX_TRANSFER ? decode(TransferPayload, payload) : null
          if (transfer?.ok === true) amounts.push(transfer.value.amount)
        }
      expect(amounts.sort(), `node ${node}`).toEqual([500n, 7000n])
    }
  })

  it('subtracts pending transfers from the available balance when it checks a new transfer', () => {
    const cluster = new Cluster(4)
    cluster.run(3000)
    const [from, to] = [signerAt(0).publicKey, signerAt(1).publicKey]
    const { balance } = cluster.cores[0]!.tree.final.state!.agent(from)!
    cluster.submit(0, transferOf(to, balance - 100n))
    cluster.submit(0, transferOf(to, 10n ** 15n))
    cluster.submit(0, transferOf(to, balance - 100n))
    cluster.submit(0, transferOf(to, 60n))
    expect(cluster.submitted.slice(-4).map(({ result }) => (result.ok ? 'ok' : result.code))).toEqual([
      'ok',
      'insufficient-balance',
      'insufficient-balance',
      'ok'
    ])
    cluster.run(12_000)
    expect(cluster.cores[1]!.tree.final.state!.chain.transactions).toBe(2n)
  })

  it('rejects an invalid transaction request immediately with an error code', () => {
    const cluster = new Cluster(1)
    const to = signerAt(1).publicKey
    cluster.submit(0, transferOf(to, 1n))
    cluster.submit(0, { kind: 'register', name: ' ' })
    cluster.submit(0, transferOf(signerAt(0).publicKey, 1n))
    expect(cluster.submitted.map(({ result }) => (result.ok ? 'ok' : result.code))).toEqual([
      'bad-recipient',
      'bad-name',
      'bad-recipient'
    ])
  })

  it('lets a new node register automatically, catch up and vote in a later epoch (R9)', () => {
    const cluster = new Cluster(1, ['Nina'], { ...PARAMETERS, epochLength: 4 })
    cluster.run(40_000)
    const newcomer = signerAt(1).publicKey
    expect(cluster.cores[0]!.tree.final.state!.agent(newcomer)).not.toBeNull()
    expect(cluster.cores[0]!.rounds.setAt(cluster.cores[0]!.rounds.round)!.total).toBe(2)
    expect(cluster.stores[1]!.rows.some(row => row.kind === 'finalise')).toBe(true)
    expect(Math.abs(cluster.cores[0]!.tree.final.height - cluster.cores[1]!.tree.final.height)).toBeLessThanOrEqual(1)
    expect(cluster.events[0]!.filter(({ kind }) => kind === 'registered')).toHaveLength(1)
  })
})

describe('persisting votes and proposals before sending them (R6)', () => {
  it('publishes its block only after the store has recorded it, and withholds the block if the store refuses or fails', () => {
    const { network } = new Cluster(4)
    for (const outcome of [null, { ok: false as const, code: 'below-watermark' as const, existing: null }]) {
      const opened = NodeCore.open({ genesis: network.genesis, signer: signerAt(0), name: null }, null, TEST_TIME)
      if (!opened.ok) throw new Error(opened.code)
      const now = TEST_TIME + 2000
      const effects = opened.value.handle({ type: 'tick' }, now)
      const [asked] = effects.filter(effect => effect.type === 'store')
      expect(asked).toMatchObject({ row: { kind: 'propose', height: 1 } })
      expect(effects.filter(effect => effect.type === 'publish' && effect.topic !== 'presence')).toEqual([])
      const after = opened.value.handle({ type: 'stored', row: asked!.row, outcome }, now)
      expect(after.filter(effect => effect.type === 'publish' && effect.topic !== 'presence')).toEqual([])
      expect(after).toContainEqual({
        type: 'event',
        event: { kind: 'abstained', height: 1, code: outcome?.code ?? 'store-failed' }
      })
    }
  })

  it('publishes a vote only once it is stored, and publishes exactly the stored vote', () => {
    const cluster = new Cluster(1)
    cluster.run(0)
    const core = cluster.cores[0]!
    const now = TEST_TIME + 2000
    const proposal = core.handle({ type: 'tick' }, now).find(effect => effect.type === 'store')!
    const afterProposal = core.handle({ type: 'stored', row: proposal.row, outcome: { ok: true } }, now)
    expect(afterProposal.filter(effect => effect.type === 'publish').map(effect => effect.topic)).toContain('announce')
    const vote = afterProposal.find(effect => effect.type === 'store')!
    expect(vote.row).toMatchObject({ kind: 'notarise', height: 1 })
    const sent = core
      .handle({ type: 'stored', row: vote.row, outcome: { ok: true } }, now)
      .find(effect => effect.type === 'publish')!
    const decoded = decodeMessage(messageBytes(sent.message), ['vote'])
    expect(decoded.ok && toHex(decoded.value.value.hash)).toBe(vote.row.hash)
  })
})

describe('opening from a store', () => {
  function clusterAfter(ms: number): Cluster {
    const cluster = new Cluster(1)
    cluster.run(ms)
    return cluster
  }
  const reopen = (cluster: Cluster, stored: Stored) =>
    NodeCore.open({ genesis: cluster.network.genesis, signer: signerAt(0), name: null }, stored, cluster.now)

  it('restores its final block and state after a restart and keeps finalising, whether or not a snapshot exists (S8)', () => {
    for (const heights of [10, SNAPSHOT_EVERY + 6]) {
      const cluster = clusterAfter(2000 * heights + 500)
      const { final } = cluster.cores[0]!.tree
      expect(final.height).toBe(heights)
      expect(cluster.stores[0]!.load().stored!.snapshot === null).toBe(heights < SNAPSHOT_EVERY)
      const root = rootOf(cluster.cores[0]!)
      cluster.open(0, cluster.stores[0]!.load())
      expect(cluster.cores[0]!.tree.final.hash).toBe(final.hash)
      expect(rootOf(cluster.cores[0]!)).toBe(root)
      cluster.run(6000)
      expect(cluster.cores[0]!.tree.final.height).toBeGreaterThanOrEqual(heights + 2)
    }
  })

  it('counts its stored vote after a restart and does not propose again on the same parent (R5, S5)', () => {
    const cluster = new Cluster(4)
    cluster.run(2500)
    const stored = cluster.stores[0]!.load().stored!
    const height = stored.final.height + 1
    const root = cluster.cores[0]!.tree.final
    const other = makeBlock(cluster.network, root, { rank: 3 })
    const rows: VoteRow[] = [
      { kind: 'notarise', height, hash: other.hash, parent: other.parent },
      { kind: 'propose', height, hash: 'ab', parent: root.hash }
    ]
    const opened = reopen(cluster, { ...stored, votes: rows })
    if (!opened.ok) throw new Error(opened.code)
    const record = opened.value.rounds.record(height)
    expect([...record.ownNotarisations]).toEqual([other.hash])
    expect(record.proposedOn.has(root.hash)).toBe(true)
    expect(record.notarise.get(other.hash)?.size, 'the stored vote should be signed and counted again').toBe(1)
    const effects = opened.value.handle({ type: 'tick' }, cluster.now + 60_000)
    expect(
      effects.filter(effect => effect.type === 'store' && effect.row.kind === 'propose' && effect.row.height === height)
    ).toEqual([])
  })

  it('resumes after repeated crashes without signing conflicting votes', () => {
    const cluster = new Cluster(4)
    for (let i = 0; i < 12; i++) {
      cluster.run(1730)
      cluster.open(i % 4, cluster.stores[i % 4]!.load())
      cluster.give(i % 4, { type: 'links', peers: cluster.others(i % 4).map(String) })
    }
    cluster.run(20_000)
    const heights = cluster.cores.map(core => core.tree.final.height)
    expect(Math.min(...heights)).toBeGreaterThan(10)
    for (const store of cluster.stores) {
      const finalised = store.rows.filter(({ kind }) => kind === 'finalise')
      expect(finalised.length, 'every node should have voted to finalise').toBeGreaterThan(0)
      for (const { height, hash } of finalised) {
        const votes = store.rows.filter(row => row.height === height && row.kind !== 'propose')
        expect(
          votes.filter(row => row.hash !== hash),
          `height ${height}`
        ).toEqual([])
      }
    }
    const finals = new Map<number, string>()
    for (const events of cluster.events) {
      for (const event of events) {
        if (event.kind !== 'final') continue
        expect(finals.get(event.height) ?? event.hash, `height ${event.height}`).toBe(event.hash)
        finals.set(event.height, event.hash)
      }
    }
    expect(finals.size, 'the nodes should have reported their final blocks').toBeGreaterThan(10)
  })

  it('fails with the error damaged-store when the stored chain is inconsistent', () => {
    const cluster = clusterAfter(2000 * (SNAPSHOT_EVERY + 3) + 500)
    const stored = cluster.stores[0]!.load().stored!
    const { snapshot } = stored
    expect(reopen(cluster, stored).ok).toBe(true)
    const truncated = { ...snapshot!, manifest: snapshot!.manifest.slice(0, 100) }
    const flipped = { ...snapshot!, manifest: snapshot!.manifest.map((byte, i) => (i === 3 ? byte ^ 1 : byte)) }
    const broken: [string, Stored][] = [
      [
        'truncated block',
        {
          ...stored,
          blocks: stored.blocks.map((block, i) => (i === 1 ? { ...block, bytes: block.bytes.slice(0, 50) } : block))
        }
      ],
      ['missing snapshot block', { ...stored, blocks: stored.blocks.slice(1) }],
      [
        'missing block between the snapshot and the final block',
        { ...stored, blocks: stored.blocks.filter((_, i) => i !== 1) }
      ],
      ['missing final block', { ...stored, final: { ...stored.final, hash: 'ff'.repeat(32) } }],
      ['truncated snapshot', { ...stored, snapshot: truncated }],
      ['snapshot with a flipped bit', { ...stored, snapshot: flipped }],
      ['all blocks missing', { ...stored, snapshot: null, blocks: [] }]
    ]
    for (const [what, damaged] of broken)
      expect(reopen(cluster, damaged), what).toMatchObject({ ok: false, code: 'damaged-store' })
  })
})
