/** The `--export` command, which writes the node in the data folder to a file. */
import { existsSync } from 'node:fs'
import { realpath, stat } from 'node:fs/promises'
import { dirname, resolve, sep } from 'node:path'
import { decodeGenesis } from '#core/chain/genesis'
import { derivePassphraseKey } from '#core/crypto/seal'
import { networkIdOf } from '#core/crypto/signing'
import type { NodeStore, Stored } from '#node/ports'
import { exportNode, MAX_NODE_FILE_BYTES } from '#node/runtime/storage/nodeFile'
import type { KeyChoice } from '#node/runtime/storage/nodeFile'
import { writePrivateFile } from '#platform/server/atomicFile'
import { isNoSpace } from '#platform/server/diskSpace'
import { ignoreFileInGit } from '#platform/server/gitIgnore'
import { sealRandom } from '../data/serverKey.ts'
import type { ServerOptions, Transfer } from '../serverOptions.ts'
import { StartError } from '../startError.ts'
import { framed, isNodeFile } from './backupFile.ts'
import { describeCompanionFiles, encodeCompanionFiles, readCompanionFiles } from './companionFiles.ts'
import type { CompanionFiles } from './companionFiles.ts'
import { historyPages, HistoryWalk } from './history.ts'
import { sealFrame } from './sealedFrame.ts'
import { closedHeightsNote, historyNote, progressPrinter } from './summary.ts'

type ExportCommand = Extract<Transfer, { kind: 'export' }>

/** @throws StartError if there is no data folder, or if the export would overwrite one of the server's own files */
export async function checkExportPaths(file: string, dataDirectory: string): Promise<void> {
  if (!existsSync(dataDirectory))
    throw new StartError(
      `There is nothing to export, because ${dataDirectory} does not exist. Give the server's folder with --data.`
    )
  const [folder, target] = await Promise.all([dataDirectory, file].map(path => realpath(path).catch(() => null)))
  if (target?.startsWith(`${folder}${sep}`) && !(await isNodeFile(target)))
    throw new StartError(`${file} belongs to the server's data folder, and would be overwritten. Give another file.`)
}

/** @returns a summary for the operator */
export async function exportTo(
  store: NodeStore,
  command: ExportCommand,
  { dataDirectory, passphrase }: Pick<ServerOptions, 'dataDirectory' | 'passphrase'>
): Promise<string> {
  const { file, omitsHistory, withKey } = command
  const choice = keyChoice(withKey, passphrase)
  const node = await exportNode(store, choice)
  if (!node.ok) throw new StartError(node.detail)
  if (node.value.length > MAX_NODE_FILE_BYTES) throw tooLarge("The room's state is")
  const walk = walkFromSnapshot((await store.load())!)
  const isBackup = !omitsHistory && walk !== null
  const companions = isBackup && withKey ? readCompanionFiles(dataDirectory) : []
  const contents = isBackup ? backupOf(node.value, companions, choice, store, walk) : [node.value]
  const size = await writeBackup(file, contents)
  if (withKey && (await stat(file)).isFile()) await ignoreFileInGit(await realpath(file))
  const blocksNote =
    walk === null
      ? 'The file lacks the blocks before the newest snapshot, because this version cannot read the room. Export it with a newer one.'
      : historyNote(walk)
  const keyNote = !withKey
    ? 'without its key'
    : passphrase === null
      ? 'with its key unencrypted: anyone who has the file can act as this agent'
      : 'with its key encrypted by the passphrase'
  const companionNote = describeCompanionFiles(companions, choice.kind === 'sealed')
  const closedNote = withKey ? await closedHeightsNote(store) : ''
  return `Exported the node to ${file} (${size} bytes), ${keyNote}. ${blocksNote}${companionNote}${closedNote}`
}

const tooLarge = (subject: string): StartError =>
  new StartError(
    `${subject} larger than the ${MAX_NODE_FILE_BYTES / 1024 / 1024} MiB that an import accepts. Copy the data folder instead.`
  )

function keyChoice(withKey: boolean, passphrase: string | null): KeyChoice {
  if (!withKey) return { kind: 'none' }
  if (passphrase === null) return { kind: 'plain' }
  const random = sealRandom()
  return { kind: 'sealed', passphraseKey: derivePassphraseKey(passphrase, random), random }
}

/** @returns null if this version cannot read the genesis */
function walkFromSnapshot({ blocks, genesis, snapshot }: Stored): HistoryWalk | null {
  const decoded = decodeGenesis(genesis)
  if (!decoded.ok) return null
  const first = blocks.find(({ hash }) => hash === snapshot?.hash)
  return new HistoryWalk(networkIdOf(decoded.value), first)
}

/** Version 2 has no frame for other files, version 3 a readable one, and version 4 an encrypted one. */
function backupOf(
  node: Uint8Array,
  companions: CompanionFiles,
  choice: KeyChoice,
  store: NodeStore,
  walk: HistoryWalk
): AsyncIterable<Uint8Array> {
  if (companions.length === 0) return framed(backupFrames([node], store, walk), 2)
  const isSealed = choice.kind === 'sealed'
  const readable = encodeCompanionFiles(companions)
  const frame = isSealed ? sealFrame(readable, choice.passphraseKey, node) : readable
  if (frame.length > MAX_NODE_FILE_BYTES) throw tooLarge('The applications and the classes are')
  return framed(backupFrames([node, frame], store, walk), isSealed ? 4 : 3)
}

async function* backupFrames(first: Uint8Array[], store: NodeStore, walk: HistoryWalk): AsyncGenerator<Uint8Array> {
  const showProgress = progressPrinter('Exporting', walk)
  yield* first
  for await (const page of historyPages(store, walk)) {
    yield page
    showProgress()
  }
}

/**
 * Replaces the file only once all of its new contents are on the disk, so that a failure keeps the previous backup.
 * @returns its size
 */
async function writeBackup(file: string, parts: Uint8Array[] | AsyncIterable<Uint8Array>): Promise<number> {
  let size = 0
  async function* counted(): AsyncGenerator<Uint8Array> {
    for await (const part of parts) {
      size += part.length
      yield part
    }
  }
  await writePrivateFile(file, counted()).catch(async (error: unknown) => {
    if (!isNoSpace(error)) throw error
    const target = await realpath(file).catch(() => resolve(file))
    throw new StartError(
      `The disk that holds ${dirname(target)} is full, so nothing was exported. Free some space, export to another disk, or add --without-history.`
    )
  })
  return size
}
