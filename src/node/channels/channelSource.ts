/** What a channel reader needs from its node. */
import type { ChannelCursor } from '#shared/apps/channels'
import type { ProvedChannel } from '#core/channels/channelProof'
import type { ChannelRequest, SignedChannelReply } from '#core/channels/schema'
import type { Result } from '#core/result'
import type { PeerId } from '../ports.ts'
import type { IdentifiedBatch } from './channelMessages.ts'

export interface ChannelSource {
  /** The newest final block that the node trusts. */
  final(): { height: number; stateRoot: Uint8Array }
  /** Whether it is worth asking for messages after the cursor. */
  mayHaveChanged(id: Uint8Array, cursor: ChannelCursor): boolean
  /** The nodes to ask, best first. */
  peers(): PeerId[]
  /** The nodes whose word counts that the room has replaced a channel: this one if it has blocks, and the authority. */
  trustedPeers(): PeerId[]
  /** Sends a `signedChannelRequest`. The reply must have passed ingress, which verifies its signatures. */
  ask(peer: PeerId, request: ChannelRequest, take: (reply: Result<SignedChannelReply>) => void): void
  reportForgery(peer: PeerId, code: string): void
  /** Is shown each verified result. */
  onVerified?(id: Uint8Array, channel: ProvedChannel, batches: readonly IdentifiedBatch[]): void
}
