/** Lays out the nodes on the ring around the dial, leaving a gap where the chain enters. */
import type { Hex } from '#shared/hex'
import type { AgentView } from '#shared/views/agents'
import type { PeerView, Transport } from '#shared/views/network'
import type { Status } from '#shared/views/status'
import type { SimNodeView } from '#shared/api'
import { commonText } from '../../i18n/index.ts'
import { isCutOff } from '../nodeCondition.ts'
import { nameInClass } from '../../session/openClass.svelte.ts'
import { hearsNoVotes } from '../joining/committeeTurn.ts'

export interface RingNode {
  publicKey: Hex
  name: string
  /** What the node is, if no person runs it. */
  kind: 'server' | 'bot' | null
  online: boolean
  /** Set if this tab cannot hear the node, and knows only what the chain says about it. */
  standing?: keyof typeof commonText.now.standing
  validator: boolean
  /** Whether this is the tab's own agent or, in the simulation, the node whose view is shown. */
  mine: boolean
  headHeight: number | null
  headHash: Hex | null
  finalHeight: number | null
  transport: Transport | null
  peerId: string | null
  /** Whether the user has cut the links that lead to this node, which may well be running. */
  cut: boolean
  /** The node's index in the simulation, or null in a live network. */
  index: number | null
}

/** A position on the ring, as a unit vector from the centre. The y axis points down. */
export interface RingPosition {
  x: number
  y: number
}

/** Where the ring draws its nodes. Lengths are in pixels, and `size` is the side of the ring's box. */
export interface RingGeometry {
  positions: ReadonlyMap<Hex, RingPosition>
  radius: number
  size: number
  /** Set if the avatars are small and unnamed, also when only a few of the nodes fit. */
  isCrowd?: boolean
  /** The width that is free for the ring, if that is more than `size`. */
  width?: number
}

/**
 * Maximum number of nodes on the ring. With more, each would be smaller than a touch target (44
 * px), so the table lists the others.
 */
export const MAX_RING_NODES = 48
/** Above this number of nodes, the ring on a small phone cannot show them all. */
export const RING_CROWD_THRESHOLD = 12
/**
 * An offline agent is hidden this many heights after its last heartbeat transaction. This is twice
 * as long as a heartbeat stays valid.
 */
const HIDE_OFFLINE_AFTER_HEIGHTS = 32

/** Whether the room has more members than seats. A light node knows only whether every seat is taken. */
export function isHall(status: Status | null): boolean {
  if (status?.role !== 'light') return status?.committee != null
  return status.quorum.validators >= (status.room.terms.committeeSize ?? Infinity)
}

/** Says in a word or two whether a node is there. */
export function stateText({ cut, online, standing }: RingNode): string {
  if (cut) return commonText.now.state.cut
  return standing ? commonText.now.standing[standing] : commonText.now.state[online ? 'online' : 'offline']
}

/** Returns the simulated nodes in index order. */
export function simulatedNodes(nodes: readonly SimNodeView[], agents: readonly AgentView[]): RingNode[] {
  const byKey = new Map(agents.map(a => [a.publicKey, a]))
  return nodes.map((node, index) => ({
    publicKey: node.publicKey,
    name: node.name,
    kind: null,
    online: node.online,
    validator: byKey.get(node.publicKey)?.validator ?? true,
    mine: byKey.get(node.publicKey)?.mine ?? false,
    headHeight: node.headHeight,
    headHash: node.headHash,
    finalHeight: node.finalHeight,
    transport: null,
    peerId: null,
    cut: false,
    index
  }))
}

/**
 * Returns the agents that a live node knows, including light nodes that do not vote. The node
 * itself comes first and the others follow by name, so positions stay stable as agents come and go.
 * If they do not all fit on the ring, those that are heard come first and light nodes last.
 * @param unattended the keys of the servers, and of the extra nodes in this tab
 */
export function liveNodes(
  agents: readonly AgentView[],
  peers: readonly PeerView[],
  status: Status | null,
  unattended: { servers: ReadonlySet<Hex>; inTab: readonly Hex[] } = { servers: new Set(), inTab: [] }
): RingNode[] {
  const kindOf = ({ publicKey, isBot, mine }: AgentView): RingNode['kind'] => {
    if (unattended.servers.has(publicKey)) return 'server'
    return !mine && (unattended.inTab.includes(publicKey) || isBot === true) ? 'bot' : null
  }
  const peerByKey = new Map(peers.filter(p => p.publicKey !== null).map(p => [p.publicKey!, p]))
  const isCrowded = agents.length > RING_CROWD_THRESHOLD
  function order({ mine, online, standing }: RingNode): number {
    if (mine || !isCrowded) return Number(!mine)
    return standing === 'light' ? 3 : online && standing !== 'waiting' ? 1 : 2
  }
  // An agent that has just joined appears on the chain only a block or two later.
  const all =
    !status || agents.some(({ mine }) => mine)
      ? agents
      : [...agents, { publicKey: status.publicKey, name: status.name, mine: true } as AgentView]
  const isDeaf = status !== null && hearsNoVotes(status)
  const hasQueue = isHall(status)
  function standingOf(agent: AgentView): RingNode['standing'] {
    if (agent.mine || !agent.online || status === null) return undefined
    if (agent.lightNodeSeenAt !== undefined) return peerByKey.has(agent.publicKey) ? undefined : 'light'
    if (!agent.validator) return hasQueue ? 'waiting' : undefined
    return isDeaf && !peerByKey.has(agent.publicKey) ? 'validator' : undefined
  }
  return all
    .filter(
      agent =>
        agent.mine ||
        agent.online ||
        (agent.status !== 'left' &&
          (agent.validator || (status?.height ?? 0) - agent.lastHeartbeat <= HIDE_OFFLINE_AFTER_HEIGHTS))
    )
    .map((agent): RingNode => {
      const peer = peerByKey.get(agent.publicKey)
      const ownStatus = agent.mine ? status : null
      const standing = standingOf(agent)
      return {
        publicKey: agent.publicKey,
        name: nameInClass(agent.publicKey, agent.name),
        kind: kindOf(agent),
        online: agent.mine || agent.online,
        ...(standing && { standing }),
        validator: agent.validator,
        mine: agent.mine,
        headHeight: ownStatus?.height ?? null,
        headHash: ownStatus?.headHash ?? null,
        finalHeight: (ownStatus ?? peer)?.finalHeight ?? null,
        transport: peer?.transport ?? null,
        peerId: peer?.peerId ?? null,
        cut: peer?.cut ?? (!agent.mine && isCutOff(peers)),
        index: null
      }
    })
    .sort((a, b) => order(a) - order(b) || (`${a.name} ${a.publicKey}` < `${b.name} ${b.publicKey}` ? -1 : 1))
}

/**
 * The minimum angle of the gap in the ring of nodes, through which the chain of blocks enters. It
 * is a sixth of the circle.
 */
const GAP_RADIANS = Math.PI / 3
/** The angle that a full ring's nodes span. */
export const OCCUPIED_RADIANS = 2 * Math.PI - GAP_RADIANS

/** Returns `count` evenly spaced angles, clockwise from the middle of the gap. */
export function ringAngles(count: number): number[] {
  const step = Math.min((2 * Math.PI) / count, OCCUPIED_RADIANS / Math.max(1, count - 1))
  return Array.from({ length: count }, (_, i) => Math.PI + (i - (count - 1) / 2) * step)
}

/**
 * @param gap where the chain enters: from the left or, on a phone, from the top
 * @param stretch the factor by which the ring is widened
 */
export function ringPosition(angle: number, gap: 'left' | 'top' = 'top', stretch = 1): RingPosition {
  const fromTop = gap === 'left' ? angle - Math.PI / 2 : angle
  return { x: stretch * Math.sin(fromTop), y: -Math.cos(fromTop) }
}

/** The smallest radius of a ring, in pixels, whose clock has room for tick marks beside its text. */
export const MIN_RADIUS_FOR_TICKS = 170

/** Returns the radius of the clock's rim in a ring of the given radius. */
export const dialRadius = (radius: number): number => radius * (radius < MIN_RADIUS_FOR_TICKS ? 0.56 : 0.64) + 5
