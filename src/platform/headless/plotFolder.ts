/** Stores a server's plots as files in a folder of its data directory. */
import { constants, mkdir, open, readdir, rm, statfs } from 'node:fs/promises'
import { join } from 'node:path'
import { PlotError } from '../../node/plots/plotDisk'
import type { PlotDisk, PlotFolder } from '../../node/plots/plotDisk'

function plotError(error: unknown, path: string): PlotError {
  const { code, message } = error as NodeJS.ErrnoException
  if (code === 'ENOSPC' || code === 'EDQUOT')
    return new PlotError('storage-full', 'The disk is full. Remove a plot or free some space, then continue. Your progress so far is kept.')
  return new PlotError('storage-denied', `${path} cannot be used: ${message}.`)
}

async function orPlotError<T>(path: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    throw plotError(error, path)
  }
}

export async function openPlotFolder(path: string): Promise<PlotFolder> {
  await orPlotError(path, () => mkdir(path, { recursive: true }))
  return {
    place: 'disk',
    names: () => orPlotError(path, () => readdir(path)),
    open: name => orPlotError(path, () => openFile(join(path, name))),
    remove: name => orPlotError(path, () => rm(join(path, name), { force: true })),
    free: () =>
      statfs(path).then(
        ({ bavail, bsize }) => bavail * bsize,
        () => Infinity
      )
  }
}

async function openFile(path: string): Promise<PlotDisk> {
  const file = await open(path, constants.O_RDWR | constants.O_CREAT)
  return {
    size: () => orPlotError(path, async () => (await file.stat()).size),
    read: (at, length) =>
      orPlotError(path, async () => {
        const { buffer, bytesRead } = await file.read(new Uint8Array(length), 0, length, at)
        return buffer.subarray(0, bytesRead)
      }),
    write: (at, bytes) =>
      orPlotError(path, async () => {
        for (let done = 0; done < bytes.length;) done += (await file.write(bytes, done, bytes.length - done, at + done)).bytesWritten
      }),
    flush: () => orPlotError(path, () => file.datasync()),
    close: () => file.close()
  }
}
