/**
 * Builds the Live screen's headline, which describes in one sentence what this tab's node did last.
 */
import type { BlockView } from '../../../bridge/views/chain'
import type { EventView } from '../../../bridge/views/events'
import type { PeerView } from '../../../bridge/views/network'
import type { Status } from '../../../bridge/views/status'
import { t } from '../../i18n'
import { liveText } from '../../i18n/live'
import { isCutOff } from '../../shell/nodeCondition'
import { sentenceOf } from './feedEvents'
import type { RingNode } from './ringLayout'

export interface HeadlineFacts {
  status: Status
  /** The latest block that the chain builds on, or null if there is none yet. */
  head: BlockView | null
  nodes: readonly RingNode[]
  peers: readonly PeerView[]
  /** Whether this node proposed a block at the head's height. */
  hasSent: boolean
  /** Whether the head carries one of this node's memes. */
  hasMeme: boolean
  /** The node's events, oldest first. */
  events: readonly EventView[]
}

/** With at most this many other nodes, the headline lists who is present instead of who won. */
const MAX_OTHERS_IN_QUIET_ROOM = 1

/** For this many blocks, an answer to the user or a change in its alliances takes the headline. */
const NEWS_BLOCKS = 2

/** Returns the other nodes that are online and not cut off. */
const otherOnlineNodes = (nodes: readonly RingNode[]): RingNode[] =>
  nodes.filter(({ mine, online, cut }) => !mine && online && !cut)

/**
 * Counts the nodes that this node's messages reach. A sleeping node does not count, even if its
 * connection is still open.
 */
export const countReachableNodes = (nodes: readonly RingNode[], peers: readonly PeerView[]): number =>
  peers.some(({ cut }) => !cut) ? otherOnlineNodes(nodes).length : 0

export const isQuietRoom = (nodes: readonly RingNode[]): boolean =>
  otherOnlineNodes(nodes).length <= MAX_OTHERS_IN_QUIET_ROOM

function personalNews(events: readonly EventView[], me: string, head: BlockView): string | null {
  const news = events.findLast(
    ({ mine, kind, topic, agents, height }) =>
      mine &&
      head.height - height! < NEWS_BLOCKS &&
      (topic === 'heldBack' || (kind === 'social' && (agents[0] !== me || topic === 'alliance' || topic === 'broken')))
  )
  if (news === undefined) return null
  // A quoted reason would not fit.
  return news.topic === 'heldBack' ? liveText.heldBack : sentenceOf(news).replace(/: “.*/, '.')
}

export function headlineText({ status, head, nodes, peers, hasSent, hasMeme, events }: HeadlineFacts): string {
  if (isCutOff(peers)) return liveText.cut
  const news = head === null || head.status === 'tentative' ? null : personalNews(events, status.publicKey, head)
  if (news !== null) return news
  if (head === null || head.height === 0 || isQuietRoom(nodes))
    return liveText.few(otherOnlineNodes(nodes).map(({ name, kind }) => (kind === 'server' ? t.now.kind.server : name)))
  const { proposerName: name } = head
  const isMine = head.proposer === status.publicKey
  if (head.status === 'tentative') return isMine ? liveText.waits : liveText.waitsFor(name)
  if (isMine) return hasMeme ? liveText.wonWithMeme : liveText.won
  if (head.voted === true) return liveText.voted(name)
  if (hasSent) return liveText.sent(name)
  return status.role === 'light' ? liveText.checked(name) : liveText.saw(name)
}
