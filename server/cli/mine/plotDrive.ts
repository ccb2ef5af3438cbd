/**
 * Notices that a miner's drive is missing. Otherwise the miner would fill the disk under the mount point, and
 * vote with a new watermark that knows nothing of its key's earlier votes.
 */
import { statSync } from 'node:fs'
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { isPlotFolderName } from '../../node/plotTotal.ts'
import { StartError } from '../../startError.ts'
import { listFiles, readPlotList } from './plotList.ts'
import type { MinerPaths, PlotList } from './plotList.ts'

/** The folder within `PlotDirectory` that holds the chain and the watermark. */
export const CHAIN_FOLDER = 'chain'
/** How often a running miner looks for its drive. */
const WATCH_INTERVAL_MS = 1000
/** These errors describe the process or the machine, and say nothing about the drive. */
const UNRELATED_CODES = ['EMFILE', 'ENFILE', 'ENOMEM']

/** @throws StartError if the folder exists but cannot be listed */
const namesIn = (folder: string): Promise<string[]> =>
  readdir(folder).catch((error: unknown) => {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT') return []
    throw new StartError(`${folder} cannot be read (${code}). Check its drive and its permissions.`)
  })

/** Whether a miner has used this `PlotDirectory`. */
export const holdsMinerData = async (folder: string): Promise<boolean> =>
  (await namesIn(folder)).some(name => name === CHAIN_FOLDER || isPlotFolderName(name))

/**
 * A path that the last run did not use counts as new, so its absence is no fault.
 * @throws StartError if the plot folder has been emptied or the key has gone since the last run
 */
export async function checkDrives(paths: MinerPaths): Promise<void> {
  const lists = await Promise.all(listFiles(paths).map(async file => ({ file, list: await readPlotList(file) })))
  const filesThatRecord = (isRecorded: (list: PlotList) => boolean): string[] =>
    lists.filter(({ list }) => list !== null && isRecorded(list)).map(({ file }) => file)

  const plotRecords = filesThatRecord(({ plotDirectory = paths.plots }) => plotDirectory === paths.plots)
  if (plotRecords.length > 0 && !(await holdsMinerData(paths.plots)))
    throw missingDrive(`The plots and the chain of the last run are missing from ${paths.plots}.`, plotRecords)

  const keyRecords = filesThatRecord(({ privateKeyPath }) => privateKeyPath === paths.key)
  if (keyRecords.length > 0 && (await stat(paths.key).catch(() => null)) === null)
    throw new StartError(
      `The key of the last run is missing from ${paths.key}, so the miner has written nothing. Its drive may not be mounted. Mount the drive or put the file back, and start the miner again. To start with a new key instead, delete ${keyRecords.join(' and ')}.`
    )
}

const missingDrive = (finding: string, records: readonly string[]): StartError =>
  new StartError(
    `${finding} Its drive may not be mounted, so the miner has written nothing. Mount the drive, and start the miner again. To start afresh instead, delete ${records.join(' and ')}.`
  )

/**
 * Calls `onLost` once, with a message for the operator, if the chain's folder vanishes or turns up on another drive.
 * @returns a function that stops watching
 */
export function watchPlotDrive(folder: string, onLost: (message: string) => void): () => void {
  const chain = join(folder, CHAIN_FOLDER)
  const device = statSync(chain, { throwIfNoEntry: false })?.dev
  const isPresent = async (): Promise<boolean> => {
    try {
      // The system answers `stat` from its cache even after a drive was unplugged, but a listing reads the drive.
      return (await stat(chain)).dev === device && (await readdir(chain)).length > 0
    } catch (error) {
      return UNRELATED_CODES.includes((error as NodeJS.ErrnoException).code ?? '')
    }
  }
  let isWatching = true
  const check = async (): Promise<void> => {
    if (await isPresent()) timer.refresh()
    else if (isWatching)
      onLost(
        `The plots and the chain are missing from ${folder}, so the miner stops. Its drive may have been unplugged or unmounted. Mount the drive, and start the miner again.`
      )
  }
  const timer = setTimeout(() => void check(), WATCH_INTERVAL_MS).unref()
  return () => {
    isWatching = false
    clearTimeout(timer)
  }
}
