/** The calls that export, import, protect and erase a node's key and chain. */
import { IMPORT_ROLLED_BACK } from '#shared/api'
import { fromHex } from '#core/encoding/bytes'
import type { ImportedNode, NodeApi } from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import type { NodeContents } from '#node/runtime/storage/nodeFile'
import { storedIdentity } from '#node/storage/storedIdentity'
import { agentIdText } from '#node/storage/watermarkFileName'
import { changeKeyProtection } from '../storage/keyProtection.ts'
import {
  exportEarlierNetwork,
  exportStore,
  importIntoStore,
  importIntoFreeSlot,
  exportKeyFile,
  keyConflict,
  verifyNodeFile,
  replaceKey,
  storeKeyInFreeSlot
} from '../storage/nodeFiles.ts'
import type { OpenedNode } from '../openNode.ts'
import { removePlots } from '../plots/openPlots.ts'
import { failureOf } from '../startFailure.ts'
import { catchAsFailure } from './nodeLifecycle.ts'
import type { NodeLifecycle } from './nodeLifecycle.ts'

const MEMORY_ONLY: ApiFailure = {
  ok: false,
  code: 'denied',
  message:
    'This node runs in memory only, so the change would be lost. Allow site data for this address and reload first.'
}

const isInMemory = ({ slotName }: OpenedNode): boolean => slotName === null

/** Halts the running node and imports the file into its store. */
async function replaceRunningNode(
  node: OpenedNode,
  oldKeyFile: string,
  contents: NodeContents,
  passphrase: string | null
): Promise<ApiResult<ImportedNode>> {
  const { agentId } = node.runtime
  await node.runtime.halt()
  try {
    const imported = await importIntoStore(node.store, contents, passphrase)
    return { ok: true, value: { ...imported, replaced: imported.agentId === agentId ? null : oldKeyFile } }
  } catch (error) {
    // The import may already have replaced the key. In that case `oldKeyFile` is the only copy of
    // the old key and must be returned.
    const current = await storedIdentity(node.store).catch(() => null)
    const { networkId, final } = contents
    if (current !== null && agentIdText(current) !== agentId)
      return {
        ok: true,
        value: {
          networkId,
          finalHeight: final.height,
          agentId: agentIdText(current),
          name: current.name,
          replaced: oldKeyFile
        }
      }
    return { ...failureOf(error), code: IMPORT_ROLLED_BACK }
  }
}

export function fileCalls(lifecycle: NodeLifecycle) {
  const keyFileText = ({ store, runtime }: OpenedNode): Promise<string> =>
    exportKeyFile(store, runtime.networkId, lifecycle.passphrase)

  return {
    exportKey: () => lifecycle.withNode(async node => ({ ok: true, value: await keyFileText(node) })),

    importKey: (text, filePassphrase, asksFirst) =>
      lifecycle.withNode(async node => {
        // An imported key takes effect only at the next start, and an in-memory store would be gone
        // by then.
        if (isInMemory(node)) return MEMORY_ONLY
        const { runtime, store } = node
        const { networkId, height: headHeight } = runtime.status()
        const result = await replaceKey(
          { store, networkId, headHeight, passphrase: lifecycle.passphrase },
          text,
          filePassphrase,
          asksFirst
        )
        if (result.ok && result.value.usesFilePassphrase) lifecycle.passphrase = filePassphrase
        return result
      }),

    storeKey: (...args) => catchAsFailure(() => storeKeyInFreeSlot(...args)),

    keyProtection: () =>
      lifecycle.withNode(async node => {
        if (isInMemory(node)) return { ok: true, value: 'memory' }
        return { ok: true, value: (await node.store.sealedKey()) === null ? 'open' : 'passphrase' }
      }),

    changePassphrase: (current, next) =>
      lifecycle.withNode(async node => {
        if (isInMemory(node)) return MEMORY_ONLY
        const result = await changeKeyProtection(node.store, current, next)
        if (result.ok) lifecycle.passphrase = next
        return result
      }),

    exportNode: (withKey, passphrase) =>
      lifecycle.withNode(async ({ runtime, store }) =>
        exportStore(store, withKey, passphrase ?? lifecycle.passphrase, () => runtime.status().stalledSince === null)
      ),

    exportEarlier: networkId => catchAsFailure(async () => exportEarlierNetwork(networkId)),

    importNode: (file, passphrase, asksFirst) =>
      catchAsFailure(async () => {
        const contents = await verifyNodeFile(file, passphrase)
        if (!contents.ok) return contents
        const { node } = lifecycle
        if (node !== null && isInMemory(node)) return MEMORY_ONLY
        const filePassphrase = contents.value.passphraseKey === null ? null : passphrase
        if (node === null || node.runtime.networkId !== contents.value.networkId)
          return importIntoFreeSlot(contents.value, filePassphrase, asksFirst)
        const destination = { store: node.store, networkId: node.runtime.networkId, passphrase: lifecycle.passphrase }
        const conflict = asksFirst ? await keyConflict(destination, contents.value.key?.identity) : null
        if (conflict !== null) return conflict
        return replaceRunningNode(node, await keyFileText(node), contents.value, lifecycle.passphrase ?? filePassphrase)
      }),

    erase: () =>
      lifecycle.withNode(async ({ runtime, store }) => {
        const { publicKey } = runtime.status()
        await runtime.halt()
        await store.erase()
        await lifecycle.stop()
        // Delete the proof-of-space plots too. Only this key can use them, and they take up most of
        // the storage. Ignore any failure here, because reporting it would wrongly suggest that the
        // agent was not erased.
        await removePlots(fromHex(publicKey)!).catch(() => undefined)
        return { ok: true, value: null }
      })
  } satisfies Partial<NodeApi>
}
