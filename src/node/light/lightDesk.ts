/**
 * What the parts of a light node share: its key, its peers, and the tray into which each lays what
 * it wants done.
 */
import { hexOf } from '../../core/bytes'
import { lightNetwork } from '../../core/light/stateHeader'
import type { LightNetwork } from '../../core/light/stateHeader'
import type { Signer } from '../../core/crypto/ed25519'
import type { Result } from '../../core/result'
import type { Genesis } from '../../core/schema'
import type { MessageOf } from '../../core/wire'
import type { ReplyName, ReplyTo, RequestName, SharedEffect } from '../messages'
import { Outbox } from '../outbox'
import type { Asked } from '../outbox'
import { historiesCanConflict } from '../peers/conflicts'
import { PeerBook } from '../peers/peerBook'
import type { PeerId } from '../ports'
import type { LightEffect, LightEvent } from './messages'

/** `take` goes on with the answer, or with why there is none. */
interface Question extends Asked {
  take(answer: Result<MessageOf<ReplyName>['value']>): void
}

export class LightDesk extends Outbox<Exclude<LightEffect, SharedEffect>, Question> {
  readonly network: LightNetwork
  readonly peers = new PeerBook()

  constructor(
    readonly genesis: Genesis,
    readonly signer: Signer
  ) {
    super()
    this.network = lightNetwork(genesis)
  }

  event(event: LightEvent): void {
    this.effect({ type: 'event', event })
  }

  /** @returns false: too many requests are under way, and nobody will be told of an answer */
  ask<N extends RequestName>(to: PeerId, name: N, value: MessageOf<N>['value'], take: (answer: Result<MessageOf<ReplyTo<N>>['value']>) => void): boolean {
    // The door lets in no answer of another kind than was asked for.
    return this.send({ name, to, take: take as Question['take'] }, value) !== null
  }

  /** What this peer has answered does not hold. */
  accuse(peer: PeerId, code: string): void {
    this.peers.noteClaim(peer, false)
    this.peers.noteFailure(peer)
    this.penalise(peer, code)
  }

  /** This peer's answer does not fit the trusted chain. That is no lie if histories can conflict. */
  doubt(peer: PeerId, code: string): void {
    if (historiesCanConflict(this.genesis)) this.peers.noteFailure(peer)
    else this.accuse(peer, code)
  }

  /** The link to the room's authority, if there is one. */
  get authority(): PeerId | null {
    return this.network.authority === null ? null : this.peers.linkTo(hexOf(this.network.authority))
  }

  /** The next peer that keeps blocks, preferably on this node's history; null if there is none. */
  nextFull(): PeerId | null {
    const all = this.peers.all()
    const greeted = all.filter(({ light, publicKey }) => !light && publicKey !== null)
    const agreeing = greeted.filter(({ conflicts }) => !conflicts)
    const full = new Set((agreeing.length > 0 ? agreeing : greeted).map(({ peer }) => peer))
    for (let i = 0; i < all.length; i++) {
      const peer = this.peers.next()
      if (peer !== null && full.has(peer)) return peer
    }
    // The peers that agree may all be waiting out a failure, while the others took the turns.
    return agreeing.length < greeted.length ? [...full][0]! : null
  }
}
