/**
 * Serves the channels of a full node, to peers and to the node's own user. It collects the batches as
 * blocks become final, and rebuilds the earlier part of a channel from the store when a reader needs it.
 */
import type { BlockEntry, BlockTree } from '#core/chain/blockTree'
import { batchesOf, EMPTY_DIGEST, nextDigest } from '#core/channels/batches'
import { proveChannel } from '#core/channels/channelProof'
import type { ChannelHead, ChannelRequest, SignedBatch, SignedChannelReply } from '#core/channels/schema'
import { withSignatures } from '#core/channels/signedBatches'
import { cachedHex, equalBytes, fromHex } from '#core/encoding/bytes'
import { CHANNEL_IDLE_MS } from '#core/limits'
import type { Block } from '#core/schema'
import { channelHeads, findChannel, mayHaveReplaced } from '#core/state/channels'
import { ChannelLog } from './channelLog.ts'

/**
 * The memory for the messages of all channels, on a server and on another node. The channel that was
 * read last stays whatever its size, and the others are read from the store again when needed.
 */
export const CHANNEL_MEMORY_BYTES = { archive: 256 * 1024 * 1024, other: 8 * 1024 * 1024 } as const
/** The number of final blocks after which a node searches its store again for messages that it did not find. */
const SEARCH_RETRY_BLOCKS = 64

/** Passes `done` some stored final blocks below a height that post to a channel, newest first, or none. */
export type ReadStoredBlocks = (channel: string, below: number, done: (blocks: readonly Block[]) => void) => void

export class ChannelService {
  private readonly tree: Pick<BlockTree, 'final' | 'get'>
  private readonly readStored: ReadStoredBlocks
  private readonly maxBytes: number
  /** By channel id in hex, the least recently read first. */
  readonly #logs = new Map<string, ChannelLog>()
  /** The readers that wait while the store is searched for a log's earlier batches. */
  readonly #waiting = new Map<ChannelLog, (() => void)[]>()
  #followedHeight = 0

  constructor(tree: Pick<BlockTree, 'final' | 'get'>, readStored: ReadStoredBlocks, maxBytes: number) {
    this.tree = tree
    this.readStored = readStored
    this.maxBytes = maxBytes
  }

  /** Call it whenever the final block may have changed. */
  follow(): void {
    if (this.tree.final.height === this.#followedHeight) return
    const blocks = this.#finalBlocksAbove(this.#followedHeight).reverse()
    this.#followedHeight = this.tree.final.height
    for (const { header, transactions, state } of blocks) {
      if (transactions === null) continue
      for (const [id, batch] of batchesOf(header, transactions, state!)) {
        const { head } = findChannel(state!, fromHex(id)!)!
        const lengthBefore = head.length - batch.posts.length
        const log = this.#logAt({ ...head, length: lengthBefore })
        log.append(withSignatures(batch, transactions), head)
        this.#evict()
      }
    }
  }

  /**
   * Answers a peer that has verified the state at `height`, and wants the messages from number `from` up to there. The
   * reply lacks the proof if that state is not in memory, and the batches if the log has none that begins at `from`.
   * For a channel that the room has replaced, it has the last batch beside the proof of absence.
   */
  answer({ channel, height, from }: ChannelRequest, done: (reply: SignedChannelReply) => void): void {
    const entry = this.#finalBlocksAbove(height - 1).at(-1)
    const proof = entry?.height === height ? [proveChannel(entry.state!, channel)] : []
    this.read(channel, from, log => {
      if (log === null) return this.lastOfReplaced(channel, last => done({ proof, batches: last ? [last] : [] }))
      const page = log.page(from, height)
      done({ proof, batches: page.first === from ? page.batches : [] })
    })
  }

  /** Passes `done` the last stored batch of a channel that the final state lacks, or null if there is none. */
  lastOfReplaced(id: Uint8Array, done: (last: SignedBatch | null) => void): void {
    const { state, header } = this.tree.final
    if (!mayHaveReplaced(channelHeads(state!))) return done(null)
    this.readStored(cachedHex(id), header.height + 1, ([last]) => {
      // Only an idle channel is replaced, so a younger block is an abandoned one.
      if (last === undefined || last.header.timestamp > header.timestamp - CHANNEL_IDLE_MS) return done(null)
      done(withSignatures(batchesOf(last.header, last.transactions, state!).get(cachedHex(id))!, last.transactions))
    })
  }

  /** Passes `done` a channel's log, which holds message `from` unless it is pruned, or null if there is no such channel. */
  read(id: Uint8Array, from: number, done: (log: ChannelLog | null) => void): void {
    this.follow()
    const { state, height } = this.tree.final
    const head = findChannel(state!, id)?.head
    if (head === undefined) return done(null)
    const log = this.#logAt(head)
    // A map keeps the order of insertion, so this makes the log the last to be evicted.
    this.#logs.delete(cachedHex(id))
    this.#logs.set(cachedHex(id), log)
    const hasMessage = from >= log.first
    const hasSearchedRecently = height < log.searchAt
    if (hasMessage || hasSearchedRecently) return done(log)

    // All readers of a log share one search.
    const waiting = this.#waiting.get(log)
    if (waiting !== undefined) return void waiting.push(() => done(log))
    this.#waiting.set(log, [() => done(log)])
    const firstHeightInLog = log.batches[0]?.batch.height ?? height + 1
    this.#search(log, firstHeightInLog, [])
  }

  /** Returns the final blocks in memory above a height, newest first. */
  #finalBlocksAbove(height: number): BlockEntry[] {
    const blocks: BlockEntry[] = []
    for (let at: BlockEntry | undefined = this.tree.final; at?.state != null; at = this.tree.get(at.parent)) {
      if (at.height <= height) break
      blocks.push(at)
    }
    return blocks
  }

  /** Returns the log that ends at this head. It is a new one if the node has skipped blocks. */
  #logAt(head: ChannelHead): ChannelLog {
    const id = cachedHex(head.id)
    const known = this.#logs.get(id)
    // A channel that has expired and been opened again has the same id, but another first block.
    if (known?.head.length === head.length && known.head.openedAt === head.openedAt) return known
    const log = new ChannelLog(head)
    this.#logs.set(id, log)
    return log
  }

  /**
   * Walks back through the store, a few blocks at a time, to the channel's first block.
   * @param found the batches found so far, newest first
   */
  #search(log: ChannelLog, below: number, found: SignedBatch[]): void {
    const id = cachedHex(log.head.id)
    this.readStored(id, below, stored => {
      const blocks = stored.filter(({ header }) => header.height >= log.head.openedAt)
      for (const { header, transactions } of blocks) {
        // The store returns only blocks that post to this channel.
        const batch = batchesOf(header, transactions, this.tree.final.state!).get(id)!
        found.push(withSignatures(batch, transactions))
      }
      const oldest = blocks.at(-1)
      if (oldest === undefined) this.#endSearch(log, found.reverse())
      else this.#search(log, oldest.header.height, found)
    })
  }

  /** Adds the earlier batches to the log if none is missing, and resumes the readers either way. */
  #endSearch(log: ChannelLog, earlier: readonly SignedBatch[]): void {
    // A node that has pruned or skipped blocks lacks some batches, which only the digest shows.
    const batches = [...earlier, ...log.batches].map(({ batch }) => batch)
    const isComplete = equalBytes(batches.reduce(nextDigest, EMPTY_DIGEST), log.head.digest)
    if (isComplete) log.complete(earlier)
    else log.searchAt = this.tree.final.height + SEARCH_RETRY_BLOCKS
    const waiting = this.#waiting.get(log) ?? []
    this.#waiting.delete(log)
    for (const resume of waiting) resume()
    this.#evict()
  }

  /** Forgets the least recently read logs until the others fit into memory, or only one is left. */
  #evict(): void {
    let bytes = [...this.#logs.values()].reduce((sum, log) => sum + log.bytes, 0)
    for (const [id, log] of this.#logs) {
      if (bytes <= this.maxBytes || this.#logs.size === 1) return
      bytes -= log.bytes
      this.#logs.delete(id)
    }
  }
}
