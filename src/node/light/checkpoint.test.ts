/** @module-tag slow */
import * as fc from 'fast-check'
import { beforeAll, describe, expect, it } from 'vitest'
import { fromHex, toHex } from '#core/encoding/bytes'
import { encode } from '#core/encoding/codec'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { StateHeader } from '#core/light/schema'
import type { Checkpoint } from '#core/light/stateHeader'
import { checkProof } from '#core/proofs/checkProofFile'
import { buildProofFile } from '#core/proofs/proofFile'
import { Genesis } from '#core/schema'
import { signerAt } from '#core/testing/network'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { MemoryStore } from '#platform/memoryStore'
import type { NodeCore } from '../full/nodeCore.ts'
import { EMPTY_BATCH } from '../ports.ts'
import { TestLightNode } from '../testing/testLightNode.ts'
import { TestCluster } from '../testing/testCluster.ts'
import { CHECKPOINT_INTERVAL } from '../lightServer/checkpointHeaders.ts'
import { startingCheckpoint, compareWithStore } from '../runtime/light/startingCheckpoint.ts'
import { toStoredHeaders } from '../storage/storedHeaders.ts'
import { sharedCheckpoint } from '../views/sharedCheckpoint.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const LIGHT = 50
const createCluster = (founders = 4, salt = 1): TestCluster =>
  new TestCluster({
    verify: check => verifier.verify(check),
    founders,
    parameters: { minCommittee: 1, heartbeatTtl: 100_000, salt: new Uint8Array(32).fill(salt) }
  })

const newestCheckpoint = (core: NodeCore): Checkpoint => {
  const named = sharedCheckpoint(core)
  if (!named.ok) throw new Error(named.code)
  return { height: named.value.height, hash: fromHex(named.value.hash)! }
}

describe('a trusted checkpoint in the room link', () => {
  let cluster: TestCluster
  let checkpoint: Checkpoint

  beforeAll(() => {
    cluster = createCluster()
    // Produces about thirty blocks at a two-second interval.
    cluster.run(90_000)
    checkpoint = newestCheckpoint(cluster.cores[0]!)
  })

  it('refers to a final block whose state header every full node retains', () => {
    expect(checkpoint.height % CHECKPOINT_INTERVAL).toBe(1)
    expect(checkpoint.height).toBeGreaterThan(1)
    for (const core of cluster.cores) {
      const { checkpoints } = core.light
      expect(newestCheckpoint(core)).toEqual(checkpoint)
      for (let height = 1; height <= checkpoint.height; height += CHECKPOINT_INTERVAL) {
        const [served] = core.light.stateHeader({ above: height - 1, height })
        expect(served!.header.height).toBe(height)
        expect(served).toEqual(checkpoints.at(height))
      }
      expect(checkpoints.at(checkpoint.height - 1)).toBeNull()
    }
    const entry = cluster.cores[1]!.tree.at(checkpoint.height).find(each =>
      cluster.cores[1]!.tree.isAncestor(each, cluster.cores[1]!.tree.final)
    )!
    expect(entry.hash).toBe(toHex(checkpoint.hash))
  })

  it('replaces genesis as the starting point from which a light node syncs and builds proof files', () => {
    const light = new TestLightNode(cluster, LIGHT, [0, 1, 2], { checkpoint })
    expect(light.core.trust.isBootstrapped).toBe(false)
    expect(light.core.head.height).toBe(0)
    light.run(8000)
    expect(light.core.trust).toMatchObject({ isBootstrapped: true, checkpointError: null, checkpoint })
    expect(light.core.head.height).toBeGreaterThanOrEqual(cluster.cores[0]!.tree.final.height - 2)
    expect(light.core.trust.headerChain.states[0]!.height).toBe(checkpoint.height)
    expect(light.core.own).not.toBeNull()
    light.give({ type: 'lookUp', id: 1, subject: `agent/${toHex(signerAt(3).publicKey)}` })
    light.run(3000)
    const found = light.done.find(({ id }) => id === 1)?.result
    if (found?.ok !== true || !('proof' in found.value)) throw new Error('expected the lookup to find the agent')
    const file = buildProofFile(cluster.network.genesis, checkpoint, found.value.steps, found.value.proof)
    expect(file.chain[0]!.hash).toBe(toHex(checkpoint.hash))
    expect(checkProof(file, verifier)).toMatchObject({ ok: true, checkpoint: { height: checkpoint.height } })
    expect(checkProof({ ...file, checkpoint: { ...file.checkpoint!, hash: '11'.repeat(32) } }, verifier).ok).toBe(false)
  })

  it('does not have to be fetched again when a light node restarts from stored headers', () => {
    const first = new TestLightNode(cluster, LIGHT, [0], { checkpoint })
    first.run(3000)
    expect(first.storedSteps[0]!.header.height).toBe(checkpoint.height)
    const restarted = new TestLightNode(cluster, LIGHT, [], { checkpoint, steps: first.storedSteps })
    expect(restarted.core.trust.isBootstrapped).toBe(true)
    expect(restarted.core.head.height).toBe(first.core.head.height)
    // The node ignores stored headers that start from a different checkpoint.
    const other = new TestLightNode(cluster, LIGHT, [], {
      checkpoint: { ...checkpoint, hash: new Uint8Array(32) },
      steps: first.storedSteps
    })
    expect(other.core.trust.isBootstrapped).toBe(false)
    expect(other.core.head.height).toBe(0)
  })

  it('is reported as unproved while no peer serves its header, and is accepted once a peer does', () => {
    const height = checkpoint.height - 3
    const light = new TestLightNode(cluster, LIGHT, [0, 1], {
      checkpoint: { height, hash: new Uint8Array(32).fill(7) }
    })
    light.run(8000)
    expect(light.core.trust).toMatchObject({ isBootstrapped: false, checkpointError: 'checkpoint-unproved' })
    expect(light.core.head.height).toBe(0)
    expect(light.core.own).toBeNull()
    expect(light.penalised).toEqual([])
    let hasCheckpoint = false
    const late = new TestLightNode(cluster, LIGHT, [0], { checkpoint }, (_peer, name, bytes) =>
      name === 'stateHeaderRequest' && !hasCheckpoint ? Uint8Array.of(72, 4, 0, 0, 0) : bytes
    )
    late.run(5000)
    expect(late.core.trust).toMatchObject({ isBootstrapped: false, checkpointError: 'checkpoint-unproved' })
    hasCheckpoint = true
    late.run(5000)
    expect(late.core.trust).toMatchObject({ isBootstrapped: true, checkpointError: null })
    expect(late.core.head.height).toBeGreaterThan(checkpoint.height)
  })

  it('is reported as belonging to another chain when the room has a different block at its height', () => {
    const light = new TestLightNode(cluster, LIGHT, [0, 1], {
      checkpoint: { height: checkpoint.height, hash: new Uint8Array(32).fill(7) }
    })
    light.run(5000)
    expect(light.core.trust).toMatchObject({ isBootstrapped: false, checkpointError: 'checkpoint-other-chain' })
    expect(light.core.head.height).toBe(0)
  })

  it('is not confirmed by a header in which any byte was changed', async () => {
    const honest = new TestLightNode(cluster, LIGHT, [0], { checkpoint })
    honest.run(250)
    expect(honest.core.trust.isBootstrapped).toBe(true)
    const genuine = encode(StateHeader, cluster.cores[0]!.light.checkpoints.at(checkpoint.height)!)
    await fc.assert(
      fc.property(fc.nat(genuine.length - 1), fc.integer({ min: 1, max: 255 }), (offset, change) => {
        const light = new TestLightNode(cluster, LIGHT, [0], { checkpoint }, (_peer, name, bytes) => {
          if (name !== 'stateHeaderRequest') return bytes
          const at = bytes.length - genuine.length + offset
          return bytes.with(at, bytes[at]! ^ change)
        })
        light.run(250)
        // A change to the header alters its hash, and a change to the signatures fails inbound
        // verification.
        expect(light.core.trust.isBootstrapped).toBe(false)
      }),
      { numRuns: 60 }
    )
  })
})

describe("a link's checkpoint compared with the stored chain", () => {
  const genesisBytes = (cluster: TestCluster): Uint8Array => encode(Genesis, cluster.network.genesis)

  it('reports how the stored chain relates to the checkpoint (empty, matching, conflicting or unrelated) and leaves the store unchanged', async () => {
    const cluster = createCluster()
    cluster.run(50_000)
    const core = cluster.cores[0]!
    const { networkId } = core
    const checkpoint = newestCheckpoint(core)
    expect(sharedCheckpoint(createCluster().cores[0]!)).toMatchObject({ code: 'no-checkpoint' })
    const wrong = { ...checkpoint, hash: new Uint8Array(32).fill(9) }
    const empty = new MemoryStore()
    expect(await compareWithStore(empty, networkId, checkpoint)).toEqual({ what: 'nothing' })
    await empty.init(genesisBytes(cluster))
    expect(await compareWithStore(empty, networkId, checkpoint)).toEqual({ what: 'nothing' })

    // The store of a light node that started from the checkpoint.
    const begun = new MemoryStore()
    await begun.init(genesisBytes(cluster))
    const light = new TestLightNode(cluster, LIGHT, [0], { checkpoint })
    light.run(4000)
    await begun.commit({ ...EMPTY_BATCH, stateHeaders: toStoredHeaders(light.storedSteps) })
    expect(await compareWithStore(begun, networkId, checkpoint)).toEqual({ what: 'begun' })
    expect(await compareWithStore(begun, networkId, wrong)).toEqual({
      what: 'contradicts',
      hash: toHex(checkpoint.hash)
    })

    // The store of a light node that started from genesis and has no header at the checkpoint's
    // height.
    const apart = new MemoryStore()
    await apart.init(genesisBytes(cluster))
    const other = new TestLightNode(cluster, LIGHT + 1, [0])
    other.run(4000)
    await apart.commit({ ...EMPTY_BATCH, stateHeaders: toStoredHeaders(other.storedSteps) })
    expect(await compareWithStore(apart, networkId, checkpoint)).toEqual({ what: 'apart' })

    // The store of a full node.
    const full = new MemoryStore()
    await full.init(genesisBytes(cluster))
    const { hash, height } = core.tree
      .at(checkpoint.height)
      .find(entry => core.tree.isAncestor(entry, core.tree.final))!
    await full.commit({
      ...EMPTY_BATCH,
      blocks: [{ hash, height, bytes: new Uint8Array(8), subjects: [] }],
      final: { height, hash }
    })
    expect(await compareWithStore(full, networkId, checkpoint)).toEqual({ what: 'agrees' })
    expect(await compareWithStore(full, networkId, wrong)).toEqual({ what: 'contradicts', hash })
    expect(await compareWithStore(full, networkId, { ...wrong, height: height + 5 })).toEqual({ what: 'apart' })

    const id = toHex(networkId)
    const text = toHex(checkpoint.hash)
    expect(await startingCheckpoint(empty, id, { height, hash: text })).toEqual({ ok: true, value: checkpoint })
    expect(await startingCheckpoint(begun, id, { height, hash: text })).toEqual({ ok: true, value: checkpoint })
    expect(await startingCheckpoint(full, id, { height, hash: text })).toEqual({ ok: true, value: undefined })
    expect(await startingCheckpoint(apart, id, { height, hash: text })).toEqual({ ok: true, value: undefined })
    for (const store of [begun, full])
      expect(await startingCheckpoint(store, id, { height, hash: '09'.repeat(32) })).toMatchObject({
        code: 'checkpoint-contradicts'
      })
    expect(await startingCheckpoint(empty, id, { height: 0, hash: text })).toMatchObject({ code: 'checkpoint-damaged' })
    expect(await startingCheckpoint(empty, id, { height, hash: 'zz' })).toMatchObject({ code: 'checkpoint-damaged' })
  })
})
