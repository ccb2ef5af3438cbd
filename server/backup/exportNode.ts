/** The `--export` command, which writes the node in the data folder to a file. */
import { existsSync } from 'node:fs'
import { realpath, stat } from 'node:fs/promises'
import { dirname, resolve, sep } from 'node:path'
import type { NodeStore } from '#node/ports'
import { writePrivateFile } from '#platform/server/atomicFile'
import { isNoSpace } from '#platform/server/diskSpace'
import { ignoreFileInGit } from '#platform/server/gitIgnore'
import { sealingKey } from '../data/passphraseKeys.ts'
import type { ServerOptions, Transfer } from '../serverOptions.ts'
import { StartError } from '../startError.ts'
import { backupBytes, cutBackup, withKeyUnder } from './backupCut.ts'
import { isNodeFile } from './backupFile.ts'
import { describeCompanionFiles, readCompanionFiles } from './companionFiles.ts'
import { historyPages } from './history.ts'
import type { HistoryWalk } from './history.ts'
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
  const passphraseKey = withKey && passphrase !== null ? await sealingKey(passphrase) : null
  const choice = withKey ? withKeyUnder(passphraseKey) : ({ kind: 'none' } as const)
  const { finalHeight, node, walk } = await cutBackup(store, choice)
  const isBackup = !omitsHistory && walk !== null
  const companions = isBackup && withKey ? readCompanionFiles(dataDirectory) : []
  const contents = isBackup
    ? backupBytes(node, companions, choice, pagesWithProgress(store, walk, finalHeight))
    : [node]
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

async function* pagesWithProgress(
  store: NodeStore,
  walk: HistoryWalk,
  finalHeight: number
): AsyncGenerator<Uint8Array> {
  const showProgress = progressPrinter('Exporting', walk)
  for await (const page of historyPages(store, walk, finalHeight)) {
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
