/** The context shared by the parts of a light node: its key, its peers and its queue of effects. */
import { cachedHex } from '#core/encoding/bytes'
import { lightNetwork } from '#core/light/stateHeader'
import type { LightNetwork } from '#core/light/stateHeader'
import type { Signer } from '#core/crypto/ed25519'
import type { Result } from '#core/result'
import type { Genesis } from '#core/schema'
import type { MessageOf } from '#core/encoding/wire'
import type { ReplyName, ReplyTo, RequestName, SharedEffect } from '../base/messages.ts'
import { EffectQueue } from '../base/effectQueue.ts'
import type { SentRequest } from '../base/effectQueue.ts'
import { historiesCanConflict } from '../network/historyConflicts.ts'
import { PeerBook } from '../base/peerBook.ts'
import type { PeerId } from '../ports.ts'
import type { LightEffect, LightEvent } from './messages.ts'

/** A request in flight. `take` is called with the reply or the failure. */
interface PendingRequest extends SentRequest {
  take(answer: Result<MessageOf<ReplyName>['value']>): void
}

export class LightContext extends EffectQueue<Exclude<LightEffect, SharedEffect>, PendingRequest> {
  readonly genesis: Genesis
  readonly signer: Signer
  readonly network: LightNetwork
  readonly peers = new PeerBook()
  /** The time of the input that is being handled. */
  now = 0
  /** Whether a server pushes headers to this node. */
  isFollowing = false
  /** The server that sent the latest header. */
  feeder: PeerId | null = null
  #jitterState: number

  constructor(genesis: Genesis, signer: Signer) {
    super()
    this.genesis = genesis
    this.signer = signer
    this.network = lightNetwork(genesis)
    this.#jitterState = signer.publicKey.subarray(0, 4).reduce((state, byte) => (state << 8) | byte, 0) | 1
  }

  /** Returns a number below `limit`, or 0. The sequence (xorshift) is deterministic, but differs between keys. */
  jitter(limit: number): number {
    let state = this.#jitterState
    state ^= state << 13
    state ^= state >>> 17
    state ^= state << 5
    this.#jitterState = state
    return limit < 1 ? 0 : (state >>> 0) % limit
  }

  event(event: LightEvent): void {
    this.effect({ type: 'event', event })
  }

  /**
   * Sends a request.
   * @returns false if too many requests are in flight, in which case `take` is never called
   */
  ask<N extends RequestName>(
    to: PeerId,
    name: N,
    value: MessageOf<N>['value'],
    take: (answer: Result<MessageOf<ReplyTo<N>>['value']>) => void
  ): boolean {
    // The cast is safe because inbound verification rejects a reply of the wrong kind.
    return this.send({ name, to, take: take as PendingRequest['take'] }, value) !== null
  }

  /** Penalises a peer whose reply failed verification. */
  reportInvalidReply(peer: PeerId, code: string): void {
    this.peers.noteClaim(peer, false)
    this.peers.noteFailure(peer)
    this.penalise(peer, code)
  }

  /**
   * Handles a reply that does not match the trusted chain. The peer is penalised, unless the room's
   * rules allow conflicting final histories. In such a room the peer may be honest.
   */
  reportMismatch(peer: PeerId, code: string): void {
    if (historiesCanConflict(this.genesis)) this.peers.noteFailure(peer)
    else this.reportInvalidReply(peer, code)
  }

  /** The connected peer that is the room's authority, or null. */
  get authority(): PeerId | null {
    return this.network.authority === null ? null : this.peers.linkTo(cachedHex(this.network.authority))
  }

  /**
   * Returns the next full node to ask, in round-robin order, or null if there is none. Peers whose
   * final chain agrees with this node's chain are preferred.
   */
  nextFullPeer(): PeerId | null {
    const all = this.peers.all()
    const greeted = all.filter(({ light, publicKey }) => !light && publicKey !== null)
    const agreeing = greeted.filter(({ conflicts }) => !conflicts)
    const full = new Set((agreeing.length > 0 ? agreeing : greeted).map(({ peer }) => peer))
    for (let i = 0; i < all.length; i++) {
      const peer = this.peers.next()
      if (peer !== null && full.has(peer)) return peer
    }
    // The round-robin order skips peers that are backing off after a failure. If it skipped all
    // peers that agree with this node's chain, use one of them anyway instead of a peer with a
    // conflicting chain.
    return agreeing.length < greeted.length ? [...full][0]! : null
  }
}
