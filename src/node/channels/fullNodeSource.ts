/** Lets a full node read channels. It asks itself first, and peers for the messages that it has pruned or skipped. */
import type { BlockTree } from '#core/chain/blockTree'
import { toHex } from '#core/encoding/bytes'
import { ok } from '#core/result'
import type { Genesis } from '#core/schema'
import { findChannel } from '#core/state/channels'
import type { PeerBook } from '../base/peerBook.ts'
import type { PeerId } from '../ports.ts'
import type { ChannelService } from './channelService.ts'
import type { ChannelSource } from './channelSource.ts'

/** Stands for the node itself in the list of peers. It verified the signatures in its blocks when they arrived. */
const SELF = ''

export function fullNodeSource(
  { tree, peers, genesis }: { tree: Pick<BlockTree, 'final'>; peers: PeerBook; genesis: Genesis },
  service: ChannelService,
  network: Pick<ChannelSource, 'ask' | 'reportForgery'>
): ChannelSource {
  const authority = toHex(genesis.authority)
  const isServer = (peer: PeerId): boolean => peer === peers.linkTo(authority)
  return {
    final: () => tree.final.header,
    mayHaveChanged(id, { digest, length }) {
      const head = findChannel(tree.final.state!, id)?.head
      return head === undefined ? length > 0 : toHex(head.digest) !== digest
    },
    peers() {
      const full = peers.all().flatMap(({ peer, light }) => (light ? [] : [peer]))
      return [SELF, ...full.filter(isServer), ...full.filter(peer => !isServer(peer))]
    },
    trustedPeers: () => [SELF, ...peers.all().flatMap(({ peer, light }) => (!light && isServer(peer) ? [peer] : []))],
    ask: (peer, request, take) =>
      peer === SELF ? service.answer(request, reply => take(ok(reply))) : network.ask(peer, request, take),
    reportForgery: (peer, code) => (peer === SELF ? undefined : network.reportForgery(peer, code))
  }
}
