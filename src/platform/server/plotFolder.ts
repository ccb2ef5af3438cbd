/** Stores a server's proof-of-space plots as files in a folder of its data directory. */
import { constants, mkdir, open, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { PlotError } from '#node/plots/plotStorage'
import type { PlotFileHandle, PlotFolder } from '#node/plots/plotStorage'
import { freeBytes, isNoSpace } from './diskSpace.ts'
import { removeWithRetry, retryWhileLocked } from './lockedFiles.ts'
import { isSystemFile } from './systemFiles.ts'

function toPlotError(error: unknown, path: string): PlotError {
  if (isNoSpace(error))
    return new PlotError(
      'storage-full',
      'The disk is full. Free some space, and an unfinished plot continues where it stopped.'
    )
  return new PlotError('storage-denied', `${path} cannot be used: ${(error as Error).message}.`)
}

async function withPlotErrors<T>(path: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    throw toPlotError(error, path)
  }
}

export async function openPlotFolder(path: string): Promise<PlotFolder> {
  await withPlotErrors(path, () => mkdir(path, { recursive: true }))
  return {
    place: 'disk',
    names: () => withPlotErrors(path, async () => (await readdir(path)).filter(name => !isSystemFile(name))),
    open: name => withPlotErrors(path, () => openFile(join(path, name))),
    remove: name => withPlotErrors(path, () => removeWithRetry(join(path, name))),
    free: async () => freeBytes(path) ?? Infinity
  }
}

async function openFile(path: string): Promise<PlotFileHandle> {
  const file = await retryWhileLocked(() => open(path, constants.O_RDWR | constants.O_CREAT))
  return {
    size: () => withPlotErrors(path, async () => (await file.stat()).size),
    read: (at, length) =>
      withPlotErrors(path, async () => {
        const { buffer, bytesRead } = await file.read(new Uint8Array(length), 0, length, at)
        return buffer.subarray(0, bytesRead)
      }),
    write: (at, bytes) =>
      withPlotErrors(path, async () => {
        for (let done = 0; done < bytes.length;)
          done += (await file.write(bytes, done, bytes.length - done, at + done)).bytesWritten
      }),
    flush: () => withPlotErrors(path, () => file.datasync()),
    close: () => file.close()
  }
}
