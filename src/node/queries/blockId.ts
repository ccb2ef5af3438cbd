/** Resolves a block id typed by the user: a height, a hash, or a hash prefix of a recent block. */
import { fromHex, toHex } from '#core/encoding/bytes'
import { parsePastedBlock } from '#core/encoding/pastedText'
import type { NodeCore } from '../full/nodeCore.ts'

/**
 * Parses a block id as a height or a 32-byte hex hash.
 * @returns null if it is neither
 */
export function parseBlockId(id: number | string): number | string | null {
  if (typeof id === 'number') return Number.isInteger(id) && id >= 0 && id < 2 ** 32 ? id : null
  if (/^\d{1,10}$/.test(id)) return parseBlockId(Number(id))
  return fromHex(id)?.length === 32 ? id.toLowerCase() : null
}

/**
 * @param id unvalidated input, for example from the console
 * @returns a height or a full hex hash, or null if the input is neither
 */
export const toBlockId = (id: unknown): number | string | null =>
  parseBlockId(typeof id === 'number' ? id : (parsePastedBlock(String(id)) ?? ''))

/**
 * Returns all hashes with this prefix among the blocks in the tree and the final blocks recorded in
 * the state.
 */
export function hashesWithPrefix({ tree }: NodeCore, text: unknown): string[] {
  const prefix = typeof text === 'string' ? parsePastedBlock(text) : null
  if (typeof prefix !== 'string') return []
  const hashes = new Set([...tree.all()].map(({ hash }) => hash))
  for (let height = tree.final.height - 1; height >= 0; height--) {
    const record = tree.final.state!.blockRecord(height)
    if (record === null) break
    hashes.add(toHex(record.hash))
  }
  return [...hashes].filter(hash => hash.startsWith(prefix))
}
