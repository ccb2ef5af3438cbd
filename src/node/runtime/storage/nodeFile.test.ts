/** @module-tag slow */
import { derivePassphraseKey, SEAL_RANDOM_BYTES } from '#core/crypto/seal'
import { beforeAll, describe, expect, it } from 'vitest'
import { decodeTrusted, encode } from '#core/encoding/codec'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier, createSyncVerifier } from '#core/crypto/verifier'
import { decodeGenesis } from '#core/chain/genesis'
import { signTransaction } from '#core/crypto/signing'
import { Block, Certificate, CheckpointPayload, Genesis, VOTE_FINALISE } from '#core/schema'
import { certificateFor, createNetwork, makeBlock, signerAt, TEST_TIME } from '#core/testing/network'
import { TX_CHECKPOINT } from '#core/transactions/dispatcher'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { MemoryDatabase, MemoryStore } from '#platform/memoryStore'
import { exportNode, storeNodeContents, readNodeFile } from './nodeFile.ts'
import type { KeyChoice, NodeContents } from './nodeFile.ts'
import { NodeCore } from '../../full/nodeCore.ts'
import { EMPTY_BATCH } from '../../ports.ts'
import type { NodeStore } from '../../ports.ts'
import { SNAPSHOT_EVERY } from '../../storage/snapshotManager.ts'
import { storedBlock } from '../../storage/storedBlock.ts'
import { TestCluster } from '../../testing/testCluster.ts'

const fast = createNodeFastVerifier()
const verifier = createAsyncVerifier({
  cache: new VerificationCache(),
  fast: { verify: async check => fast.verify(check) }
})
const identity = { secretKey: new Uint8Array(32).fill(9), name: 'Fern' }
const newcomer = { secretKey: new Uint8Array(32).fill(3), name: 'Newcomer' }
const random = new Uint8Array(SEAL_RANDOM_BYTES).fill(5)
const read = (bytes: Uint8Array, passphrase: string | null = null) =>
  readNodeFile(bytes, passphrase, verifier, TEST_TIME)

/**
 * Builds a store like that of a stopped node, with a snapshot, some final blocks above it and one
 * vote record.
 */
async function storeWithChain(
  heights: number,
  between: (cluster: TestCluster) => void = () => undefined
): Promise<NodeStore> {
  const verify = createSyncVerifier({ cache: new VerificationCache(), fast })
  const parameters = { minCommittee: 1, heartbeatTtl: 100_000, authority: signerAt(0).publicKey }
  const cluster = new TestCluster({ verify: check => verify.verify(check), founders: 3, parameters })
  between(cluster)
  cluster.run(2000 * heights + 1500 - (cluster.now - TEST_TIME))
  const source = cluster.stores[0]!
  const store = new MemoryStore()
  await store.identity(() => identity)
  await store.init(encode(Genesis, cluster.network.genesis))
  const { snapshot, final } = source.load().stored!
  await store.commit({
    ...EMPTY_BATCH,
    blocks: [...source.blocks.values()],
    certificates: source.certificates,
    final,
    snapshot: snapshot && {
      snapshot: { ...snapshot },
      chunks: [...snapshot.chunks].map(([root, bytes]) => ({ root, bytes }))
    }
  })
  await store.castVote(
    { kind: 'notarise', height: final.height + 3, hash: 'aa'.repeat(32), parent: 'bb'.repeat(32) },
    []
  )
  return store
}

let store: NodeStore
beforeAll(async () => {
  store = await storeWithChain(SNAPSHOT_EVERY + 4)
})

async function exported(choice: KeyChoice = { kind: 'none' }): Promise<Uint8Array> {
  const file = await exportNode(store, choice)
  if (!file.ok) throw new Error(file.detail)
  return file.value
}

async function contents(bytes: Uint8Array, passphrase: string | null = null): Promise<NodeContents> {
  const file = await read(bytes, passphrase)
  if (!file.ok) throw new Error(`${file.code}: ${file.detail}`)
  return file.value
}

describe('node export and import', () => {
  it('asks the caller to retry an export while the running node has signed a vote above its final block', async () => {
    expect(await exportNode(store, { kind: 'plain' }, true)).toMatchObject({ ok: false, code: 'unsettled' })
    expect(await exportNode(store, { kind: 'none' }, true)).toMatchObject({ ok: true })
  })

  it('restores the chain and snapshot into an empty store, and restores no key if none was exported', async () => {
    const target = new MemoryStore()
    expect(await storeNodeContents(target, await contents(await exported()), () => newcomer)).toEqual(newcomer)
    const [before, after] = [await store.load(), await target.load()]
    expect(after?.snapshot).toEqual(before?.snapshot)
    expect(after?.snapshot?.height).toBeGreaterThanOrEqual(SNAPSHOT_EVERY)
    expect(after?.final).toEqual(before?.final)
    expect(after?.certificates.at(-1)).toEqual(before?.certificates.at(-1))
  })

  it('restores the key together with its vote records, which prevent a conflicting vote (R6)', async () => {
    const target = new MemoryStore()
    expect(await storeNodeContents(target, await contents(await exported({ kind: 'plain' })), () => newcomer)).toEqual(
      identity
    )
    const [vote] = (await store.load())!.votes
    expect(await target.castVote({ ...vote!, kind: 'finalise', hash: 'cc'.repeat(32) }, [])).toMatchObject({
      code: 'notarised-another'
    })
    expect(await target.castVote({ ...vote!, kind: 'finalise' }, [])).toEqual({ ok: true })
  })

  it('rejects an unfinalised block whose signature is invalid', async () => {
    const forged = await storeWithChain(3)
    const last = (await forged.load())!.blocks.at(-1)!
    const block = decodeTrusted(Block, last.bytes)
    const height = last.height + 1
    const bytes = encode(Block, { ...block, header: { ...block.header, height } })
    await forged.commit({ ...EMPTY_BATCH, blocks: [{ ...last, hash: 'dd'.repeat(32), height, bytes }] })
    const file = await exportNode(forged, { kind: 'plain' })
    expect(file.ok && (await read(file.value))).toMatchObject({ code: 'bad-chain' })
  })

  it('stops a key imported without its vote records from voting at or below its highest signed height (R6)', async () => {
    const backend = new MemoryDatabase()
    const target = new MemoryStore(backend)
    expect(
      await storeNodeContents(
        target,
        { ...(await contents(await exported({ kind: 'plain' }))), votes: null },
        () => newcomer
      )
    ).toEqual(identity)
    const watermark = await store.signingWatermark()
    expect(await target.signingWatermark()).toEqual(watermark)
    expect((await store.load())!.final.height).toBeLessThan(watermark.height)
    const again = new MemoryStore(backend)
    expect(
      await again.castVote({ kind: 'notarise', height: watermark.height, hash: 'cc', parent: 'bb' }, [])
    ).toMatchObject({ code: 'below-watermark' })
    expect(
      await again.castVote({ kind: 'notarise', height: watermark.height + 1, hash: 'cc', parent: 'bb' }, [])
    ).toEqual({ ok: true })
  })

  it('encrypts the key in the file and restores it only with the right passphrase', async () => {
    const file = await exported({ kind: 'sealed', passphraseKey: derivePassphraseKey('correct horse', random), random })
    expect(Buffer.from(file).includes('secretKey')).toBe(false)
    expect(Buffer.from(await exported({ kind: 'plain' })).includes('secretKey')).toBe(true)
    expect(await read(file)).toMatchObject({ ok: false, code: 'needs-passphrase' })
    expect(await read(file, 'correct mule')).toMatchObject({ ok: false, code: 'wrong-passphrase' })
    expect((await contents(file, 'correct horse')).key?.identity).toEqual(identity)
  })

  it('rejects a file with one corrupted byte, unless that byte does not affect the imported chain', async () => {
    const file = await exported()
    expect(await read(new Uint8Array(0))).toMatchObject({ code: 'not-a-node-file' })
    expect(await read(file.slice(0, -10))).toMatchObject({ ok: false })
    const codes = new Set<string>()
    // The file has a few hundred kilobytes, so this many samples hit every kind of record several
    // times.
    const steps = 300
    for (let i = 0; i < steps; i++) {
      const at = Math.floor(((i + 0.5) * file.length) / steps)
      const changed = file.slice()
      changed[at]! ^= 0x10
      const result = await read(changed)
      if (result.ok) {
        // Corruption may go undetected only in the snapshot's timestamp and in certificates that
        // the import cannot verify and skips.
        expect(result.value.final).toEqual((await store.load())!.final)
        expect(result.value.networkId).toBe((await contents(file)).networkId)
      } else codes.add(result.code)
    }
    expect([...codes]).toEqual(expect.arrayContaining(['bad-chain', 'bad-certificate']))
  })

  it('rejects a chain whose last certificate is missing or forged', async () => {
    const { batch } = await contents(await exported())
    const forge = async (change: (certificates: typeof batch.certificates) => typeof batch.certificates) => {
      const forged = new MemoryStore()
      await forged.init((await store.load())!.genesis)
      await forged.commit({ ...batch, certificates: change(batch.certificates) })
      const file = await exportNode(forged, { kind: 'none' })
      return file.ok ? read(file.value) : file
    }
    expect(await forge(all => all)).toMatchObject({ ok: true })
    expect(
      await forge(all => all.filter(({ kind, height }) => kind !== 'finalise' || height !== batch.final!.height))
    ).toMatchObject({
      code: 'bad-certificate'
    })
    const broken = (all: typeof batch.certificates) =>
      all.map(each => ({
        ...each,
        bytes: each.bytes.map((byte, i) => (i === each.bytes.length - 1 ? byte ^ 1 : byte))
      }))
    expect(await forge(broken)).toMatchObject({ code: 'bad-certificate' })
  })

  it('never lowers the final height of a store, and rejects a file from another network', async () => {
    const file = await contents(await exported())
    const target = new MemoryStore()
    await target.init(file.genesis)
    await target.commit({ ...EMPTY_BATCH, final: { height: 500, hash: 'ffff' } })
    await storeNodeContents(target, file, () => newcomer)
    expect((await target.load())?.final).toEqual({ height: 500, hash: 'ffff' })
    const other = new MemoryStore()
    await other.init(Uint8Array.of(1))
    await expect(storeNodeContents(other, file, () => newcomer)).rejects.toMatchObject({ code: 'damaged' })
    expect(await other.load()).toMatchObject({ blocks: [], final: { height: 0 } })
  })

  it('imports blocks that a new validator set finalised before any block included the recovery checkpoint that appointed the set', async () => {
    const checkpointed = await storeWithChain(24, cluster => {
      cluster.run(13_000)
      cluster.kill(1)
      cluster.kill(2)
      // The recovery checkpoint finalises some block N. Block N + 1 is already in progress by then,
      // so block N + 2 includes the checkpoint.
      cluster.run(21_500)
      cluster.submit(0, { kind: 'reanchor' })
      cluster.run(10_000)
    })
    const file = await exportNode(checkpointed, { kind: 'none' })
    expect(file.ok && (await read(file.value))).toMatchObject({
      ok: true,
      value: { final: (await checkpointed.load())!.final }
    })
  })

  it.each([
    ['the authority', 0, true],
    ['anyone else', 1, false]
  ])('accepts a validator set from a checkpoint only with a true signature (signed by %s)', async (_, signer, ok) => {
    const network = createNetwork(4, { authority: signerAt(0).publicKey })
    const first = makeBlock(network, network.tree.final)
    const validators = [{ publicKey: signerAt(1).publicKey, weight: 1 }]
    const payload = encode(CheckpointPayload, { height: 1, hash: first.hashBytes, validators })
    const unsigned = { kind: TX_CHECKPOINT, sender: signerAt(0).publicKey, nonce: 0, fee: 0n, payload }
    const { signature } = signTransaction(network.networkId, unsigned, signerAt(signer))
    const last = makeBlock(network, first, { transactions: [{ ...unsigned, signature }] })
    const bytes = encode(Certificate, certificateFor(network, [signerAt(1)], last, VOTE_FINALISE))
    const source = new MemoryStore()
    await source.init(encode(Genesis, network.genesis))
    await source.commit({
      ...EMPTY_BATCH,
      blocks: [first, last].map(storedBlock),
      final: { height: 2, hash: last.hash },
      certificates: [{ kind: 'finalise', height: 2, hash: last.hash, bytes }]
    })
    expect((await read((await exportNode(source, { kind: 'none' })).value)).ok).toBe(ok)
  })

  it('fails to export a store that holds no genesis', async () => {
    expect(await exportNode(new MemoryStore(), { kind: 'none' })).toMatchObject({ code: 'empty' })
  })
})

describe('an imported node', () => {
  it('opens at the same final block and state root as the exported node (S8)', async () => {
    const target = new MemoryStore()
    await storeNodeContents(target, await contents(await exported()), () => newcomer)
    const genesis = decodeGenesis((await store.load())!.genesis)
    if (!genesis.ok) throw new Error(genesis.detail)
    const open = async (from: NodeStore) => {
      const opened = NodeCore.open(
        { genesis: genesis.value, signer: signerAt(7), name: null },
        await from.load(),
        TEST_TIME
      )
      if (!opened.ok) throw new Error(opened.detail)
      return opened.value.tree.final
    }
    const [before, after] = [await open(store), await open(target)]
    expect(after.hash).toBe(before.hash)
    expect(after.state!.root).toEqual(before.state!.root)
  })
})
