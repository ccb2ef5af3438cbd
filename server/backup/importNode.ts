/** The `--import` command, which verifies a node file or a backup and restores it into the data folder. */
import { createReadStream, rmSync } from 'node:fs'
import { mkdtemp, readFile, stat } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { VerificationCache } from '#core/crypto/verificationCache'
import { createAsyncVerifier } from '#core/crypto/verifier'
import { equalBytes, fromHex } from '#core/encoding/bytes'
import { StoreError } from '#node/ports'
import type { CommitBatch, NodeStore } from '#node/ports'
import { MAX_NODE_FILE_BYTES, readNodeFile, storeNodeContents } from '#node/runtime/storage/nodeFile'
import type { NodeContents } from '#node/runtime/storage/nodeFile'
import { restoresAuthority } from '#node/runtime/storage/restoredAuthority'
import { sealKey } from '#node/storage/keyLock'
import { agentIdText } from '#node/storage/watermarkFileName'
import { createNodeFastVerifier } from '#platform/crypto/nodeFast'
import { describeWriteFailure, PRIVATE_MODE, writeNewFile } from '#platform/server/atomicFile'
import { markAsRestored } from '../data/restore/originMark.ts'
import { RESTORED_NOTE } from '../data/restore/restoreGuard.ts'
import { sealingKey, sealRandom } from '../data/passphraseKeys.ts'
import { joiningServerIdentity } from '../data/serverKey.ts'
import { beginImport, endImport } from '../data/unfinishedImport.ts'
import type { ServerOptions } from '../serverOptions.ts'
import { PassphraseError, StartError } from '../startError.ts'
import { damagedBackup, readBackupVersion, readFrames } from './backupFile.ts'
import { decodeCompanionFiles, restoreCompanionFiles } from './companionFiles.ts'
import type { CompanionFiles } from './companionFiles.ts'
import { exportTo } from './exportNode.ts'
import { HistoryWalk, readHistoryPage } from './history.ts'
import { unsealFrame } from './sealedFrame.ts'
import { closedHeightsNote, FORK_NOTE, historyNote, laterBlocksNote, progressPrinter } from './summary.ts'
import type { Progress } from './summary.ts'

/** A file that has been verified to its end. Its history is read again when it is stored. */
export interface VerifiedFile {
  file: string
  contents: NodeContents
  companions: CompanionFiles
  /** The number of frames before the history, or null if the file has none. */
  framesBeforeHistory: number | null
}

/** @throws StartError if any part of the file is invalid */
export async function verifyFile(
  given: string,
  options: ServerOptions,
  progress = progressPrinter
): Promise<VerifiedFile> {
  const stats = await stat(given)
  const file = stats.isFIFO() || stats.isSocket() ? await copyOfPipe(given) : given
  const version = await readBackupVersion(file)
  const framesBeforeHistory = version === null ? null : version === 2 ? 1 : 2
  const [node = new Uint8Array(0), secondFrame] =
    framesBeforeHistory === null ? [await readWholeFile(file)] : await readFirstFrames(file, framesBeforeHistory)
  const contents = await verifyNode(node, given, options)
  const companions = version === 4 ? unsealCompanions(secondFrame, contents, node) : secondFrame
  if (companions === null) throw damagedBackup(given)
  const verified: VerifiedFile = {
    file,
    contents,
    companions: companions === undefined ? [] : decodeCompanionFiles(companions),
    framesBeforeHistory
  }
  await walkHistory(verified, progress, 'Verifying', async () => undefined)
  return verified
}

/** @returns null if the frame is missing, or is not the one that was sealed with this node */
const unsealCompanions = (
  frame: Uint8Array | undefined,
  { passphraseKey }: NodeContents,
  node: Uint8Array
): Uint8Array | null => (frame === undefined || passphraseKey === null ? null : unsealFrame(frame, passphraseKey, node))

/** A backup is read twice, which a pipe does not allow. The copy is deleted when the command ends. */
async function copyOfPipe(pipe: string): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorumble-import-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  const copy = join(folder, 'piped')
  await writeNewFile(copy, createReadStream(pipe), PRIVATE_MODE).catch((error: unknown) => {
    throw new StartError(describeWriteFailure(copy, error, 'Save the backup to a file, and import that.'))
  })
  return copy
}

async function readFirstFrames(file: string, count: number): Promise<Uint8Array[]> {
  const frames: Uint8Array[] = []
  for await (const frame of readFrames(file)) if (frames.push(frame) === count) break
  return frames
}

async function readWholeFile(file: string): Promise<Uint8Array> {
  if ((await stat(file)).size > MAX_NODE_FILE_BYTES)
    throw new StartError(
      `${file} is larger than ${MAX_NODE_FILE_BYTES / 1024 / 1024} MiB and does not start as a backup does. Give the file that --export wrote.`
    )
  return new Uint8Array(await readFile(file))
}

async function verifyNode(
  bytes: Uint8Array,
  file: string,
  { legacyPassphrases = [], passphrase }: ServerOptions
): Promise<NodeContents> {
  const fast = createNodeFastVerifier()
  const verifier = createAsyncVerifier({
    cache: new VerificationCache(),
    fast: { verify: async check => fast.verify(check) }
  })
  // The files of one backup folder share a salt, so the key that is already known usually fits.
  const knownKey = passphrase === null ? null : await sealingKey(passphrase)
  let contents = await readNodeFile(bytes, knownKey, verifier, Date.now())
  for (const other of [passphrase, ...legacyPassphrases])
    if (!contents.ok && contents.code === 'wrong-passphrase')
      contents = await readNodeFile(bytes, other, verifier, Date.now())
  if (contents.ok) return contents.value
  const remedy = 'Set QUORUMBLE_PASSPHRASE to the passphrase that it was exported with.'
  if (contents.code === 'needs-passphrase') throw new PassphraseError(`${file} is encrypted. ${remedy}`)
  if (contents.code === 'wrong-passphrase')
    throw new PassphraseError(`The passphrase is wrong for ${file}, or the file has been modified. ${remedy}`)
  throw new StartError(contents.detail)
}

/** Verifies each page of the file's history and passes it to `use`. */
async function walkHistory(
  { file, contents, framesBeforeHistory }: VerifiedFile,
  progress: Progress,
  activity: string,
  use: (batch: CommitBatch) => Promise<void>
): Promise<HistoryWalk> {
  const { blocks, snapshot } = contents.batch
  const first = blocks.find(({ hash }) => hash === snapshot?.snapshot.hash)
  const walk = new HistoryWalk(fromHex(contents.networkId)!, first)
  if (framesBeforeHistory === null) return walk
  const showProgress = progress(activity, walk)
  const frames = readFrames(file)
  for (let skipped = 0; skipped < framesBeforeHistory; skipped++) await frames.next()
  for await (const page of frames) {
    await use(readHistoryPage(page, walk))
    showProgress()
  }
  return walk
}

/**
 * @param sealed whether the key in the data folder is encrypted, in which case the imported key is
 *   encrypted too, as it is if the file's was
 * @returns a summary for the operator
 */
export async function importInto(
  store: NodeStore,
  verified: VerifiedFile,
  { dataDirectory, passphrase }: ServerOptions,
  sealed: boolean,
  progress = progressPrinter
): Promise<string> {
  const { contents } = verified
  try {
    const existing = await store.load()
    if (existing !== null && !equalBytes(existing.genesis, contents.genesis))
      throw new StartError(
        `${dataDirectory} holds a different room and its key. Choose another folder with --data, or add --new-network to set that room aside.`
      )
    const keyNote = existing === null ? '' : await saveReplacedKey(store, contents, dataDirectory, passphrase)
    const isRestore = await restoresAuthority(store, contents)
    await beginImport(dataDirectory)
    if (isRestore) await markAsRestored(dataDirectory, 'imported')
    await store.init(contents.genesis)
    const batch = await keepingHistory(store, contents.batch)
    const passphraseKey = sealed || contents.passphraseKey !== null ? await sealingKey(passphrase!) : null
    const identity = await storeNodeContents(
      store,
      { ...contents, batch },
      joiningServerIdentity,
      key => passphraseKey && sealKey(key, passphraseKey, sealRandom())
    )
    const walk = await walkHistory(verified, progress, 'Importing', page => store.commit(page))
    const companionNote = await restoreCompanionFiles(verified.companions, dataDirectory)
    await endImport(dataDirectory)
    const imported = `Imported the node up to final block ${contents.final.height}, as agent ${agentIdText(identity)}.`
    const notes = [`${imported}${companionNote}${keyNote}`, historyNote(walk)]
    if (isRestore) return [...notes, RESTORED_NOTE].join(' ')
    notes.push('Start the server to continue.')
    if (existing === null && contents.key !== null) notes.push(FORK_NOTE)
    if (existing !== null && existing.final.height > contents.final.height)
      notes.push(laterBlocksNote(existing.final.height))
    return `${notes.join(' ')}${await closedHeightsNote(store)}`
  } catch (error) {
    if (!(error instanceof StoreError) || error.code !== 'full') throw error
    throw new StartError(`${error.message} The import is incomplete. Free some space, and import the file again.`, {
      cause: error
    })
  }
}

/**
 * Exports the folder's own key if the file has another one, which is about to replace it.
 * @returns a sentence for the operator, or nothing
 */
async function saveReplacedKey(
  store: NodeStore,
  { key }: NodeContents,
  dataDirectory: string,
  passphrase: string | null
): Promise<string> {
  if (key === null) return ''
  const present = await store.identity(() => key.identity)
  if (equalBytes(present.secretKey, key.identity.secretKey)) return ''
  const agent = agentIdText(present)
  const file = join(dataDirectory, `replaced-${agent}.node`)
  await exportTo(store, { kind: 'export', file, withKey: true, omitsHistory: true }, { dataDirectory, passphrase })
  return ` It replaces agent ${agent}, whose key is saved in ${file}; import that file to undo this.`
}

/**
 * A tab deletes everything below an imported snapshot. A server may be the only archive, so it deletes only the
 * blocks that it had not seen become final, which would otherwise pass for final ones.
 */
async function keepingHistory(store: NodeStore, batch: CommitBatch): Promise<CommitBatch> {
  const { blocks, final } = (await store.load())!
  const tentative = blocks.filter(({ height }) => height > final.height && height < batch.pruneBelow)
  return { ...batch, pruneBelow: 0, removeBlocks: tentative.map(({ hash }) => hash) }
}
