/**
 * What people do in the newest final blocks: memes, reactions, offers and answers. A light node keeps no
 * blocks; while somebody looks it reads them as they come, and some of those before.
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

/** Blocks read at once: full of memes they still fit into one answer. */
const READ_BLOCKS = 32
/** … and at first, when everything else is on its way to a phone, too: what the screen shows. Each brings the signatures of its quorum. */
const FIRST_BLOCKS = 12
/** Transactions kept, the newest: some megabytes at most, were all of them the longest memes. */
const MAX_DEEDS = 512
/** Peers that are asked for older blocks in vain before they count as let go of. */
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
  /** Somebody looks. */
  isWatched = false
  /** Oldest first. */
  deeds: readonly Deed[] = []
  /** Grows with each change. */
  version = 0
  #newest: Place | null = null
  /** The block before the oldest one that was read. */
  #before: Place | null = null
  #inVain = 0

  constructor(readonly desk: LightDesk) {}

  /** Asks for what is new, else for what is older, as far back as offers are open. @param head newest final block that is trusted */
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
      // Nobody's fault: its disk may be a little behind, or has let go of them.
      if (blocks.length < count) return
      if (leadTo(this.desk.network.networkId, until.hash, blocks)) take(blocks)
      else this.desk.doubt(peer, 'other-block')
    })
  }

  #takeNew(blocks: readonly Block[], from: number, head: Place): void {
    const follows = this.#newest?.height === from - 1
    const deeds = this.#deedsIn(blocks)
    // After a long sleep there is a gap: what lies before it is read anew.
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
