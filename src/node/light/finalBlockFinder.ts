/** Fetches a final block for a light node, and verifies it against a proved hash. */
import { toHex } from '../../core/encoding/bytes'
import { MAX_RANGE_BLOCKS } from '../../core/limits'
import type { Result } from '../../core/result'
import type { BlockRecord } from '../../core/schema'
import type { FinalBlock } from '../base/messages'
import { blocksLeadTo } from './blockLinks'
import type { LightContext } from './lightContext'
import type { LookupQueue } from './lookupQueue'
import type { LookupResult } from './messages'
import type { TrustTracker } from './trustTracker'

/** The most peers that are asked for one block. Most tabs have pruned an old one. */
const MAX_PEERS = 4

type Done = (block: FinalBlock | null) => void

export class FinalBlockFinder {
  constructor(
    readonly context: LightContext,
    readonly trust: TrustTracker,
    readonly lookups: LookupQueue
  ) {}

  /** Calls `done` once, with null if no peer supplies the block. */
  find(height: number, now: number, done: Done): void {
    const { head } = this.trust.headerChain
    // The state after a block cannot contain that block's hash.
    if (height === head.height) return this.#fetch(height, head.hash, MAX_PEERS, done)
    this.lookups.start(
      {
        subject: { kind: 'block', height },
        done: (found: Result<LookupResult>) =>
          found.ok ? this.#fetch(height, (found.value.value as BlockRecord).hash, MAX_PEERS, done) : done(null)
      },
      now
    )
  }

  #fetch(height: number, hash: Uint8Array, attempts: number, done: Done): void {
    const { context } = this
    // The authority, usually a server, is the likeliest to store old blocks.
    const peer = (attempts === 1 ? context.authority : null) ?? context.nextFullPeer()
    // A range must end at a certificate, which may be several blocks later.
    const isAsked =
      attempts > 0 &&
      peer !== null &&
      context.ask(peer, 'rangeRequest', { from: height, count: MAX_RANGE_BLOCKS }, answer => {
        // A peer without the block is not penalised. Its store may lag behind or have been pruned.
        const block = answer.ok ? answer.value.blocks[0] : undefined
        if (block !== undefined && blocksLeadTo(context.network.networkId, hash, [block]))
          return done({ height, hash: toHex(hash), transactions: block.transactions })
        if (block?.header.height === height) context.reportMismatch(peer, 'other-block')
        this.#fetch(height, hash, attempts - 1, done)
      })
    if (!isAsked) done(null)
  }
}
