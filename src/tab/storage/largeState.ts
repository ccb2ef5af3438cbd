import type { NodeStore, StoredChain } from '#node/ports'

/**
 * Whether a full node would have to begin the download of a large state. A tab that has been a full
 * node fetches only what has changed, unless the room was much smaller then.
 * @param largeStateBytes see `StartOptions`
 */
export async function lacksLargeState(
  largeStateBytes: number | undefined,
  { stored }: StoredChain,
  store: Pick<NodeStore, 'chunkRoots'>
): Promise<boolean> {
  if (largeStateBytes === undefined) return false
  // Chunks without a snapshot belong to a download that a reload has interrupted.
  if (stored?.snapshot == null) return (await store.chunkRoots()).length === 0
  const storedBytes = [...stored.snapshot.chunks.values()].reduce((sum, { length }) => sum + length, 0)
  return storedBytes < largeStateBytes / 2
}
