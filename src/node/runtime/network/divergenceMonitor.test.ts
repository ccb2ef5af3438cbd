/** @module-tag slow */
import { describe, expect, it, vi } from 'vitest'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { encode } from '#core/encoding/codec'
import { ConfigurePayload, ROLE_FULL, UpgradePayload, VOTE_FINALISE } from '#core/schema'
import type { Header, Hello } from '#core/schema'
import { signTransaction } from '#core/crypto/signing'
import { applyTransaction, TX_CONFIGURE, TX_UPGRADE } from '#core/transactions/dispatcher'
import { RULES_VERSION } from '#core/state/version'
import { addBlock, certificateFor, createNetwork, makeBlock, signerAt } from '#core/testing/network'
import { decodeMessage } from '#core/encoding/wire'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import type { NodeCore } from '../../full/nodeCore.ts'
import { TestCluster } from '../../testing/testCluster.ts'
import { DivergenceMonitor } from './divergenceMonitor.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const SHORT_MS = 9000
const LONG_MS = 21_000

/**
 * Runs a network whose second member is the authority.
 * @param diverges true to submit an extra transaction after three seconds, so that all later blocks
 *   differ
 */
function room(ms: number, diverges = false): TestCluster {
  const cluster = new TestCluster({
    verify: check => verifier.verify(check),
    founders: 2,
    parameters: { minCommittee: 1, heartbeatTtl: 100_000, authority: signerAt(1).publicKey }
  })
  cluster.run(3000)
  if (diverges) cluster.submit(0, { kind: 'heartbeat' })
  cluster.run(ms - 3000)
  return cluster
}

/**
 * Returns what node 0 of the `local` cluster detects when the replies of its authority come from
 * the `remote` cluster.
 */
async function findings(local: TestCluster, remote: TestCluster): Promise<string[]> {
  const { found, monitor } = await compare(local, remote, 0)
  expect(monitor.divergence).toBe(found[0] ?? null)
  return found
}

/**
 * Lets a node of the `local` cluster compare chains with a peer whose replies come from the
 * `remote` cluster.
 */
async function compare(local: TestCluster, remote: TestCluster, node: number, seenAsLight?: Header) {
  const found: string[] = []
  const answer = (bytes: Uint8Array) => {
    const { final } = remote.cores[1]!.tree
    const asked = decodeMessage(bytes, ['helloRequest', 'rangeRequest'])
    if (!asked.ok) throw new Error(asked.code)
    const { kind, value } = asked.value
    if (kind === 'helloRequest')
      return {
        ok: true,
        value: { kind: 'helloReply', value: { ...value, finalHeight: final.height, finalHash: final.hashBytes } }
      }
    return decodeMessage(remote.range(1, value.from, value.count), ['rangeReply'])
  }
  const store = { range: async () => [], certificate: async () => null }
  const monitor = new DivergenceMonitor(
    local.cores[node]!,
    store,
    async (_to, _name, bytes) => answer(bytes) as never,
    divergence => found.push(divergence)
  )
  if (seenAsLight !== undefined) monitor.expectFinal(seenAsLight)
  monitor.follow(0)
  await new Promise(resolve => setTimeout(resolve))
  return { found, monitor }
}

describe('DivergenceMonitor on the authority', () => {
  it.each([
    ['is behind on the same chain', 6000, false, 0],
    ['is ahead on the same chain', LONG_MS, false, 0],
    ['is behind on a conflicting chain', 7000, true, 1],
    ['is ahead on a conflicting chain', LONG_MS, true, 1]
  ])(
    'reports a conflict only if the chains differ (case: the peer %s)',
    async (_where, ms, diverges, conflictingPeers) => {
      const { found, monitor } = await compare(room(SHORT_MS), room(ms, diverges), 1)
      for (const now of [5000, 10_000]) monitor.follow(now)
      expect(monitor).toMatchObject({ divergence: null, conflictingPeers })
      expect(found).toEqual(diverges ? ['peer'] : [])
    }
  )
})

describe('DivergenceMonitor on a follower', () => {
  it('compares chains only after a minute without a final block', () => {
    const cluster = room(SHORT_MS)
    const core = cluster.cores[0]!
    vi.spyOn(core, 'isFollowing', 'get').mockReturnValue(true)
    const ask = vi.fn<DivergenceMonitor['ask']>(async () => ({ ok: false }))
    const monitor = new DivergenceMonitor(
      core,
      { range: async () => [], certificate: async () => null },
      ask,
      () => undefined
    )
    for (const now of [0, 59_000]) monitor.follow(now)
    cluster.run(3000)
    for (const now of [60_000, 119_000]) monitor.follow(now)
    expect(ask).not.toHaveBeenCalled()
    monitor.follow(120_000)
    expect(ask).toHaveBeenCalledOnce()
  })

  it('compares chains at once, and again and again, while the authority is behind it', () => {
    const core = room(LONG_MS).cores[0]!
    vi.spyOn(core, 'isFollowing', 'get').mockReturnValue(true)
    const restored = { publicKey: signerAt(1).publicKey, role: ROLE_FULL, height: 2, finalHeight: 2 } as Hello
    core.peers.noteHello('1', restored, core.tree.final.height)
    const ask = vi.fn<DivergenceMonitor['ask']>(async () => ({ ok: false }))
    const store = { range: async () => [], certificate: async () => null }
    const monitor = new DivergenceMonitor(core, store, ask, () => undefined)
    for (const now of [0, 500, 2000]) monitor.follow(now)
    expect(ask).toHaveBeenCalledTimes(2)
  })
})

describe('DivergenceMonitor on an ordinary node', () => {
  it.each([
    ['at the same height on the same chain', SHORT_MS, false, []],
    ['behind on the same chain', 6000, false, []],
    ['ahead on the same chain', LONG_MS, false, []],
    ['behind on a conflicting chain', 7000, true, ['chain']],
    ['ahead on a conflicting chain', LONG_MS, true, ['chain']]
  ])('reports divergence only if the chains differ (case: the authority is %s)', async (_where, ms, diverges, found) =>
    expect(await findings(room(SHORT_MS), room(ms, diverges))).toEqual(found)
  )
})

it('reports a fork as soon as two blocks of one height have a finalisation certificate', async () => {
  const cluster = room(SHORT_MS)
  const { networkId, rounds, tree } = cluster.cores[0]!
  const finalise = (byte: number) => {
    const block = { height: tree.final.height + 1, hashBytes: new Uint8Array(32).fill(byte) }
    rounds.addCertificate(certificateFor({ networkId }, [signerAt(0), signerAt(1)], block, VOTE_FINALISE))
  }
  finalise(1)
  finalise(1)
  expect((await compare(cluster, cluster, 0)).found).toEqual([])
  finalise(2)
  const { found, monitor } = await compare(cluster, cluster, 0)
  expect([found, monitor.divergence]).toEqual([['fork'], 'chain'])
})

describe('a light node that has become a full one', () => {
  const seen = room(LONG_MS).cores[0]!.tree.final.header

  /** Returns what it finds, after it has fetched the chain of this room while the room ran on. */
  async function findingsIn(cluster: TestCluster, ms: number, hasSkippedBlocks = false) {
    const { found, monitor } = await compare(cluster, cluster, 0, seen)
    cluster.run(ms)
    if (hasSkippedBlocks) vi.spyOn(cluster.cores[0]!.tree.final.state!, 'blockRecord').mockReturnValue(null)
    monitor.follow(60_000)
    await new Promise(resolve => setTimeout(resolve))
    return found
  }

  it.each([
    ['has not reached its block yet', 3000, false],
    ['has passed its block', LONG_MS, false],
    ['has skipped its block', LONG_MS, true]
  ])('finds nothing if the chain is the same, and %s', async (_, ms, skips) =>
    expect(await findingsIn(room(SHORT_MS), ms, skips)).toEqual([])
  )

  it.each([
    ['passed', false],
    ['skipped', true]
  ])('reports another chain that has %s the height of its block', async (_, skips) =>
    expect(await findingsIn(room(SHORT_MS, true), LONG_MS, skips)).toEqual(['chain'])
  )

  it('reports a restored chain that is lower but later than its block', async () => {
    const restored = room(SHORT_MS)
    restored.now += 60_000
    expect(await findingsIn(restored, 4000)).toEqual(['chain'])
    expect(restored.cores[0]!.tree.final.height).toBeLessThan(seen.height)
  })
})

it('reports that this release is outdated as soon as a block upgrades the room to rules that the release does not know', () => {
  const network = createNetwork(1, { schemaVersion: RULES_VERSION, authority: signerAt(0).publicKey })
  const { networkId, rules, signers, tree } = network
  const payload = encode(UpgradePayload, { version: RULES_VERSION + 1 })
  const upgrade = signTransaction(
    networkId,
    { kind: TX_UPGRADE, sender: signers[0]!.publicKey, nonce: 0, fee: 0n, payload },
    signers[0]!
  )
  const found: string[] = []
  const core = {
    tree,
    rounds: {},
    genesis: network.genesis,
    publicKey: signerAt(5).publicKey,
    peers: { linkTo: () => null, all: () => [] }
  } as unknown as NodeCore
  const monitor = new DivergenceMonitor(
    core,
    { range: async () => [], certificate: async () => null },
    async () => ({ ok: false }),
    divergence => found.push(divergence)
  )
  monitor.follow(0)
  expect(found).toEqual([])
  // Build the block as a newer version that supports those rules would.
  const newer = { check: () => null, apply: applyTransaction }
  const block = addBlock(
    tree,
    makeBlock({ ...network, rules: { ...rules, transactions: newer } }, tree.final, { transactions: [upgrade] })
  )
  expect(tree.stateOf(block)).toBeNull()
  monitor.follow(1)
  monitor.follow(2)
  expect(found).toEqual(['rules'])
})

describe('a block that switches to an unknown mode', () => {
  function receiveChangeFrom(sender: number) {
    const network = createNetwork(2, { authority: signerAt(0).publicKey })
    const { genesis, networkId, rules, signers, tree } = network
    const payload = encode(ConfigurePayload, { epoch: 4, config: { ...genesis.config, mode: 99 }, approvals: [] })
    const change = signTransaction(
      networkId,
      { kind: TX_CONFIGURE, sender: signers[sender]!.publicKey, nonce: 0, fee: 0n, payload },
      signers[sender]!
    )
    const newer = { ...network, rules: { ...rules, transactions: { check: () => null, apply: applyTransaction } } }
    expect(tree.stateOf(addBlock(tree, makeBlock(newer, tree.final, { transactions: [change] })))).toBeNull()
    const core = {
      tree,
      genesis,
      rounds: {},
      publicKey: signerAt(5).publicKey,
      peers: { linkTo: () => null, all: () => [] }
    }
    const store = { range: async () => [], certificate: async () => null }
    const monitor = new DivergenceMonitor(core as unknown as NodeCore, store, async () => ({ ok: false }), vi.fn())
    monitor.follow(0)
    return { network, monitor }
  }

  it('asks for an upgrade, until the room finalises another block instead', () => {
    const { network, monitor } = receiveChangeFrom(0)
    expect(monitor.divergence).toBe('rules')
    const other = addBlock(network.tree, makeBlock(network, network.tree.final))
    network.tree.stateOf(other)
    network.tree.finalise(other)
    monitor.follow(1)
    expect(monitor.divergence).toBeNull()
  })

  it('is merely invalid if neither the authority nor a quorum has approved the change', () => {
    expect(receiveChangeFrom(1).monitor.divergence).toBeNull()
  })
})
