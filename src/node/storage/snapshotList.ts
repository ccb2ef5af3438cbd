/**
 * Describes the stored snapshots for the UI. An old room's snapshot has thousands of chunks, so the
 * list is read only after it has changed, and each chunk only once.
 */
import type { StorageView } from '#shared/views/diagnostics'
import type { CommitBatch, NodeStore, StoredChunk, StoredSnapshot } from '../ports.ts'

type SnapshotView = StorageView['snapshots'][number]

export class SnapshotList {
  private readonly store: Pick<NodeStore, 'snapshots' | 'chunk' | 'certificate'>
  #view: SnapshotView[] = []
  /** The number of snapshots that have been written, and that number when the list was last read. */
  #written = 0
  #readAt = -1
  #isReading = false
  /** The sizes of the stored chunks, by root. */
  readonly #chunkBytes = new Map<string, number>()

  constructor(store: Pick<NodeStore, 'snapshots' | 'chunk' | 'certificate'>) {
    this.store = store
  }

  get view(): SnapshotView[] {
    return this.#view
  }

  noteWritten({ chunks }: NonNullable<CommitBatch['snapshot']>): void {
    this.#written++
    this.noteChunks(chunks)
  }

  noteChunks(chunks: readonly StoredChunk[]): void {
    for (const { root, bytes } of chunks) this.#chunkBytes.set(root, bytes.length)
  }

  /** Does nothing while an earlier call is still reading. Rejects if the store fails. */
  async refresh(): Promise<void> {
    const written = this.#written
    if (written === this.#readAt || this.#isReading) return
    this.#isReading = true
    try {
      await this.#read()
      this.#readAt = written
    } finally {
      this.#isReading = false
    }
  }

  async #read(): Promise<void> {
    const stored = await this.store.snapshots()
    const view: SnapshotView[] = []
    for (const snapshot of stored)
      view.push(this.#view.find(({ hash }) => hash === snapshot.hash) ?? (await this.#describe(snapshot)))
    this.#view = view
    if (stored[0] === undefined) return
    // The next snapshot is likely to share only the chunks of the newest.
    const newest = new Set(stored[0].chunkRoots)
    for (const root of this.#chunkBytes.keys()) if (!newest.has(root)) this.#chunkBytes.delete(root)
  }

  async #describe({ height, hash, stateRoot, at, manifest, chunkRoots }: StoredSnapshot): Promise<SnapshotView> {
    let bytes = manifest.length
    for (const root of chunkRoots) bytes += this.#chunkBytes.get(root) ?? (await this.#readSize(root))
    const certified = (await this.store.certificate('finalise', height))?.hash === hash
    return { height, hash, stateRoot, at, bytes, chunks: chunkRoots.length, certified }
  }

  async #readSize(root: string): Promise<number> {
    const bytes = (await this.store.chunk(root))?.length ?? 0
    this.#chunkBytes.set(root, bytes)
    return bytes
  }
}
