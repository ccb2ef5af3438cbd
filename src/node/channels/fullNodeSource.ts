/** Lets a full node read channels. It asks itself first, and peers for the messages that it has pruned or skipped. */
import type { BlockTree } from '../../core/chain/blockTree'
import { toHex } from '../../core/encoding/bytes'
import { ok } from '../../core/result'
import { findChannel } from '../../core/state/channels'
import type { PeerBook } from '../base/peerBook'
import type { ChannelSource } from './channelReader'
import type { ChannelService } from './channelService'

/** Stands for the node itself in the list of peers. */
const SELF = ''

export function fullNodeSource(
  { tree, peers }: { tree: Pick<BlockTree, 'final'>; peers: PeerBook },
  service: ChannelService,
  network: Pick<ChannelSource, 'ask' | 'reportForgery'>
): ChannelSource {
  return {
    final: () => tree.final.header,
    mayHaveChanged(id, { digest, length }) {
      const head = findChannel(tree.final.state!, id)?.head
      return head === undefined ? length > 0 : toHex(head.digest) !== digest
    },
    peers: () => [SELF, ...peers.all().flatMap(({ peer, light }) => (light ? [] : [peer]))],
    ask: (peer, request, take) =>
      peer === SELF ? service.answer(request, reply => take(ok(reply))) : network.ask(peer, request, take),
    reportForgery: (peer, code) => (peer === SELF ? undefined : network.reportForgery(peer, code))
  }
}
