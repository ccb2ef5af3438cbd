/**
 * Defines the storage interface for plots, which is backed by a tab's private files or a server's
 * folder. Both backends run in the plot thread.
 */
import { toHex } from '#core/encoding/bytes'

/**
 * The alignment and write size of a plot file's leaf data, in bytes. It ensures that every disk
 * block is written whole.
 */
export const ALIGNED_BYTES = 32 * 1024

export interface PlotFileHandle {
  size(): Promise<number>
  /** Returns fewer than `length` bytes if the range extends past the end of the file. */
  read(at: number, length: number): Promise<Uint8Array>
  /** @throws PlotError `storage-full`, in which case completed parts remain intact */
  write(at: number, bytes: Uint8Array): Promise<void>
  /** Makes all previous writes survive a power failure. */
  flush(): Promise<void>
  close(): Promise<void>
}

export interface PlotFolder {
  /** Where the files live. Files in `memory` are lost when the tab closes. */
  readonly place: 'disk' | 'memory'
  /** Lists all files, including any that are not plots. */
  names(): Promise<string[]>
  /**
   * Opens a file, creating it if necessary.
   * @throws PlotError `plot-busy` while another tab has it open
   */
  open(name: string): Promise<PlotFileHandle>
  remove(name: string): Promise<void>
  /** Returns the free space in bytes, or Infinity if it cannot be determined in advance. */
  free(): Promise<number>
}

export class PlotError extends Error {
  readonly code: 'storage-full' | 'plot-busy' | 'no-plot' | 'newer-plot' | 'storage-denied'

  constructor(code: 'storage-full' | 'plot-busy' | 'no-plot' | 'newer-plot' | 'storage-denied', message: string) {
    super(message)
    this.code = code
  }
}

/** Returns the name of the folder that holds an agent's plots. */
export const plotFolderName = (owner: Uint8Array): string => `plots-${toHex(owner).slice(0, 16)}`
