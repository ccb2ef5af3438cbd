/**
 * The `--export` and `--import` commands, which copy the whole node between the data folder and a
 * file without starting the server.
 */
import { open, readFile, stat } from 'node:fs/promises'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { sealKey } from '#node/storage/keyLock'
import { agentIdText } from '#node/storage/watermarkFileName'
import { exportNode, storeNodeContents, MAX_NODE_FILE_BYTES, readNodeFile } from '#node/runtime/storage/nodeFile'
import type { KeyChoice, NodeContents } from '#node/runtime/storage/nodeFile'
import { StoreError } from '#node/ports'
import type { NodeStore } from '#node/ports'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { StartError } from './startError'
import type { ServerOptions } from './options/options'
import { withStore } from '../server'
import { joiningServerIdentity, sealRandom, unlockServerKey } from '../node/serverKey'
import { removeWithRetry, renameWithRetry } from '#platform/server/lockedFiles'

/**
 * @returns a summary for the operator
 * @throws StartError if the file or the store cannot be used
 */
export async function exportOrImport(options: ServerOptions): Promise<string> {
  const { file, ...command } = options.transfer!
  try {
    // Validate the file before opening the store, so that an invalid file does not cause the
    // existing room to be archived.
    const contents = command.kind === 'import' ? await readExportedNode(file, options) : null
    // An export reads the current room, even if QUORUMBLE_NEW_NETWORK is set for the server.
    const newNetwork = options.newNetwork && command.kind === 'import'
    return await withStore({ ...options, newNetwork }, async store => {
      const sealed = await unlockServerKey(store, options)
      return command.kind === 'export'
        ? exportTo(store, file, command.withKey, options.passphrase)
        : importInto(store, contents!, options, sealed)
    })
  } catch (error) {
    if (error instanceof StoreError) throw new StartError(error.message)
    if (typeof (error as NodeJS.ErrnoException).code === 'string')
      throw new StartError(`${file} cannot be used (${(error as NodeJS.ErrnoException).code}). Give another file.`)
    throw error
  }
}

async function exportTo(store: NodeStore, file: string, withKey: boolean, passphrase: string | null): Promise<string> {
  const bytes = await exportNode(store, keyChoice(withKey, passphrase))
  if (!bytes.ok) throw new StartError(bytes.detail)
  // Write to a temporary file and sync it, so that the export is atomic and on disk before success
  // is reported.
  const temporaryFile = `${file}.part`
  const handle = await open(temporaryFile, 'w', 0o600)
  try {
    await handle.writeFile(bytes.value)
    await handle.sync()
  } catch (error) {
    await removeWithRetry(temporaryFile)
    throw error
  } finally {
    await handle.close()
  }
  await renameWithRetry(temporaryFile, file)
  const keyNote = !withKey
    ? 'without its key'
    : passphrase === null
      ? 'with its key unencrypted: anyone who has the file can act as this agent'
      : 'with its key encrypted by the passphrase'
  return `Exported the node to ${file} (${bytes.value.length} bytes), ${keyNote}.${withKey ? await closedHeightsNote(store) : ''}`
}

function keyChoice(withKey: boolean, passphrase: string | null): KeyChoice {
  if (!withKey) return { kind: 'none' }
  return passphrase === null ? { kind: 'plain' } : { kind: 'sealed', passphrase, random: sealRandom() }
}

async function readExportedNode(
  file: string,
  { legacyPassphrases = [], passphrase }: ServerOptions
): Promise<NodeContents> {
  if ((await stat(file)).size > MAX_NODE_FILE_BYTES)
    throw new StartError(
      `${file} is larger than ${MAX_NODE_FILE_BYTES / 1024 / 1024} MiB, so it is not an exported node. Give the file that --export wrote.`
    )
  const fast = createNodeFastVerifier()
  const verifier = createAsyncVerifier({
    cache: new VerificationCache(),
    fast: { verify: async check => fast.verify(check) }
  })
  const bytes = new Uint8Array(await readFile(file))
  let contents = await readNodeFile(bytes, passphrase, verifier, Date.now())
  for (const other of legacyPassphrases)
    if (!contents.ok && contents.code === 'wrong-passphrase')
      contents = await readNodeFile(bytes, other, verifier, Date.now())
  if (!contents.ok)
    throw new StartError(
      contents.code === 'needs-passphrase'
        ? `The key in ${file} is encrypted. Set QUORUMBLE_PASSPHRASE to its passphrase.`
        : contents.detail
    )
  return contents.value
}

/**
 * @param sealed whether the key in the data folder is encrypted, in which case the imported key is
 *   encrypted too
 */
async function importInto(
  store: NodeStore,
  contents: NodeContents,
  { dataDirectory, passphrase }: ServerOptions,
  sealed: boolean
): Promise<string> {
  await store.init(contents.genesis).catch((error: unknown) => {
    if ((error as StoreError).code !== 'damaged') throw error
    throw new StartError(
      `${dataDirectory} holds a different room and its key. Choose another folder with --data, or add --new-network to set that room aside.`
    )
  })
  const identity = await storeNodeContents(store, contents, joiningServerIdentity, key =>
    sealed ? sealKey(key, passphrase!, sealRandom()) : null
  )
  return `Imported the node up to final block ${contents.final.height}, as agent ${agentIdText(identity)}. Start the server to continue.${await closedHeightsNote(store)}`
}

async function closedHeightsNote(store: NodeStore): Promise<string> {
  const closedUpTo = await store.closedUpTo()
  const finalHeight = (await store.load())!.final.height
  if (closedUpTo <= finalHeight) return ''
  return (
    ` The key may have signed blocks up to height ${closedUpTo} that are missing here, so it will not vote until the chain has passed that height. ` +
    'If the room has no quorum without it, for example because it is the only validator, start the server once with --re-anchor. ' +
    `Stop every other copy of this node first: blocks finalised elsewhere after height ${finalHeight} would be lost, and the key could be penalised for equivocation.`
  )
}
