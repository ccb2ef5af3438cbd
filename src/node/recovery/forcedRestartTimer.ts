/** The timer behind `--anchor-after`, which restarts a stuck room without proof that it is safe. */
import type { NodeContext } from '../base/nodeContext.ts'

export class ForcedRestartTimer {
  readonly context: NodeContext
  readonly timeoutMs: number
  /**
   * The time since which the room has been stuck while this node was connected to it. Like
   * `joinedAt`, it is a reading of the node's `AwakeClock`.
   */
  #since: number | null = null
  #peers = { count: 0, joinedAt: -Infinity }

  constructor(context: NodeContext, timeoutMs: number) {
    this.context = context
    this.timeoutMs = timeoutMs
  }

  get isEnabled(): boolean {
    return this.timeoutMs !== Infinity
  }

  /**
   * Whether the room has been stuck for the full timeout. The timer runs only while a full node on
   * another machine is connected, because otherwise this node may itself be partitioned. A peer
   * that claims to be at least two blocks ahead resets the timer until its claim is disproved. Sleep
   * and steps of the clock reset it too.
   * @param listenMs how long to wait after a new peer connects, in case it shows that the room has
   *   made progress
   */
  hasExpired(now: number, isStuck: boolean, listenMs: number): boolean {
    const { awake, peers, tree } = this.context
    const at = awake.read(now)
    if (peers.size > this.#peers.count) this.#peers.joinedAt = at
    this.#peers.count = peers.size
    const isConnected =
      this.context.hasRemoteFollowers ||
      peers.all().some(({ peer, publicKey, light }) => publicKey !== null && !light && !peers.local.includes(peer))
    const isCounting = isStuck && isConnected && peers.maxLead(tree.final.height) <= 1
    this.#since = isCounting ? Math.max(this.#since ?? at, at - awake.uninterruptedMs(now)) : null
    return this.#since !== null && at >= this.#since + this.timeoutMs && at >= this.#peers.joinedAt + listenMs
  }
}
