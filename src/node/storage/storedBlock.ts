/** Converts an entry of the block tree to a complete block, and to its row in the store. */
import type { BlockEntry } from '#core/chain/blockTree'
import { encode } from '#core/encoding/codec'
import { assert } from '#core/result'
import { Block } from '#core/schema'
import type { Header } from '#core/schema'
import type { StoredBlock } from '../ports.ts'
import { subjectsOf } from './blockSubjects.ts'

export function wholeBlock(entry: BlockEntry): Block {
  assert(entry.transactions !== null, 'the block body is available')
  return { header: entry.header, signature: entry.signature, transactions: entry.transactions }
}

/**
 * Caches stored rows by header object, so that nodes in one process share the row of the same
 * block. The header commits to the body, so it is a sufficient key.
 */
const rowCache = new WeakMap<Header, { signature: Uint8Array; row: StoredBlock }>()

export function storedBlock(entry: BlockEntry): StoredBlock {
  const block = wholeBlock(entry)
  const known = rowCache.get(block.header)
  if (known?.signature === block.signature) return known.row
  const row = { hash: entry.hash, height: entry.height, bytes: encode(Block, block), subjects: subjectsOf(block) }
  rowCache.set(block.header, { signature: block.signature, row })
  return row
}
