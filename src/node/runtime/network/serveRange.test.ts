import { describe, expect, it, vi } from 'vitest'
import { toHex } from '#core/encoding/bytes'
import type { BlockEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import { Certificate, VOTE_FINALISE } from '#core/schema'
import { addBlock, certificateFor, createNetwork, makeBlock } from '#core/testing/network'
import { decodeMessage } from '#core/encoding/wire'
import { MemoryStore } from '#platform/memoryStore'
import { storedBlock } from '../../storage/storedBlock.ts'
import { EMPTY_BATCH } from '../../ports.ts'
import { RangeCache } from './rangeCache.ts'
import { finalBlockAt } from './serveRange.ts'

const network = createNetwork(4)
const LENGTH = 6

/**
 * Builds a store with final blocks 1 to 6, a certificate for the last one, and a losing sibling at
 * each height.
 */
async function storeWithSiblings() {
  const store = new MemoryStore()
  const chain: BlockEntry[] = []
  const siblings: BlockEntry[] = []
  for (let parent = network.tree.final; chain.length < LENGTH; parent = chain.at(-1)!) {
    siblings.push(makeBlock(network, parent, { rank: 1 }))
    chain.push(addBlock(network.tree, makeBlock(network, parent)))
    network.tree.stateOf(chain.at(-1)!)
  }
  const last = chain.at(-1)!
  const proof = certificateFor(network, network.signers, last, VOTE_FINALISE)
  await store.commit({
    ...EMPTY_BATCH,
    blocks: [...chain, ...siblings].map(storedBlock),
    certificates: [{ kind: 'finalise', height: last.height, hash: last.hash, bytes: encode(Certificate, proof) }],
    final: { height: last.height, hash: last.hash }
  })
  return { store, chain, siblings }
}

describe('serving final blocks from a store', () => {
  it('reads a complete range once for all who ask, and one that may still grow each time', async () => {
    const { store, siblings } = await storeWithSiblings()
    await store.commit({ ...EMPTY_BATCH, removeBlocks: siblings.map(({ hash }) => hash) })
    const reads = vi.spyOn(store, 'range')
    const cache = new RangeCache(store)
    await Promise.all([cache.reply(1, LENGTH), cache.reply(1, LENGTH)])
    await cache.reply(1, LENGTH)
    expect(reads).toHaveBeenCalledTimes(1)
    await cache.reply(2, LENGTH)
    await cache.reply(2, LENGTH)
    expect(reads).toHaveBeenCalledTimes(3)
  })

  it('R7: serves every final block in the range and omits competing blocks that were not finalised', async () => {
    const { store, chain } = await storeWithSiblings()
    const reply = decodeMessage(await new RangeCache(store).reply(1, 64), ['rangeReply'])
    if (!reply.ok) throw new Error(reply.code)
    expect(reply.value.value.blocks.map(({ header }) => toHex(header.stateRoot))).toEqual(
      chain.map(({ header }) => toHex(header.stateRoot))
    )
    expect(reply.value.value.certificate).toHaveLength(1)
  })

  it('R12: serves a longer range than usual to reach the next certificate after a period without a quorum (inactivity leak)', async () => {
    const long = createNetwork(4)
    const chain: BlockEntry[] = []
    while (chain.length < 90) {
      chain.push(addBlock(long.tree, makeBlock(long, chain.at(-1) ?? long.tree.final)))
      long.tree.stateOf(chain.at(-1)!)
    }
    const proved = [70, 80, 90].map(height => chain[height - 1]!)
    const store = new MemoryStore()
    await store.commit({
      ...EMPTY_BATCH,
      blocks: chain.map(storedBlock),
      certificates: proved.map(entry => ({
        kind: 'finalise' as const,
        height: entry.height,
        hash: entry.hash,
        bytes: encode(Certificate, certificateFor(long, long.signers, entry, VOTE_FINALISE))
      })),
      final: { height: 90, hash: proved[2]!.hash }
    })
    const served = async (from: number, count: number) => {
      const reply = decodeMessage(await new RangeCache(store).reply(from, count), ['rangeReply'])
      if (!reply.ok) throw new Error(reply.code)
      return reply.value.value.blocks.map(({ header }) => header.height)
    }
    expect(await served(1, 64)).toEqual([])
    expect(await served(1, 256)).toEqual(Array.from({ length: 70 }, (_, i) => i + 1))
    expect((await served(20, 256)).at(-1)).toBe(80)
  })

  it('S2: returns the final block of a height only if a certificate proves it', async () => {
    const { store, chain } = await storeWithSiblings()
    for (const { height, header } of chain)
      expect((await finalBlockAt(store, height))?.header.stateRoot).toEqual(header.stateRoot)
    const uncertified = new MemoryStore()
    await uncertified.commit({
      ...EMPTY_BATCH,
      blocks: [storedBlock(chain[0]!)],
      final: { height: 2, hash: chain[1]!.hash }
    })
    expect(await finalBlockAt(uncertified, 1)).toBeNull()
  })
})
