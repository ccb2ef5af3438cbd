/** Lets a light node read channels. While it follows a feed, it asks only about those that a hint names. */
import type { ChannelCursor } from '../../bridge/channels'
import type { ProvedChannel } from '../../core/channels/channelProof'
import type { Batch } from '../../core/channels/schema'
import { equalBytes, toHex } from '../../core/encoding/bytes'
import { isHinted } from '../../core/light/headerUpdate'
import type { HeaderUpdate } from '../../core/light/headerUpdate'
import { fail } from '../../core/result'
import type { ChannelSource } from '../channels/channelSource'
import type { PeerId } from '../ports'
import type { Account } from './account'
import type { LightContext } from './lightContext'
import type { TrustTracker } from './trustTracker'

/** Hints are not proved, so a light node asks about a channel at least once in this many blocks. */
const REFRESH_BLOCKS = 16

export class LightChannels implements ChannelSource {
  /** The hints of the latest updates, which describe the blocks above `above` without a gap. */
  #hints: { above: number; upTo: number; touched: Uint8Array }[] = []

  constructor(
    private readonly context: LightContext,
    private readonly trust: TrustTracker,
    private readonly account: Account
  ) {}

  noteHints({ header, ancestors, certificate, since, touched }: HeaderUpdate): void {
    const above = Math.max(since, header.height - ancestors.length - 1)
    const last = this.#hints.at(-1)?.upTo ?? 0
    if (certificate.height <= last) return
    const earlier = above > last ? [] : this.#hints.slice(-REFRESH_BLOCKS)
    this.#hints = [...earlier, { above, upTo: certificate.height, touched }]
  }

  final(): ReturnType<ChannelSource['final']> {
    return this.trust.headerChain.tip
  }

  mayHaveChanged(id: Uint8Array, cursor: ChannelCursor): boolean {
    const { height } = this.final()
    const hints = this.#hints.filter(({ upTo }) => upTo > cursor.height)
    const isCovered = hints.length > 0 && hints[0]!.above <= cursor.height && hints.at(-1)!.upTo === height
    return !isCovered || height >= cursor.height + REFRESH_BLOCKS || hints.some(({ touched }) => isHinted(touched, id))
  }

  /** The authority is usually a server, which is the likeliest to store old blocks. */
  peers(): PeerId[] {
    const { context, trust } = this
    if (trust.fork !== null) return []
    const full = context.peers.all().filter(({ light, publicKey, conflicts }) => !light && publicKey && !conflicts)
    const ranked = full.map(({ peer, failures }) => ({ peer, rank: failures * 2 + Number(peer !== context.authority) }))
    return ranked.sort((a, b) => a.rank - b.rank).map(({ peer }) => peer)
  }

  /** A follower is linked to servers only. */
  isServer(peer: PeerId): boolean {
    return this.context.isFollowing || peer === this.context.authority
  }

  ask(...[peer, request, take]: Parameters<ChannelSource['ask']>): void {
    if (!this.context.ask(peer, 'signedChannelRequest', request, take)) take(fail('busy'))
  }

  askUnsigned(...[peer, request, take]: Parameters<ChannelSource['askUnsigned']>): void {
    if (!this.context.ask(peer, 'channelRequest', request, take)) take(fail('busy'))
  }

  reportForgery(peer: PeerId, code: string): void {
    this.context.reportMismatch(peer, code)
  }

  onVerified(id: Uint8Array, channel: ProvedChannel, batches: readonly Batch[]): void {
    const { account, context, trust } = this
    account.noteChannel(toHex(id), channel, trust.headerChain.tip.timestamp)
    if (account.journal.inFlight.length === 0) return
    for (const { height, posts } of batches)
      for (const { sender, nonce, position, text } of posts) {
        const hash = equalBytes(sender, context.signer.publicKey) ? trust.headerChain.hashAt(height) : null
        if (hash !== null) account.notePost({ id, nonce, text }, { height, blockHash: toHex(hash), index: position })
      }
  }
}
