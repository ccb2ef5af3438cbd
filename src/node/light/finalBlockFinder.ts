/** Fetches final blocks for a light node, and verifies them against a proved hash. */
import { toHex } from '#core/encoding/bytes'
import { MAX_RANGE_BLOCKS } from '#core/limits'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import type { Block, BlockRecord } from '#core/schema'
import type { FinalBlock } from '../base/messages'
import { isBadSignature } from '../network/ingress'
import type { PeerId } from '../ports'
import { blocksLeadTo } from './blockLinks'
import type { LightContext } from './lightContext'
import type { LookupQueue } from './lookupQueue'
import type { LookupResult } from './messages'
import type { TrustTracker } from './trustTracker'

/** The most peers that are asked for one block. Most tabs have pruned an old one. */
const MAX_PEERS = 4

type Run = Result<readonly Block[]>

const NO_BLOCKS: Run = ok([])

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

  /**
   * Fetches as many consecutive final blocks as one reply holds. Their hashes lead to a proved one, so
   * a peer can neither add nor omit a transaction. Calls `done` once, with none if no peer supplies them,
   * or with `bad-signature` if the only blocks on offer hold an invalid signature.
   * @param otherwise the result if the remaining attempts fail
   */
  findRun(
    from: number,
    done: (run: Run) => void,
    attempts = Math.min(MAX_PEERS, this.context.peers.size),
    otherwise = NO_BLOCKS
  ): void {
    const { context } = this
    const peer = this.#peerFor(attempts)
    const retry = (result = otherwise): void => this.findRun(from, done, attempts - 1, result)
    const isAsked =
      peer !== null &&
      context.ask(peer, 'rangeRequest', { from, count: MAX_RANGE_BLOCKS }, answer => {
        if (!answer.ok && isBadSignature(answer)) return retry(fail('bad-signature'))
        const known = Math.max(0, this.trust.headerChain.tip.height - from + 1)
        const blocks = answer.ok ? answer.value.blocks.slice(0, known) : []
        if (blocks[0]?.header.height !== from) return retry()
        this.#findHash(from + blocks.length - 1, hash => {
          if (hash === null) return done(NO_BLOCKS)
          if (blocksLeadTo(context.network.networkId, hash, blocks)) return done(ok(blocks))
          context.reportMismatch(peer, 'other-block')
          retry()
        })
      })
    if (!isAsked) done(otherwise)
  }

  #findHash(height: number, done: (hash: Uint8Array | null) => void): void {
    const known = this.trust.headerChain.hashAt(height)
    if (known !== null) return done(known)
    const take = (found: Result<LookupResult>): void => done(found.ok ? (found.value.value as BlockRecord).hash : null)
    this.lookups.start({ subject: { kind: 'block', height }, done: take }, this.context.now)
  }

  /** The last attempt goes to the authority, usually a server, which is the likeliest to store old blocks. */
  #peerFor(attempts: number): PeerId | null {
    return attempts === 0 ? null : ((attempts === 1 ? this.context.authority : null) ?? this.context.nextFullPeer())
  }

  #fetch(height: number, hash: Uint8Array, attempts: number, done: Done): void {
    const { context } = this
    const peer = this.#peerFor(attempts)
    // A range must end at a certificate, which may be several blocks later.
    const isAsked =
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
