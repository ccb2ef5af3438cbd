/**
 * Decides which simulated nodes are linked. Those in gossip form a full mesh, and a follower is linked
 * only to the servers.
 */
import type { Input } from '#node/base/messages'
import type { Scenario } from './scenario.ts'
import { serverCount } from './simNode.ts'
import type { SimNode } from './simNode.ts'

export const isRunningFollower = ({ feed, online, asleep }: SimNode): boolean => feed !== null && online && !asleep

export class SimLinks {
  readonly nodes: readonly SimNode[]
  /**
   * The partitions that have closed the links between their two sides. Each entry lists the nodes
   * on one side.
   */
  readonly closedPartitions = new Set<readonly number[]>()
  readonly #servers: number

  constructor(nodes: readonly SimNode[], scenario: Scenario) {
    this.nodes = nodes
    this.#servers = serverCount(scenario)
  }

  get offersFeeds(): boolean {
    return this.#servers > 0
  }

  /** Returns the peers of a node. A server's followers are not among them. */
  peersOf(node: SimNode): SimNode[] {
    const closed = [...this.closedPartitions]
    const candidates = node.feed === null ? this.nodes : this.nodes.slice(0, this.#servers)
    return candidates.filter(
      other =>
        other !== node &&
        other.online &&
        !other.asleep &&
        other.feed === null &&
        closed.every(left => left.includes(other.index) === left.includes(node.index))
    )
  }

  /** Returns the input that tells a node its links. */
  inputFor(node: SimNode): Extract<Input, { type: 'links' }> {
    const peers = this.peersOf(node).map(({ index }) => String(index))
    const hasRemoteFollowers = node.index < this.#servers && this.nodes.some(isRunningFollower)
    return {
      type: 'links',
      peers,
      ...(node.feed !== null && peers.length > 0 && { feeding: peers }),
      ...(hasRemoteFollowers && { hasRemoteFollowers })
    }
  }

  /** Returns the running nodes that notice when this one comes or goes, including itself. */
  concernedBy(node: SimNode): SimNode[] {
    if (node.feed !== null) {
      const isOnlyFollower = !this.nodes.some(other => other !== node && isRunningFollower(other))
      return [...(isOnlyFollower ? this.nodes.slice(0, this.#servers) : []), node].filter(({ online }) => online)
    }
    return this.nodes.filter(({ online, feed }) => online && (feed === null || node.index < this.#servers))
  }
}
