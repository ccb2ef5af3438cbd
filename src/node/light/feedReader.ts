/**
 * Adds the updates from a server's feed to the header chain. Each builds on the one before, so those
 * that arrive while the node is still catching up wait until it has.
 */
import { equalBytes } from '#core/encoding/bytes'
import { blockHash } from '#core/crypto/signing'
import { headerOfUpdate } from '#core/light/headerUpdate'
import type { HeaderUpdate } from '#core/light/headerUpdate'
import type { PeerId } from '../ports.ts'
import type { LightContext } from './lightContext.ts'
import type { TrustTracker } from './trustTracker.ts'

/** The most updates that wait. They cover the longest time for which a request can be in flight at 2 s per block. */
const MAX_WAITING_UPDATES = 8

interface Received {
  from: PeerId
  update: HeaderUpdate
}

export class FeedReader {
  readonly context: LightContext
  readonly trust: TrustTracker
  readonly onApplied: (update: HeaderUpdate, now: number) => void
  #waiting: Received[] = []
  /** The height of the tip at which the waiting updates were last tried. */
  #triedAt = 0

  /** @param onApplied called for each update that has brought a new final block */
  constructor(context: LightContext, trust: TrustTracker, onApplied: (update: HeaderUpdate, now: number) => void) {
    this.context = context
    this.trust = trust
    this.onApplied = onApplied
  }

  /** @returns false if the update does not fit the trusted chain, so that only requests can tell why */
  take(from: PeerId, update: HeaderUpdate, now: number): boolean {
    if (this.#apply({ from, update }, now)) return true
    this.#waiting = [...this.#waiting, { from, update }].slice(-MAX_WAITING_UPDATES)
    return false
  }

  /** Tries the waiting updates again if the chain has advanced. */
  retry(now: number): void {
    const { height } = this.trust.headerChain.tip
    if (this.#waiting.length === 0 || height === this.#triedAt) return
    this.#triedAt = height
    this.#waiting = this.#waiting.filter(each => each.update.certificate.height > height && !this.#apply(each, now))
  }

  #apply({ from, update }: Received, now: number): boolean {
    const { trust } = this
    const chain = trust.headerChain
    const header = trust.isBootstrapped ? headerOfUpdate(chain.headHeader, update) : null
    if (header === null) return false
    const { height } = chain.tip
    const ancestors = this.#ancestorsFromTip(update)
    const rejection = ancestors === null ? trust.acceptIfOnChain(header, from) : trust.accept(header, ancestors)
    if (rejection !== null) return false
    this.context.peers.noteFinalHeight(from, update.certificate.height, chain.head.height)
    if (chain.tip.height > height) {
      trust.noteCurrent()
      this.onApplied(update, now)
    }
    return true
  }

  /** Returns the blocks between the tip and the update's block, if their hashes show that it descends from the tip. */
  #ancestorsFromTip({ ancestors, header }: HeaderUpdate): HeaderUpdate['ancestors'] | null {
    const { tip } = this.trust.headerChain
    const between = ancestors.filter(({ height }) => height > tip.height)
    let parent = tip.hash
    for (const block of [...between, header]) {
      if (!equalBytes(block.parent, parent)) return null
      parent = blockHash(this.context.network.networkId, block)
    }
    return between
  }
}
