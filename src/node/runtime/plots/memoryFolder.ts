/** An in-memory plot folder, for tests and for browsers without persistent storage. */
import { PlotError } from '../../plots/plotStorage.ts'
import type { PlotFileHandle, PlotFolder } from '../../plots/plotStorage.ts'

/** A file whose buffer grows by doubling, so that a plot is not copied for every part written. */
class MemoryFile {
  bytes = new Uint8Array(0)
  length = 0

  write(at: number, piece: Uint8Array): void {
    const end = at + piece.length
    if (end > this.bytes.length) {
      const grown = new Uint8Array(Math.max(end, 2 * this.bytes.length))
      grown.set(this.bytes.subarray(0, this.length))
      this.bytes = grown
    }
    this.bytes.set(piece, at)
    this.length = Math.max(this.length, end)
  }
}

export class MemoryFolder implements PlotFolder {
  limit: number
  readonly place = 'memory'
  readonly files = new Map<string, MemoryFile>()

  /** @param limit the maximum total size of all files, in bytes */
  constructor(limit = Infinity) {
    this.limit = limit
  }

  async names(): Promise<string[]> {
    return [...this.files.keys()]
  }

  async open(name: string): Promise<PlotFileHandle> {
    const file = this.files.get(name) ?? new MemoryFile()
    this.files.set(name, file)
    return {
      size: async () => file.length,
      read: async (at, length) => file.bytes.slice(Math.min(at, file.length), Math.min(at + length, file.length)),
      write: async (at, bytes) => {
        const others = [...this.files.values()].reduce((sum, other) => (other === file ? sum : sum + other.length), 0)
        if (others + Math.max(file.length, at + bytes.length) > this.limit)
          throw new PlotError('storage-full', 'There is not enough storage space for this plot.')
        file.write(at, bytes)
      },
      flush: async () => undefined,
      close: async () => undefined
    }
  }

  async free(): Promise<number> {
    return this.limit - [...this.files.values()].reduce((sum, { length }) => sum + length, 0)
  }

  async remove(name: string): Promise<void> {
    this.files.delete(name)
  }
}
