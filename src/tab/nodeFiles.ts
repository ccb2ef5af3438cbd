/** Whole nodes out of and into this browser's databases. A file is checked as a whole before anything is touched. */
import type { ImportedNode, Result } from '../bridge/api'
import { checkPassphrase, SEAL_RANDOM_BYTES } from '../core/crypto/seal'
import { VerificationCache } from '../core/crypto/verificationCache'
import { createAsyncVerifier } from '../core/crypto/verifier'
import { readKeyFile, silenceOf, writeKeyFile } from '../node/disk/keyFile'
import { agentIdText } from '../node/disk/markName'
import { exportNode, keepNode, readNodeFile } from '../node/disk/nodeFile'
import type { NodeContents } from '../node/disk/nodeFile'
import { storedIdentity } from '../node/disk/storedIdentity'
import type { Identity, NodeStore } from '../node/ports'
import { rememberNetwork } from '../platform/browser/originDb'
import { createWebCryptoFast } from '../platform/crypto/webCryptoFast'
import { sealed } from './keyProtection'
import { freshIdentity } from './identity'
import { openSlotStore } from './openStore'

/** By then the block that is under way is final, ms. */
const SETTLED_WITHIN_MS = 10_000
/** Such a moment is looked for so often, ms: between two blocks there is at least one. */
const LOOK_MS = 100

/** The key alone, as text. */
export async function keyFileOf(store: NodeStore, networkId: string): Promise<string> {
  return writeKeyFile(await storedIdentity(store), networkId, await store.promised())
}

/** @param passphrase over the key that is there, and so over the one that comes; null: in the open @returns `bad-key`; else who the agent is from the next start on */
export async function replaceKey(
  store: NodeStore,
  text: string,
  networkId: string,
  headHeight: number,
  passphrase: string | null
): Promise<Result<{ agentId: string; replaced: string }>> {
  const file = readKeyFile(text)
  if (!file.ok) return { ok: false, code: file.code, message: file.detail }
  const { identity } = file.value
  const replaced = await keyFileOf(store, networkId)
  await store.replaceIdentity(identity, silenceOf(file.value, networkId, headHeight), passphrase === null ? null : sealed(identity, passphrase))
  return { ok: true, value: { agentId: agentIdText(identity), replaced } }
}

/** @param goesOn whether its node makes blocks final meanwhile: where its room stands still, nothing is gained by waiting */
export async function exportFrom(store: NodeStore, withKey: boolean, passphrase: string | null, goesOn: () => boolean): Promise<Result<Uint8Array>> {
  const weak = withKey && passphrase !== null ? checkPassphrase(passphrase) : null
  if (weak !== null) return { ok: false, code: weak.code, message: weak.detail }
  const random = crypto.getRandomValues(new Uint8Array(SEAL_RANDOM_BYTES))
  const choice = !withKey ? ({ kind: 'none' } as const) : passphrase === null ? ({ kind: 'plain' } as const) : ({ kind: 'sealed', passphrase, random } as const)
  const until = Date.now() + SETTLED_WITHIN_MS
  for (;;) {
    const file = await exportNode(store, choice, goesOn() && Date.now() < until)
    if (file.ok) return file
    if (file.code !== 'unsettled') return { ok: false, code: file.code, message: file.detail }
    await new Promise(resolve => setTimeout(resolve, LOOK_MS))
  }
}

/** Out of a network that this browser was in before. */
export async function exportEarlier(networkId: string): Promise<Result<Uint8Array>> {
  const { store, slot } = await openSlotStore(networkId)
  try {
    return await exportFrom(store, (await store.sealedKey()) === null, null, () => false)
  } finally {
    await store.close()
    await slot.release()
  }
}

export async function readFile(bytes: Uint8Array, passphrase: string | null): Promise<Result<NodeContents>> {
  const verifier = createAsyncVerifier({ cache: new VerificationCache(), fast: await createWebCryptoFast(globalThis.crypto.subtle) })
  const file = await readNodeFile(bytes, passphrase, verifier, Date.now())
  return file.ok ? file : { ok: false, code: file.code, message: file.detail }
}

/**
 * Into a store that no node runs on.
 * @param passphrase over the key that is there, and so over the one that comes; null: in the open
 * @param fresh the key of an empty store, when the file has none; null: a new one
 */
export async function keepIn(store: NodeStore, contents: NodeContents, passphrase: string | null, fresh: Identity | null = null): Promise<ImportedNode> {
  const protect = (key: Identity) => (passphrase === null ? null : sealed(key, passphrase))
  const identity = await keepNode(store, contents, () => fresh ?? freshIdentity(null), protect)
  await rememberNetwork(contents.networkId, contents.genesis, Date.now()).catch(() => undefined)
  return { networkId: contents.networkId, finalHeight: contents.final.height, agentId: agentIdText(identity), replaced: null }
}

/** Who is kept there now. */
export const agentIn = async (store: NodeStore): Promise<string> => agentIdText(await storedIdentity(store))

/** Into a free slot of the file's network: the agent that is kept there already, if any, stays unless the file brings a key. */
export async function keepInFreeSlot(contents: NodeContents): Promise<Result<ImportedNode>> {
  const { store, slot } = await openSlotStore(contents.networkId)
  try {
    const locked = await store.sealedKey()
    if (locked !== null)
      return { ok: false, code: 'locked', message: `${locked.name} is here already, with its key under a passphrase. Start that node, then import.` }
    return { ok: true, value: await keepIn(store, contents, null) }
  } finally {
    await store.close()
    await slot.release()
  }
}
