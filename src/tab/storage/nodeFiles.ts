/**
 * Exports and imports node files and key files for this browser's databases. A file is fully
 * verified before anything is written.
 */
import type { ImportedKey, ImportedNode, ImportResult, KeyConflict, KeyTarget } from '#shared/api'
import type { ApiFailure, ApiResult } from '#shared/apiResult'
import { BACKUP_NODE_START, backupNodeEnd } from '#shared/backupLayout'
import { equalBytes } from '#core/encoding/bytes'
import { checkPassphrase, derivePassphraseKey } from '#core/crypto/seal'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { importWatermark, UNKNOWN_HISTORY_MARGIN_HEIGHTS, writeKeyFile } from '#node/storage/keyFile'
import type { KeyFile } from '#node/storage/keyFile'
import { openKeyFile, sealKeyFile } from '#node/storage/sealedKeyFile'
import { agentIdText } from '#node/storage/watermarkFileName'
import { exportNode, storeNodeContents, readNodeFile } from '#node/runtime/storage/nodeFile'
import type { NodeContents } from '#node/runtime/storage/nodeFile'
import { restoresAuthority } from '#node/runtime/storage/restoredAuthority'
import { storedIdentity } from '#node/storage/storedIdentity'
import type { Identity, NodeStore } from '#node/ports'
import { examineDatabase } from '#platform/browser/idbLosses'
import { rememberNetwork } from '#platform/browser/originDb'
import { createWebCryptoFastVerifier } from '#platform/crypto/webCryptoFast'
import { sealIdentity, sealRandomness } from './keyProtection.ts'
import { createIdentity } from '../identity.ts'
import { openSlotStore } from './openStore.ts'

/** How long an export waits for the block in progress to become final. */
const SETTLE_TIMEOUT_MS = 10_000
/**
 * The delay between attempts to export a node. It is short enough to hit the gap between one block
 * becoming final and the next round starting.
 */
const RETRY_INTERVAL_MS = 100

const NO_ROOM_FOR_KEY: ApiFailure = {
  ok: false,
  code: 'bad-key',
  message: 'Neither this page nor this old key file names a room. Join the room first, and then import the key.'
}

/**
 * Returns the text of a key file, which holds the key but no chain.
 * @param passphrase that of the stored key, which then encrypts the file too
 */
export async function exportKeyFile(store: NodeStore, networkId: string, passphrase: string | null): Promise<string> {
  const text = writeKeyFile(await storedIdentity(store), networkId, await store.signingWatermark())
  return passphrase === null ? text : sealKeyFile(text, passphrase, sealRandomness())
}

interface KeyDestination {
  store: NodeStore
  networkId: string
  headHeight: number
  /** The passphrase of the stored key, or null if that is unencrypted. */
  passphrase: string | null
}

type OpenedKeyFile = KeyFile & { passphrase: string | null }

/** Returns what the import of a key would cost, or null if the store holds that key or none is imported. */
export async function keyConflict(
  { store, networkId, passphrase }: Omit<KeyDestination, 'headHeight'>,
  imported: Identity | undefined
): Promise<KeyConflict | null> {
  const { name, secretKey } = await storedIdentity(store)
  if (imported === undefined || equalBytes(imported.secretKey, secretKey)) return null
  return {
    ok: false,
    code: 'replaces-key',
    message: `The import would replace the key of ${name}.`,
    stored: { name, keyFile: await exportKeyFile(store, networkId, passphrase) },
    importedName: imported.name
  }
}

/** Replaces the store's key with the one in a key file. */
export async function replaceKey(
  destination: KeyDestination,
  text: string,
  filePassphrase: string | null,
  asksFirst: boolean
): Promise<ImportResult<ImportedKey>> {
  const file = openKeyFile(text, filePassphrase)
  if (!file.ok) return { ok: false, code: file.code, message: file.detail }
  const conflict = await keyConflict(destination, file.value.identity)
  if (conflict !== null && asksFirst) return conflict
  const replaced =
    conflict?.stored.keyFile ?? (await exportKeyFile(destination.store, destination.networkId, destination.passphrase))
  return { ok: true, value: { ...(await installKey(destination, file.value)), replaced } }
}

/** Stores the key in a key file as the agent with which a tab joins next. */
export async function storeKeyInFreeSlot(
  text: string,
  filePassphrase: string | null,
  target: KeyTarget,
  asksFirst: boolean
): Promise<ImportResult<ImportedKey & { place: string }>> {
  const file = openKeyFile(text, filePassphrase)
  if (!file.ok) return { ok: false, code: file.code, message: file.detail }
  const networkId = target.networkId ?? file.value.promised?.networkId
  if (networkId === undefined) return NO_ROOM_FOR_KEY
  return withFreeSlot(networkId, target.place, async (store, place) => {
    const { hasKey } = await examineDatabase(place)
    const destination = { store, networkId, headHeight: target.headHeight, passphrase: null }
    const conflict = hasKey && asksFirst ? await keyConflict(destination, file.value.identity) : null
    if (conflict !== null) return conflict
    const replaced = hasKey ? await exportKeyFile(store, networkId, null) : null
    // What is left of a chain is useless without the values that were lost with the key.
    if (!hasKey) await store.forgetChain()
    return { ok: true, value: { ...(await installKey(destination, file.value)), replaced, place } }
  })
}

async function installKey(
  { store, networkId, headHeight, passphrase }: KeyDestination,
  file: OpenedKeyFile
): Promise<Omit<ImportedKey, 'replaced'>> {
  const { identity } = file
  const protection = passphrase ?? file.passphrase
  await store.replaceIdentity(
    identity,
    importWatermark(file, networkId, headHeight),
    protection === null ? null : sealIdentity(identity, protection)
  )
  return { agentId: agentIdText(identity), name: identity.name, usesFilePassphrase: protection !== passphrase }
}

/**
 * Exports the store as a node file, waiting for a gap between blocks if necessary.
 * @param isFinalising whether the node is finalising blocks. If the room has stalled, waiting is
 *   pointless.
 */
export async function exportStore(
  store: NodeStore,
  withKey: boolean,
  passphrase: string | null,
  isFinalising: () => boolean
): Promise<ApiResult<Uint8Array>> {
  const passphraseError = withKey && passphrase !== null ? checkPassphrase(passphrase) : null
  if (passphraseError !== null) return { ok: false, code: passphraseError.code, message: passphraseError.detail }
  const random = sealRandomness()
  const choice = !withKey
    ? ({ kind: 'none' } as const)
    : passphrase === null
      ? ({ kind: 'plain' } as const)
      : ({ kind: 'sealed', passphraseKey: derivePassphraseKey(passphrase, random), random } as const)
  const deadline = Date.now() + SETTLE_TIMEOUT_MS
  for (;;) {
    const file = await exportNode(store, choice, isFinalising() && Date.now() < deadline)
    if (file.ok) return file
    if (file.code !== 'unsettled') return { ok: false, code: file.code, message: file.detail }
    await new Promise(resolve => setTimeout(resolve, RETRY_INTERVAL_MS))
  }
}

/** Exports the node of a network that this browser joined earlier. */
export async function exportEarlierNetwork(networkId: string): Promise<ApiResult<Uint8Array>> {
  const { store, slot } = await openSlotStore(networkId)
  try {
    return await exportStore(store, (await store.sealedKey()) === null, null, () => false)
  } finally {
    await store.close()
    await slot.release()
  }
}

/** @param bytes a node file, or the start of a server's backup, whose history is then left out */
export async function verifyNodeFile(bytes: Uint8Array, passphrase: string | null): Promise<ApiResult<NodeContents>> {
  const verifier = createAsyncVerifier({
    cache: new VerificationCache(),
    fast: await createWebCryptoFastVerifier(globalThis.crypto.subtle)
  })
  const nodeEnd = backupNodeEnd(bytes)
  const node = nodeEnd === null ? bytes : bytes.subarray(BACKUP_NODE_START, nodeEnd)
  const file = await readNodeFile(node, passphrase, verifier, Date.now())
  return file.ok ? file : { ok: false, code: file.code, message: file.detail }
}

/**
 * Imports a node file into a store. No node may be running on the store.
 * @param passphrase encrypts the imported key; null leaves it unencrypted
 * @param fallbackIdentity the identity to use if neither the store nor the file has a key; null to
 *   generate one
 */
export async function importIntoStore(
  store: NodeStore,
  contents: NodeContents,
  passphrase: string | null,
  fallbackIdentity: Identity | null = null
): Promise<ImportedNode> {
  const protect = (key: Identity) => (passphrase === null ? null : sealIdentity(key, passphrase))
  const isRestoredAuthority = await restoresAuthority(store, contents)
  const stored = isRestoredAuthority ? withSilentKey(contents) : contents
  const identity = await storeNodeContents(store, stored, () => fallbackIdentity ?? createIdentity(null), protect)
  await rememberNetwork(contents.networkId, contents.genesis, Date.now()).catch(() => undefined)
  return {
    networkId: contents.networkId,
    finalHeight: contents.final.height,
    agentId: agentIdText(identity),
    name: identity.name,
    replaced: null,
    isRestoredAuthority
  }
}

/**
 * The room may have gone on since the file was saved. With its next heights closed, the authority finalises nothing
 * until the others have done so without it, or its user forces a restart.
 */
function withSilentKey(contents: NodeContents): NodeContents {
  const { networkId, final } = contents
  const key = contents.key!
  const { height, promises } = importWatermark(key, networkId, final.height)
  return {
    ...contents,
    key: { ...key, promised: { networkId, height: height + UNKNOWN_HISTORY_MARGIN_HEIGHTS, promises } }
  }
}

/**
 * Imports a node file into one of the browser's identity databases (slots) for the file's network.
 * It picks a database that no tab is using. The agent that is already stored there is kept unless
 * the file contains a key.
 */
export const importIntoFreeSlot = (
  contents: NodeContents,
  passphrase: string | null,
  asksFirst: boolean
): Promise<ImportResult<ImportedNode>> =>
  withFreeSlot(contents.networkId, null, async (store, place) => {
    const { hasKey } = await examineDatabase(place)
    const destination = { store, networkId: contents.networkId, passphrase: null }
    const conflict = hasKey ? await keyConflict(destination, contents.key?.identity) : null
    if (conflict !== null && asksFirst) return conflict
    const imported = await importIntoStore(store, contents, passphrase)
    return { ok: true, value: { ...imported, replaced: conflict?.stored.keyFile ?? null } }
  })

/** @param own the slot to take if it is free */
async function withFreeSlot<T>(
  networkId: string,
  own: string | null,
  work: (store: NodeStore, slotName: string) => Promise<ImportResult<T>>
): Promise<ImportResult<T>> {
  const { store, slot } = await openSlotStore(networkId, { own })
  try {
    const locked = await store.sealedKey()
    if (locked !== null)
      return {
        ok: false,
        code: 'locked',
        message: `${locked.name} is already stored here, and its key is protected by a passphrase. Start that node first, then import the file.`
      }
    return await work(store, slot.name)
  } finally {
    await store.close()
    await slot.release()
  }
}
