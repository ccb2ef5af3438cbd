/** Fetches final blocks for a light node, and verifies them against a proved hash. */
import { toHex } from '#core/encoding/bytes'
import { blockHash } from '#core/crypto/signing'
import { MAX_RANGE_BLOCKS } from '#core/limits'
import { fail, ok } from '#core/result'
import type { Failure, Result } from '#core/result'
import type { Block, BlockRecord } from '#core/schema'
import type { FinalBlock } from '../base/messages.ts'
import { isBadSignature } from '../network/ingress.ts'
import type { PeerId } from '../ports.ts'
import { blocksLeadTo } from './blockLinks.ts'
import type { LightContext } from './lightContext.ts'
import { NEEDS_ARCHIVE } from './lookupQueue.ts'
import type { LookupQueue } from './lookupQueue.ts'
import type { LookupResult } from './messages.ts'
import type { TrustTracker } from './trustTracker.ts'

/** The most peers that are asked for one block. Most tabs have pruned an old one. */
const MAX_PEERS = 4

/**
 * The lengths of the ranges in which a peer is asked for one block. A range must end at a certificate,
 * which most blocks have, but which may be several blocks later.
 */
const RANGE_LENGTHS = [1, 8, MAX_RANGE_BLOCKS]

const NOT_KEPT = fail('not-kept', 'no peer that was asked stores the block')

type Run = Result<readonly Block[]>

const NO_BLOCKS: Run = ok([])

/** A block whose hash is proved. `done` is called once. */
interface Wanted {
  height: number
  hash: Uint8Array
  done: (block: Result<Block>) => void
}

export class FinalBlockFinder {
  readonly context: LightContext
  readonly trust: TrustTracker
  readonly lookups: LookupQueue

  constructor(context: LightContext, trust: TrustTracker, lookups: LookupQueue) {
    this.context = context
    this.trust = trust
    this.lookups = lookups
  }

  /** Calls `done` once, with null if no peer supplies the block. */
  find(height: number, done: (block: FinalBlock | null) => void): void {
    this.findBlock(height, found => {
      if (!found.ok) return done(null)
      const { header, transactions } = found.value
      done({ height, hash: toHex(blockHash(this.context.network.networkId, header)), transactions })
    })
  }

  /** Like `find`, with the reason for a failure. It is `not-kept` if the peers have pruned the block. */
  findBlock(height: number, done: Wanted['done']): void {
    this.#findHash(height, hash => {
      if (hash.ok) this.#fetch({ height, hash: hash.value, done }, MAX_PEERS, NOT_KEPT)
      else done(NEEDS_ARCHIVE.has(hash.code) ? NOT_KEPT : hash)
    })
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
          if (!hash.ok) return done(NO_BLOCKS)
          if (blocksLeadTo(context.network.networkId, hash.value, blocks)) return done(ok(blocks))
          context.reportMismatch(peer, 'other-block')
          retry()
        })
      })
    if (!isAsked) done(otherwise)
  }

  #findHash(height: number, done: (hash: Result<Uint8Array>) => void): void {
    const known = this.trust.headerChain.hashAt(height)
    if (known !== null) return done(ok(known))
    const take = (found: Result<LookupResult>): void =>
      done(found.ok ? ok((found.value.value as BlockRecord).hash) : found)
    this.lookups.start({ subject: { kind: 'block', height }, done: take }, this.context.now)
  }

  /** The last attempt goes to the authority, usually a server, which is the likeliest to store old blocks. */
  #peerFor(attempts: number): PeerId | null {
    return attempts === 0 ? null : ((attempts === 1 ? this.context.authority : null) ?? this.context.nextFullPeer())
  }

  /** @param failure why the last peer did not supply the block */
  #fetch(wanted: Wanted, attempts: number, failure: Failure): void {
    if (attempts === 0) return wanted.done(failure)
    const peer = this.#peerFor(attempts)
    if (peer === null) return wanted.done(fail('no-peer'))
    this.#askPeer(peer, wanted, RANGE_LENGTHS, reason => this.#fetch(wanted, attempts - 1, reason))
  }

  #askPeer(peer: PeerId, wanted: Wanted, lengths: readonly number[], giveUp: (reason: Failure) => void): void {
    const { context } = this
    const { height, hash, done } = wanted
    const [count, ...longer] = lengths
    // A peer without the block is not penalised. Its store may lag behind or have been pruned.
    if (count === undefined) return giveUp(NOT_KEPT)
    const isAsked = context.ask(peer, 'rangeRequest', { from: height, count }, answer => {
      if (!answer.ok) return giveUp(answer)
      const [block] = answer.value.blocks
      if (block === undefined) return this.#askPeer(peer, wanted, longer, giveUp)
      if (blocksLeadTo(context.network.networkId, hash, [block])) return done(ok(block))
      if (block.header.height === height) context.reportMismatch(peer, 'other-block')
      giveUp(NOT_KEPT)
    })
    if (!isAsked) done(fail('busy'))
  }
}
