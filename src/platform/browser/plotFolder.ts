/**
 * Stores an agent's plots as files in OPFS, or as fixed-size blocks in IndexedDB if the browser has
 * no OPFS.
 */
import { deleteDB } from 'idb'
import type { IDBPObjectStore } from 'idb'
import { ALIGNED_BYTES, plotFolderName, PlotError } from '#node/plots/plotStorage'
import type { PlotFileHandle, PlotFolder } from '#node/plots/plotStorage'
import { errorName, isDenied, toStoreError } from './idbErrors.ts'
import { databaseExists, openDatabase } from './idbOpen.ts'
import { atomicallyAfterCleanup } from './idbTransaction.ts'
import { isLocked, openAccessHandle, opfsRoot, retryWhileLocked, writeAll } from './opfs.ts'
import type { SyncAccessHandle } from './opfs.ts'
import { createTransactionQueue } from './transactionQueue.ts'

type ListableDirectory = FileSystemDirectoryHandle & { keys(): AsyncIterable<string> }

const FULL_MESSAGE =
  'This browser has no more room for this site’s data. Remove a plot or free some disk space, then continue. Your progress is saved.'
const BUSY_MESSAGE = 'Another tab has this plot open. Close it, then reload.'

function toPlotError(error: unknown): PlotError {
  if (error instanceof PlotError) return error
  const { code, message } = toStoreError(error)
  if (code === 'full') return new PlotError('storage-full', FULL_MESSAGE)
  return new PlotError('storage-denied', `Plots cannot be read or written. ${message}`)
}

async function orPlotError<T>(work: () => T | Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    throw toPlotError(error)
  }
}

/**
 * Rethrows the error for a locked file as 'plot-busy'. Use this only when opening or removing a
 * file. On an open handle, Safari uses the same error name to mean that the handle is closed.
 */
function rethrowLocked(error: unknown): never {
  throw isLocked(error) ? new PlotError('plot-busy', BUSY_MESSAGE) : error
}

/** Checks whether this agent has plots in this browser, without creating a folder or database. */
export async function hasPlots(owner: Uint8Array): Promise<boolean> {
  const name = plotFolderName(owner)
  try {
    const root = await opfsRoot()
    if (root === null) return await databaseExists(name)
    await root.getDirectoryHandle(name)
    return true
  } catch (error) {
    if (errorName(error) === 'NotFoundError' || isDenied(error)) return false
    throw toPlotError(error)
  }
}

/** Removes the plots of an erased agent. @throws PlotError */
export function removePlots(owner: Uint8Array): Promise<void> {
  return orPlotError(async () => {
    if (!(await hasPlots(owner))) return
    const name = plotFolderName(owner)
    const root = await opfsRoot()
    await (root === null
      ? deleteDB(name)
      : retryWhileLocked(() => root.removeEntry(name, { recursive: true })).catch(rethrowLocked))
  })
}

export function openPlotFolder(owner: Uint8Array): Promise<PlotFolder> {
  return orPlotError(async () => {
    const root = await opfsRoot()
    return root === null
      ? openIdbPlotFolder(owner)
      : new OpfsPlotFolder(await root.getDirectoryHandle(plotFolderName(owner), { create: true }))
  })
}

/**
 * Reports unlimited free space, because a browser's quota estimate can be many times what it really
 * grants.
 */
const unknownFreeSpace = async (): Promise<number> => Infinity

class OpfsPlotFolder implements PlotFolder {
  readonly directory: FileSystemDirectoryHandle
  readonly place = 'disk'
  readonly free = unknownFreeSpace

  constructor(directory: FileSystemDirectoryHandle) {
    this.directory = directory
  }

  names(): Promise<string[]> {
    return orPlotError(async () => {
      const names: string[] = []
      for await (const name of (this.directory as ListableDirectory).keys()) names.push(name)
      return names
    })
  }

  open(name: string): Promise<PlotFileHandle> {
    return orPlotError(async () => {
      const file = await this.directory.getFileHandle(name, { create: true })
      return opfsPlotFile(await openAccessHandle(file).catch(rethrowLocked))
    })
  }

  remove(name: string): Promise<void> {
    return orPlotError(() => this.directory.removeEntry(name).catch(rethrowLocked))
  }
}

function opfsPlotFile(handle: SyncAccessHandle): PlotFileHandle {
  return {
    size: () => orPlotError(() => handle.getSize()),
    read: (at, length) =>
      orPlotError(() => {
        const bytes = new Uint8Array(length)
        return bytes.subarray(0, handle.read(bytes, { at }))
      }),
    write: (at, bytes) => orPlotError(() => writeAll(handle, bytes, at)),
    flush: () => orPlotError(() => handle.flush()),
    close: async () => handle.close()
  }
}

// ------------------------------------------------------------------------------ IndexedDB fallback

const BLOCKS = 'blocks'
type Block = Uint8Array<ArrayBuffer>
type BlockStore = IDBPObjectStore<unknown, [typeof BLOCKS], typeof BLOCKS, 'readwrite'>
/** Runs `work` in one transaction and resolves after the commit. */
type Transact = <T>(mode: 'readonly' | 'readwrite', work: (store: BlockStore) => Promise<T>) => Promise<T>

async function openIdbPlotFolder(owner: Uint8Array): Promise<PlotFolder> {
  const db = await openDatabase(plotFolderName(owner), 1, { upgrade: fresh => void fresh.createObjectStore(BLOCKS) })
  const enqueue = createTransactionQueue()
  const transact: Transact = (mode, work) => {
    const begin = () => db.transaction(BLOCKS, mode as 'readwrite')
    return orPlotError(() => enqueue(() => atomicallyAfterCleanup(begin, tx => work(tx.store))))
  }
  return {
    place: 'disk',
    names: () =>
      transact('readonly', async store => [
        ...new Set((await store.getAllKeys()).map(key => (key as [string, number])[0]))
      ]),
    open: async name => idbPlotFile(transact, name),
    remove: name => transact('readwrite', store => store.delete(blockRange(name))),
    free: unknownFreeSpace
  }
}

const blockRange = (name: string, from = 0, to = Infinity): IDBKeyRange => IDBKeyRange.bound([name, from], [name, to])

/** A plot file stored as blocks of `ALIGNED_BYTES`. Only the last block can be shorter. */
function idbPlotFile(transact: Transact, name: string): PlotFileHandle {
  const read = async (store: BlockStore, at: number, length: number): Promise<Uint8Array> => {
    const first = Math.floor(at / ALIGNED_BYTES)
    const blocks = (await store.getAll(
      blockRange(name, first, Math.floor((at + length - 1) / ALIGNED_BYTES))
    )) as Block[]
    const bytes = new Uint8Array(length)
    let end = 0
    for (const [i, block] of blocks.entries()) {
      const place = (first + i) * ALIGNED_BYTES - at
      const piece = block.subarray(Math.max(0, -place), length - place)
      bytes.set(piece, Math.max(0, place))
      end = Math.max(0, place) + piece.length
    }
    return bytes.subarray(0, end)
  }
  return {
    size: () =>
      transact('readonly', async store => {
        const last = await store.openCursor(blockRange(name), 'prev')
        return last === null ? 0 : (last.key as [string, number])[1] * ALIGNED_BYTES + (last.value as Block).length
      }),
    read: (at, length) => transact('readonly', store => read(store, at, length)),
    write: (at, bytes) =>
      transact('readwrite', async store => {
        for (let done = 0; done < bytes.length;) {
          const number = Math.floor((at + done) / ALIGNED_BYTES)
          const from = (at + done) % ALIGNED_BYTES
          const piece = bytes.subarray(done, done + ALIGNED_BYTES - from)
          const before =
            piece.length === ALIGNED_BYTES ? undefined : ((await store.get([name, number])) as Block | undefined)
          const block = new Uint8Array(Math.max(before?.length ?? 0, from + piece.length))
          if (before !== undefined) block.set(before)
          block.set(piece, from)
          // A failed request aborts the transaction, which reports the cause.
          store.put(block, [name, number]).catch(() => undefined)
          done += piece.length
        }
      }),
    flush: async () => undefined,
    close: async () => undefined
  }
}
