/**
 * Fetches one page of a channel from one peer, with or without the senders' signatures.
 *
 * Release 0.6.0 supplies none, and a dishonest peer can pretend to be that release. The fetcher
 * therefore takes no unsigned page from a peer that has supplied signatures, and none from anyone once
 * a server has.
 */
import { channelId, RELEASE_PROBE } from '#core/channels/schema'
import type { ChannelReply, ChannelRequest } from '#core/channels/schema'
import { equalBytes } from '#core/encoding/bytes'
import { GenerationMap } from '#core/generationMap'
import { MAX_KNOWN_PEERS } from '#core/limits'
import { fail, ok } from '#core/result'
import type { Result } from '#core/result'
import { isBadSignature } from '../network/ingress'
import type { PeerId } from '../ports'
import type { ChannelSource } from './channelSource'

export const BAD_SIGNATURE = fail('bad-signature')
export const NO_SIGNATURES = fail('signatures-unavailable')

type Take = (page: Result<ChannelReply>) => void

export class PageFetcher {
  /** Whether one of the room's servers is known to have supplied signatures. */
  serverSigns = false
  readonly #signingPeers = new GenerationMap<PeerId, true>(2 * MAX_KNOWN_PEERS)

  constructor(private readonly source: ChannelSource) {}

  /** Fetches a page in which every message was signed by its sender, for this room and this channel. */
  fetchSigned(peer: PeerId, request: ChannelRequest, take: Take): void {
    this.source.ask(peer, request, reply => {
      if (!reply.ok && !isBadSignature(reply)) return take(reply)
      this.#signingPeers.set(peer, true)
      this.serverSigns ||= this.source.isServer(peer)
      if (!reply.ok) return take(BAD_SIGNATURE)
      const { proof, batches } = reply.value
      const isForThisChannel = batches.every(({ channel }) => equalBytes(channelId(channel), request.channel))
      if (isForThisChannel) return take(ok({ proof, batches: batches.map(({ batch }) => batch) }))
      this.source.reportForgery(peer, 'bad-channel')
      take(BAD_SIGNATURE)
    })
  }

  /** Fetches a page from a peer that has refused to send a signed one, if its release is the reason. */
  fetchUnsigned(peer: PeerId, request: ChannelRequest, take: Take): void {
    this.source.askUnsigned(peer, RELEASE_PROBE, probe => {
      if (!probe.ok) return take(probe)
      const isDowngrade = this.serverSigns || this.#signingPeers.get(peer) === true
      if (isDowngrade) return take(NO_SIGNATURES)
      this.source.askUnsigned(peer, request, take)
    })
  }
}
