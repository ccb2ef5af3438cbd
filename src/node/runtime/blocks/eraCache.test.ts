/**
 * Tests proofs of blocks that are neither in memory nor among the state's recent records. They come
 * from the store, or from peers if the store has pruned them.
 * @module-tag slow
 */
import { beforeAll, describe, expect, it } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import { decode, decodeTrusted, encode } from '#core/encoding/codec'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createSyncVerifier } from '#core/crypto/verifier'
import { lightNetwork } from '#core/light/stateHeader'
import { RECENT_HASHES } from '#core/limits'
import { checkProof } from '#core/proofs/checkProofFile'
import { parseProofFile } from '#core/proofs/proofFile'
import { parseSubject } from '#core/proofs/subject'
import { openProof } from '#core/proofs/verifyProof'
import { Block } from '#core/schema'
import type { Transaction } from '#core/schema'
import { blockHash } from '#core/crypto/signing'
import { signerAt } from '#core/testing/network'
import { decodeMessage, encodeMessage } from '#core/encoding/wire'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { fail, ok } from '#core/result'
import { MemoryStore } from '#platform/memoryStore'
import { BlockQueries } from './blockQueries.ts'
import { RangeCache } from '../network/rangeCache.ts'
import type { StoredBlock } from '../../ports.ts'
import { TestCluster } from '../../testing/testCluster.ts'
import { EraCache } from './eraCache.ts'
import { proofFileOf } from '../../queries/proofFileOf.ts'
import { ProofQueries } from './proofQueries.ts'
import type { ProofPeers } from './proofQueries.ts'
import { transferOf } from '../../transactions/payloads.ts'

const verifier = createSyncVerifier({ cache: new VerificationCache(), fast: createNodeFastVerifier() })
const NO_PEERS: ProofPeers = { peers: () => [], ask: async () => fail('timeout') }

/** A block store that counts its range reads. */
class CountingStore {
  readonly blocks: readonly StoredBlock[]
  reads = 0

  constructor(blocks: readonly StoredBlock[]) {
    this.blocks = blocks
  }

  async range(from: number, count: number): Promise<StoredBlock[]> {
    this.reads++
    return this.blocks.filter(({ height }) => height >= from).slice(0, count)
  }

  async block(hash: string): Promise<StoredBlock | null> {
    return this.blocks.find(block => block.hash === hash) ?? null
  }
}

describe('proofs of old blocks', () => {
  let table: TestCluster
  /** All final blocks, plus a sibling that was never finalised at every tenth height. */
  let stored: StoredBlock[]
  let old: { hash: string; height: number; transaction: Transaction }
  let store: CountingStore
  const core = () => table.cores[0]!
  const queries = (blocks = store, others = NO_PEERS) => new ProofQueries(core(), blocks, others)

  beforeAll(() => {
    table = new TestCluster({
      verify: check => verifier.verify(check),
      founders: 2,
      parameters: { minCommittee: 1, heartbeatTtl: 100_000 }
    })
    table.run(4000)
    table.submit(1, transferOf(signerAt(0).publicKey, 5n, 1n))
    while (core().tree.final.height < RECENT_HASHES + 12) table.run(10_000)
    stored = [...table.stores[0]!.blocks.values()]
      .filter(({ height }) => height <= core().tree.final.height)
      .flatMap(({ hash, height, bytes }) => {
        const own = { hash, height, bytes, subjects: [] }
        const block = decode(Block, bytes)
        if (!block.ok || height % 10 !== 0) return [own]
        const sibling = {
          ...block.value,
          header: { ...block.value.header, timestamp: block.value.header.timestamp + 1 }
        }
        return [
          {
            hash: toHex(blockHash(core().networkId, sibling.header)),
            height,
            bytes: encode(Block, sibling),
            subjects: []
          },
          own
        ]
      })
      .sort((a, b) => a.height - b.height)
    store = new CountingStore(stored)
    for (const { hash, height, bytes } of stored) {
      const block = decode(Block, bytes)
      const transaction = block.ok ? block.value.transactions.find(({ kind }) => kind === 2) : undefined
      if (transaction !== undefined && old === undefined) old = { hash, height, transaction }
    }
  })

  it('are built with one pass over the stored blocks of each era (256 heights), even if the store also holds unfinalised siblings', async () => {
    expect(old.height).toBeLessThan(core().tree.final.height - RECENT_HASHES)
    const service = queries()
    const before = store.reads
    for (const height of [0, 1, 7, old.height]) {
      const proof = await service.proofOf(`block/${height}`)
      if (!proof.ok) throw new Error(`${height}: ${proof.code}`)
      expect(proof.value.claim).toHaveLength(2)
      expect(openProof(lightNetwork(core().genesis), { kind: 'block', height }, proof.value)).toMatchObject({
        ok: true,
        value: { value: { height } }
      })
      const file = proofFileOf(core(), proof.value)
      const parsed = file.ok ? parseProofFile(file.value) : file
      if (!parsed.ok) throw new Error(parsed.code)
      expect(checkProof(parsed.value, verifier)).toMatchObject({ ok: true, proved: { value: { height } } })
    }
    // Reading an era takes eight reads of 32 blocks, plus one for each read that ended with a
    // sibling block.
    expect(store.reads - before).toBeLessThanOrEqual(16)
  })

  it.each(['hash', 'height'] as const)(
    'can also prove a transaction in an old block when a peer requests it by %s',
    async by => {
      const text = `transaction/${old[by]}/0`
      const message = decodeMessage(await queries().answer(new TextEncoder().encode(text)), ['proofReply'])
      const subject = parseSubject(text)
      if (!message.ok || !subject.ok) throw new Error('expected a valid reply and subject')
      const [proof] = message.value.value.proof
      const opened = openProof(lightNetwork(core().genesis), subject.value, proof!)
      expect(opened).toMatchObject({ ok: true })
      expect(opened.ok && (opened.value.value as Transaction).signature).toEqual(old.transaction.signature)
    }
  )

  it('take the final block at a height, not a stored sibling', async () => {
    for (const { height } of stored.filter((each, i) => each.height === stored[i + 1]?.height).slice(0, -1))
      expect(await queries().proofOf(`transaction/${height}/999`)).toMatchObject({ code: 'not-there' })
    const block = decodeTrusted(Block, stored.find(({ hash }) => hash === old.hash)!.bytes)
    block.header.timestamp++
    const sibling = {
      hash: toHex(blockHash(core().networkId, block.header)),
      height: old.height,
      bytes: encode(Block, block),
      subjects: []
    }
    const forked = new CountingStore([sibling, ...stored].sort((a, b) => a.height - b.height))
    expect(await queries(forked).proofOf(`transaction/${old.height}/0`)).toEqual(
      await queries().proofOf(`transaction/${old.hash}/0`)
    )
  })

  it('fail with an error for a block that was never finalised, was pruned or does not exist yet', async () => {
    const sibling = stored.find(({ height }, i) => height === 10 && stored[i + 1]!.height === 10)!
    expect(await queries().proofOf(`transaction/${sibling.hash}/0`)).toMatchObject({ ok: false })
    const pruned = new CountingStore(stored.filter(({ height }) => height > 20))
    expect(await queries(pruned).proofOf('block/3')).toMatchObject({ code: 'too-old' })
    expect(await queries(pruned).proofOf(`transaction/${old.hash}/0`)).toMatchObject({ code: 'unknown-block' })
    expect(await queries(pruned).proofOf(`transaction/${old.height}/0`)).toMatchObject({ code: 'unknown-block' })
    expect(await queries().proofOf(`transaction/${core().tree.final.height + 9}/0`)).toMatchObject({ code: 'not-yet' })
    expect(await new EraCache(core().genesis, pruned).records(0, new Uint8Array(32))).toBeNull()
    expect(await queries().proofOf(`block/${core().tree.final.height + 9}`)).toMatchObject({ code: 'not-yet' })
  })

  it('share one store read among concurrent requests for the same era (256 heights), and fail once too many requests are waiting', async () => {
    const counted = new CountingStore(stored)
    const service = queries(counted)
    const answers = await Promise.all(Array.from({ length: 40 }, (_, i) => service.proofOf(`block/${i % 8}`)))
    const done = answers.filter(answer => answer.ok).length
    expect(done).toBeGreaterThanOrEqual(16)
    expect(answers.every(answer => answer.ok || answer.code === 'too-old')).toBe(true)
    expect(done).toBeLessThan(40)
    expect(counted.reads).toBeLessThanOrEqual(16)
    expect(await service.proofOf('block/3')).toMatchObject({ ok: true })
  })

  it('fail with the code too-old instead of throwing when the store fails', async () => {
    const broken = {
      range: async () => Promise.reject(new Error('disk')),
      block: async () => Promise.reject(new Error('disk'))
    }
    expect(await new ProofQueries(core(), broken, NO_PEERS).proofOf('block/3')).toMatchObject({ code: 'too-old' })
  })

  it('are fetched by height from a peer', async () => {
    const peer: ProofPeers = {
      peers: () => ['server'],
      async ask(_peer, bytes) {
        const request = decodeMessage(bytes, ['proofRequest'])
        if (!request.ok) return request
        const { subject } = request.value.value
        const reply = decodeMessage(await queries().answer(subject), ['proofReply'])
        return reply.ok ? ok(reply.value as never) : reply
      }
    }
    expect(await queries(new CountingStore([]), peer).findProof(`transaction/${old.height}/0`)).toEqual(
      await queries().proofOf(`transaction/${old.hash}/0`)
    )
  })

  it("are fetched from peers if the node has pruned the blocks, and are accepted only if they match the node's own final chain", async () => {
    const pruned = new CountingStore([])
    const honest = await queries().answer(new TextEncoder().encode('block/3'))
    const asked: string[] = []
    const others = (answers: Record<string, Uint8Array | null>): ProofPeers => ({
      peers: () => Object.keys(answers),
      ask: async peer => {
        asked.push(peer)
        const bytes = answers[peer]
        const message = bytes == null ? fail('timeout') : decodeMessage(bytes, ['proofReply'])
        return message.ok ? ok(message.value as never) : fail(message.code)
      }
    })
    const none = encodeMessage('proofReply', { proof: [], code: new Uint8Array(0) })
    const found = await queries(pruned, others({ silent: null, pruned: none, archive: honest })).findProof('block/3')
    expect(found).toMatchObject({ ok: true })
    expect(asked).toEqual(['silent', 'pruned', 'archive'])
    // One peer proves a different block, and the other uses a header that is not on this chain.
    const another = await queries().answer(new TextEncoder().encode('block/4'))
    const read = decodeMessage(honest, ['proofReply'])
    if (!read.ok) throw new Error(read.code)
    const [proof] = read.value.value.proof
    const forged = {
      ...proof!,
      header: { ...proof!.header, header: { ...proof!.header.header, stateRoot: new Uint8Array(32) } }
    }
    const forgedReply = encodeMessage('proofReply', { proof: [forged], code: new Uint8Array(0) })
    expect(await queries(pruned, others({ another, forgedReply })).findProof('block/3')).toMatchObject({
      code: 'too-old'
    })
  })

  describe('a newly joined node without old blocks', () => {
    const certificate = async (kind: string, height: number) =>
      table.stores[0]!.certificates.find(each => each.kind === kind && each.height === height) ?? null
    /**
     * Creates a new node with a single peer. That peer has all blocks ('archive'), has none
     * ('empty'), or sends the block after the requested one ('byzantine').
     */
    const newcomer = (peer: 'archive' | 'empty' | 'byzantine') => {
      const asked: string[] = []
      const queries = new BlockQueries(core(), new MemoryStore(), async question => {
        asked.push(question!.name)
        if (peer === 'empty') return null
        const request = decodeMessage(question!.request, ['proofRequest', 'rangeRequest'])
        if (!request.ok) throw new Error(request.code)
        const { kind, value } = request.value
        const from = kind === 'rangeRequest' ? value.from + (peer === 'byzantine' ? 1 : 0) : 0
        const answer =
          kind === 'proofRequest'
            ? await new ProofQueries(core(), store, NO_PEERS).answer(value.subject)
            : await new RangeCache({ range: store.range.bind(store), certificate }).reply(from, 64)
        const read = decodeMessage(answer, ['proofReply', 'rangeReply'])
        return read.ok ? question!.use(read.value) : null
      })
      return { queries, asked }
    }

    it('fetches an old block by height, and then its parent', async () => {
      const { queries, asked } = newcomer('archive')
      expect(core().tree.at(old.height)).toHaveLength(0)
      const found = await queries.block(old.height)
      expect(found).toMatchObject({ ok: true, value: { height: old.height, hash: old.hash, status: 'final' } })
      expect(asked).toEqual(['proofRequest', 'rangeRequest'])
      // The UI repeats the query at every new head, which must not cause new requests.
      await queries.block(old.height)
      expect(asked).toHaveLength(2)
      expect(found.ok && (await queries.block(found.value.parent))).toMatchObject({
        ok: true,
        value: { height: old.height - 1 }
      })
    })

    it('fails with the code state-gone when asked for the state that an old block reads (its witness)', () => {
      expect(newcomer('archive').queries.witness(old.height)).toMatchObject({ ok: false, code: 'state-gone' })
    })

    it("requests no proof for a fetched block if the node's own state still records the block's hash", async () => {
      const { queries, asked } = newcomer('archive')
      const height = core().tree.final.height - 100
      expect(await queries.block(height)).toMatchObject({ ok: true, value: { height } })
      expect(asked).toEqual(['rangeRequest'])
    })

    it('tells the user to ask an archive node when its peer sends the wrong block or none', async () => {
      for (const peer of ['empty', 'byzantine'] as const)
        expect(await newcomer(peer).queries.block(old.height)).toMatchObject({
          ok: false,
          code: 'unknown-block',
          message: expect.stringContaining('has archived the room since that block')
        })
      expect(await newcomer('archive').queries.block(core().tree.final.height + 99)).toMatchObject({
        ok: false,
        message: expect.stringContaining('may not exist yet')
      })
    })
  })
})
