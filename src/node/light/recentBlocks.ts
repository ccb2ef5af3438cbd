/**
 * Collects social activity (memes, reactions, offers and poll answers) from the newest final
 * blocks. A light node stores no blocks, so while the UI shows this activity it fetches each new
 * block and backfills some older ones.
 */
import { cachedHex } from '#core/encoding/bytes'
import type { Block, Header, Transaction } from '#core/schema'
import { blockHash } from '#core/crypto/signing'
import { OFFER_BLOCKS } from '#core/state/alliances'
import type { PeerId } from '../ports.ts'
import { isShownByLightNodes, socialTransactionsForFeed } from '../base/socialTransactions.ts'
import { TX_MEME, TX_REACT } from '#core/transactions/dispatcher'
import type { LightContext } from './lightContext.ts'
import { blocksLeadTo } from './blockLinks.ts'
import type { VerifiedBlock } from './headerChain.ts'

/** The number of blocks per request. They fit into one reply even when they are full of memes. */
const BLOCKS_PER_REQUEST = 32
/**
 * The number of blocks in the first request, just enough to fill the screen. It is small because a
 * phone is still loading the rest of the app, and each block carries a quorum of signatures.
 */
const FIRST_REQUEST_BLOCKS = 12
/**
 * The maximum number of social transactions retained; the oldest are dropped first. This many take
 * a few megabytes even if all are memes of the largest size.
 */
const MAX_ACTIVITIES = 512
/**
 * After this many consecutive failed requests for older blocks, the blocks are assumed to be
 * pruned.
 */
const MAX_BACKFILL_ATTEMPTS = 3
/** The number of heights, up to the newest, whose blocks a screen calls recent. */
const SHOWN_HEIGHTS = 32

export interface SocialActivity {
  height: number
  hash: string
  transaction: Transaction
}

interface BlockRef {
  height: number
  hash: Uint8Array
}

const isAboutMeme = ({ transaction: { kind } }: SocialActivity): boolean => kind === TX_MEME || kind === TX_REACT

export class RecentBlocks {
  readonly context: LightContext
  /** True while the UI shows social activity. */
  isWatched = false
  /** The collected social transactions, oldest first. */
  activities: readonly SocialActivity[] = []
  /** Incremented whenever `activities` is updated. */
  version = 0
  /** Incremented when the node learns of a meme or a reaction, or may have missed one. */
  memeVersion = 0
  /** The headers of the newest fetched blocks, by height. */
  readonly #headers = new Map<number, { header: Header; hash: Uint8Array }>()
  #newest: BlockRef | null = null
  /** The parent of the oldest block fetched so far. */
  #backfillFrom: BlockRef | null = null
  #backfillAttempts = 0

  constructor(context: LightContext) {
    this.context = context
  }

  /**
   * Requests any new blocks from the peer. If there are none, it requests older blocks instead. It
   * goes back far enough to find every alliance offer that could still be open.
   * @param head the newest trusted final block
   */
  fetchNext(peer: PeerId, head: BlockRef): void {
    if (!this.isWatched || head.height === 0 || this.context.inFlight('rangeRequest')) return
    const count = this.#newest === null ? FIRST_REQUEST_BLOCKS : BLOCKS_PER_REQUEST
    const from = Math.max(1, head.height - count + 1, (this.#newest?.height ?? 0) + 1)
    if (from <= head.height) this.#ask(peer, from, head, blocks => this.#takeNew(blocks, from, head))
    else if (
      this.#backfillFrom !== null &&
      this.#backfillFrom.height > Math.max(0, head.height - OFFER_BLOCKS) &&
      this.#backfillAttempts < MAX_BACKFILL_ATTEMPTS
    ) {
      const until = this.#backfillFrom
      this.#backfillAttempts++
      this.#ask(peer, Math.max(1, until.height - BLOCKS_PER_REQUEST + 1), until, blocks => this.#takeOld(blocks))
    }
  }

  /** Passes over the blocks from above `since` to `head`, in which a server has found nothing to show. */
  skip(since: number, head: BlockRef): void {
    const newest = this.#newest?.height ?? -1
    if (since <= newest && newest < head.height && !this.context.inFlight('rangeRequest')) this.#newest = head
  }

  /**
   * Returns the recent final blocks in ascending order. A node that has been away holds certificates for only a few
   * of them, some long past. The fetched blocks fill the gaps, each with the votes of the next block that has any.
   */
  shownBlocks(verified: readonly VerifiedBlock[]): VerifiedBlock[] {
    const byHeight = new Map(verified.map(block => [block.header.height, block]))
    const newest = verified.at(-1)?.header.height ?? 0
    const shown: VerifiedBlock[] = []
    for (let height = newest; height > newest - SHOWN_HEIGHTS; height--) {
      const fetched = this.#headers.get(height)
      const block = byHeight.get(height) ?? (fetched && { ...shown[0]!, ...fetched })
      if (block !== undefined) shown.unshift(block)
    }
    return shown
  }

  #keepHeaders(blocks: readonly Block[]): void {
    const oldest = (this.#newest?.height ?? 0) - SHOWN_HEIGHTS
    for (const { header } of blocks.filter(block => block.header.height > oldest))
      this.#headers.set(header.height, { header, hash: blockHash(this.context.network.networkId, header) })
    for (const height of this.#headers.keys()) if (height <= oldest) this.#headers.delete(height)
  }

  #ask(peer: PeerId, from: number, until: BlockRef, take: (blocks: readonly Block[]) => void): void {
    const count = until.height - from + 1
    this.context.ask(peer, 'rangeRequest', { from, count }, answer => {
      const blocks = answer.ok ? answer.value.blocks.slice(0, count) : []
      // A short reply is not misbehaviour: the peer's store may lag behind or may have pruned the
      // blocks.
      if (blocks.length < count) return
      if (blocksLeadTo(this.context.network.networkId, until.hash, blocks)) take(blocks)
      else this.context.reportMismatch(peer, 'other-block')
    })
  }

  #takeNew(blocks: readonly Block[], from: number, head: BlockRef): void {
    const isContiguous = this.#newest?.height === from - 1
    const activities = this.#activitiesIn(blocks)
    // After the device was suspended for a long time, the new blocks do not connect to the known
    // ones. Discard the older blocks and fetch them again.
    if (!isContiguous) this.#backfillFrom = { height: from - 1, hash: blocks[0]!.header.parent }
    this.#newest = head
    this.#keepHeaders(blocks)
    if (!isContiguous || activities.some(isAboutMeme)) this.memeVersion++
    this.#setActivities(isContiguous ? [...this.activities, ...activities] : activities)
    if (!isContiguous) return
    for (const { header, transactions } of blocks) {
      const announced = socialTransactionsForFeed(transactions)
      const hash = announced.length === 0 ? '' : cachedHex(blockHash(this.context.network.networkId, header))
      for (const transaction of announced)
        this.context.event({ kind: 'social', height: header.height, hash, transaction })
    }
  }

  #takeOld(blocks: readonly Block[]): void {
    const [{ header }] = blocks as [Block]
    this.#keepHeaders(blocks)
    this.#backfillAttempts = 0
    this.#backfillFrom = { height: header.height - 1, hash: header.parent }
    const activities = this.#activitiesIn(blocks)
    if (activities.some(isAboutMeme)) this.memeVersion++
    this.#setActivities([...activities, ...this.activities])
  }

  #setActivities(activities: readonly SocialActivity[]): void {
    this.activities = activities.slice(-MAX_ACTIVITIES)
    this.version++
  }

  #activitiesIn(blocks: readonly Block[]): SocialActivity[] {
    return blocks.flatMap(({ header, transactions }) => {
      const social = transactions.filter(isShownByLightNodes)
      if (social.length === 0) return []
      const hash = cachedHex(blockHash(this.context.network.networkId, header))
      return social.map(transaction => ({ height: header.height, hash, transaction }))
    })
  }
}
