/**
 * Compares a link's trusted checkpoint with the local store before a light node starts, so that a
 * link never overwrites an existing chain.
 */
import type { ApiResult } from '#shared/apiResult'
import type { Checkpoint as NamedCheckpoint } from '#shared/views/light'
import { equalBytes, fromHex, toHex } from '#core/encoding/bytes'
import type { Checkpoint } from '#core/light/stateHeader'
import { blockHash } from '#core/crypto/signing'
import type { NodeStore } from '../../ports.ts'
import { fromStoredHeaders, readStoredHeaders } from '../../storage/storedHeaders.ts'

/**
 * How the stored chain relates to a checkpoint:
 * - `begun`: a light node already started from this checkpoint and stored its header.
 * - `agrees`: the stored chain contains the checkpoint's block.
 * - `contradicts`: the stored chain has a different block at that height.
 * - `apart`: a chain is stored, but it has no block at that height.
 * - `nothing`: no chain is stored.
 */
export type CheckpointComparison =
  | { what: 'begun' | 'agrees' | 'apart' | 'nothing' }
  | { what: 'contradicts'; hash: string }

export async function compareWithStore(
  store: Pick<NodeStore, 'load' | 'range' | 'stateHeaders'>,
  networkId: Uint8Array,
  { height, hash }: Checkpoint
): Promise<CheckpointComparison> {
  const headers = fromStoredHeaders(await readStoredHeaders(store)).map(({ header }) => header)
  const storedHeader = headers.find(header => header.height === height)
  if (storedHeader !== undefined) {
    const storedHash = blockHash(networkId, storedHeader)
    return equalBytes(storedHash, hash) ? { what: 'begun' } : { what: 'contradicts', hash: toHex(storedHash) }
  }
  const [block] = await store.range(height, 1)
  if (block?.height === height)
    return block.hash === toHex(hash) ? { what: 'agrees' } : { what: 'contradicts', hash: block.hash }
  const stored = await store.load()
  return { what: headers.length > 0 || (stored !== null && stored.final.height > 0) ? 'apart' : 'nothing' }
}

/**
 * Decides where a light node starts when its link names a checkpoint.
 * @param linkCheckpoint with `isRequired`, it is used even if a chain is stored
 * @param notify receives a status message for the user
 * @returns the checkpoint, or undefined to continue from the stored chain. Fails with
 *   `checkpoint-damaged` if the checkpoint is malformed, or with `checkpoint-contradicts`.
 */
export async function startingCheckpoint(
  store: Parameters<typeof compareWithStore>[0],
  networkId: string,
  linkCheckpoint: NamedCheckpoint & { isRequired?: boolean },
  notify: (message: string) => void = () => undefined
): Promise<ApiResult<Checkpoint | undefined>> {
  // The value may come from browser storage, so its type cannot be trusted.
  const { height, hash: text } = linkCheckpoint as { height: unknown; hash: unknown }
  const hash = typeof text === 'string' ? fromHex(text) : null
  if (hash?.length !== 32 || typeof height !== 'number' || !Number.isSafeInteger(height) || height < 1)
    return {
      ok: false,
      code: 'checkpoint-damaged',
      message:
        'The link’s checkpoint is damaged: it needs a block height and a hash of 64 hex digits. Ask for the link again.'
    }
  const comparison = await compareWithStore(store, fromHex(networkId)!, { height, hash })
  if (comparison.what === 'contradicts')
    return {
      ok: false,
      code: 'checkpoint-contradicts',
      message: `The link names block ${toHex(hash).slice(0, 16)}… at #${height}, but this node has ${comparison.hash.slice(0, 16)}… at that height, so they are on different chains. Its chain was not changed. Ask for a new link, or join without the checkpoint to continue with that chain.`
    }
  if (comparison.what === 'begun' || comparison.what === 'nothing' || linkCheckpoint.isRequired === true)
    return { ok: true, value: { height, hash } }
  notify('This tab already has a chain and continues from it, so the link’s checkpoint is not needed.')
  return { ok: true, value: undefined }
}
