/**
 * Lets a light node read channels. Each update of a server's feed has a *hint*, which says what its blocks have
 * touched. While the node follows a feed, it rarely asks about a channel that no hint names.
 */
import type { ChannelCursor } from '#shared/apps/channels'
import type { ProvedChannel } from '#core/channels/channelProof'
import { equalBytes, toHex } from '#core/encoding/bytes'
import { isHinted } from '#core/light/headerUpdate'
import type { HeaderUpdate } from '#core/light/headerUpdate'
import { fail } from '#core/result'
import type { IdentifiedBatch } from '../channels/channelMessages.ts'
import type { ChannelSource } from '../channels/channelSource.ts'
import type { PeerId } from '../ports.ts'
import type { Account } from './account.ts'
import type { LightContext } from './lightContext.ts'
import type { TrustTracker } from './trustTracker.ts'

/** Hints are not proved, so a light node asks about a channel at least once in this many blocks. */
const REFRESH_BLOCKS = 16

/** What the blocks from `above + 1` to `upTo` have touched. */
interface Hint {
  above: number
  upTo: number
  touched: Uint8Array
}

export class LightChannels implements ChannelSource {
  private readonly context: LightContext
  private readonly trust: TrustTracker
  private readonly account: Account
  /** The latest hints, oldest first, with no block missing between them. */
  #hints: Hint[] = []

  constructor(context: LightContext, trust: TrustTracker, account: Account) {
    this.context = context
    this.trust = trust
    this.account = account
  }

  noteHints({ header, ancestors, certificate, since, touched }: HeaderUpdate): void {
    const above = Math.max(since, header.height - ancestors.length - 1)
    const last = this.#hints.at(-1)?.upTo ?? 0
    if (certificate.height <= last) return
    const hasGap = above > last
    const earlier = hasGap ? [] : this.#hints.slice(-REFRESH_BLOCKS)
    this.#hints = [...earlier, { above, upTo: certificate.height, touched }]
  }

  final(): ReturnType<ChannelSource['final']> {
    return this.trust.headerChain.tip
  }

  /** Returns false only if hints cover every block since the cursor, and none of them names the channel. */
  mayHaveChanged(id: Uint8Array, cursor: ChannelCursor): boolean {
    const { height } = this.final()
    if (height >= cursor.height + REFRESH_BLOCKS) return true
    const hints = this.#hints.filter(({ upTo }) => upTo > cursor.height)
    const coversStart = hints[0] !== undefined && hints[0].above <= cursor.height
    const coversEnd = hints.at(-1)?.upTo === height
    if (!coversStart || !coversEnd) return true
    return hints.some(({ touched }) => isHinted(touched, id))
  }

  /**
   * Returns the full nodes to ask, those with the fewest failures first. Among equals the authority leads, because it
   * is usually a server, which is the likeliest to store old blocks.
   */
  peers(): PeerId[] {
    const { context, trust } = this
    if (trust.fork !== null) return []
    const full = context.peers.all().filter(({ light, publicKey, conflicts }) => !light && publicKey && !conflicts)
    const authorityFirst = (peer: PeerId): number => (peer === context.authority ? 0 : 1)
    full.sort((a, b) => a.failures - b.failures || authorityFirst(a.peer) - authorityFirst(b.peer))
    return full.map(({ peer }) => peer)
  }

  trustedPeers(): PeerId[] {
    return this.peers().filter(peer => peer === this.context.authority)
  }

  ask(...[peer, request, take]: Parameters<ChannelSource['ask']>): void {
    if (!this.context.ask(peer, 'signedChannelRequest', request, take)) take(fail('busy'))
  }

  reportForgery(peer: PeerId, code: string): void {
    this.context.reportMismatch(peer, code)
  }

  /** Tells the account about this key's own messages, whose transactions are now known to be final. */
  onVerified(id: Uint8Array, channel: ProvedChannel, batches: readonly IdentifiedBatch[]): void {
    const { account, context, trust } = this
    account.noteChannel(toHex(id), channel, trust.headerChain.tip.timestamp)
    if (account.journal.inFlight.length === 0) return
    for (const { height, posts } of batches)
      for (const { sender, position, id: transactionId } of posts) {
        if (transactionId === undefined || !equalBytes(sender, context.signer.publicKey)) continue
        const hash = trust.headerChain.hashAt(height)
        if (hash !== null) account.notePost(transactionId, { height, blockHash: toHex(hash), index: position })
      }
  }
}
