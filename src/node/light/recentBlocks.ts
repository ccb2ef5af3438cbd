/**
 * Collects social activity (memes, reactions, offers and poll answers) from the newest final
 * blocks. A light node stores no blocks, so while the UI shows this activity it fetches each new
 * block and backfills some older ones.
 */
import { hexOf } from '../../core/bytes'
import type { Block, Transaction } from '../../core/schema'
import { blockHash } from '../../core/signing'
import { OFFER_BLOCKS } from '../../core/state/alliances'
import { TX_CUSTOM } from '../../core/state/transactions'
import type { PeerId } from '../ports'
import { isSocial, toldSocial } from '../social/sentences'
import type { LightDesk } from './lightDesk'
import { leadTo } from './linked'

/** The number of blocks per request. They fit into one reply even when they are full of memes. */
const READ_BLOCKS = 32
/**
 * The first request is smaller and only fills the screen, because a phone is still downloading
 * everything else. Each block also carries its quorum's signatures.
 */
const FIRST_BLOCKS = 12
/**
 * Maximum number of transactions retained, dropping the oldest. They take a few megabytes even if
 * all are memes of the largest size.
 */
const MAX_DEEDS = 512
/**
 * After this many consecutive failed requests for older blocks, the blocks are assumed to be
 * pruned.
 */
const MAX_IN_VAIN = 3

export interface Deed {
  height: number
  hash: string
  transaction: Transaction
}

interface Place {
  height: number
  hash: Uint8Array
}

export class RecentBlocks {
  /** True while the UI shows social activity. */
  isWatched = false
  /** Oldest first. */
  deeds: readonly Deed[] = []
  /** Incremented whenever `activities` is updated. */
  version = 0
  #newest: Place | null = null
  /** The parent of the oldest block fetched so far. */
  #before: Place | null = null
  #inVain = 0

  constructor(readonly desk: LightDesk) {}

  /**
   * Requests new blocks if there are any. Otherwise backfills older blocks, as far back as an offer
   * can still be open.
   * @param head the newest trusted final block
   */
  follow(peer: PeerId, head: Place): void {
    if (!this.isWatched || head.height === 0 || this.desk.inFlight('rangeRequest')) return
    const count = this.#newest === null ? FIRST_BLOCKS : READ_BLOCKS
    const from = Math.max(1, head.height - count + 1, (this.#newest?.height ?? 0) + 1)
    if (from <= head.height) this.#ask(peer, from, head, blocks => this.#takeNew(blocks, from, head))
    else if (this.#before !== null && this.#before.height > Math.max(0, head.height - OFFER_BLOCKS) && this.#inVain < MAX_IN_VAIN) {
      const until = this.#before
      this.#inVain++
      this.#ask(peer, Math.max(1, until.height - READ_BLOCKS + 1), until, blocks => this.#takeOld(blocks))
    }
  }

  #ask(peer: PeerId, from: number, until: Place, take: (blocks: readonly Block[]) => void): void {
    const count = until.height - from + 1
    this.desk.ask(peer, 'rangeRequest', { from, count }, answer => {
      const blocks = answer.ok ? answer.value.blocks.slice(0, count) : []
      // A short reply is not misbehaviour: the peer's store may lag behind or may have pruned the
      // blocks.
      if (blocks.length < count) return
      if (leadTo(this.desk.network.networkId, until.hash, blocks)) take(blocks)
      else this.desk.doubt(peer, 'other-block')
    })
  }

  #takeNew(blocks: readonly Block[], from: number, head: Place): void {
    const follows = this.#newest?.height === from - 1
    const deeds = this.#deedsIn(blocks)
    // A long suspension leaves a gap, so the older blocks are discarded and fetched again.
    if (!follows) this.#before = { height: from - 1, hash: blocks[0]!.header.parent }
    this.#newest = head
    this.#keep(follows ? [...this.deeds, ...deeds] : deeds)
    if (!follows) return
    for (const { header, transactions } of blocks) {
      const told = toldSocial(transactions)
      const hash = told.length === 0 ? '' : hexOf(blockHash(this.desk.network.networkId, header))
      for (const transaction of told) this.desk.event({ kind: 'social', height: header.height, hash, transaction })
    }
  }

  #takeOld(blocks: readonly Block[]): void {
    const [{ header }] = blocks as [Block]
    this.#inVain = 0
    this.#before = { height: header.height - 1, hash: header.parent }
    this.#keep([...this.#deedsIn(blocks), ...this.deeds])
  }

  #keep(deeds: readonly Deed[]): void {
    this.deeds = deeds.slice(-MAX_DEEDS)
    this.version++
  }

  #deedsIn(blocks: readonly Block[]): Deed[] {
    return blocks.flatMap(({ header, transactions }) => {
      const social = transactions.filter(transaction => isSocial(transaction) || transaction.kind === TX_CUSTOM)
      if (social.length === 0) return []
      const hash = hexOf(blockHash(this.desk.network.networkId, header))
      return social.map(transaction => ({ height: header.height, hash, transaction }))
    })
  }
}
