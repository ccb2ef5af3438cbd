/**
 * Polls the server that served this page while the node has no connection to it, and once after
 * each reconnection. The server may now host a different room, or use rules that this build does
 * not know. The node cannot detect either case, because it only looks for peers of its own network.
 */
import type { Hex } from '#shared/hex'
import type { Bootstrap } from '../bootstrap.ts'
import type { Room } from '../settings.svelte.ts'

/**
 * How often the server is polled. The interval is short enough that a waiting user soon sees a
 * change, and long enough not to flood a server that is starting.
 */
const POLL_INTERVAL_MS = 5000
/**
 * A connection counts as new only if it started more than this long after the previous one.
 * Connection ages are reported in whole seconds and slightly late.
 */
const RECONNECT_TOLERANCE_MS = 3000

/** The node's state at the time of a poll. */
interface NodeSnapshot {
  networkId: Hex
  /**
   * When the connection to a server was opened (Unix time in milliseconds), or null if there is
   * none or it is unknown.
   */
  linkedAt: number | null
  /**
   * The newest rules version that this build knows, or null if the node has not reported it yet.
   */
  knownRules: number | null
  /** The room from the link that this tab joined through, if any. */
  room: Room | null
}

export class ServerWatch {
  change = $state.raw<'room' | 'rules' | null>(null)
  readonly #fetchBootstrap: () => Promise<Bootstrap>
  #timer: ReturnType<typeof setInterval> | undefined

  constructor(fetchBootstrap: () => Promise<Bootstrap>) {
    this.#fetchBootstrap = fetchBootstrap
  }

  /** @param onNewRoom called when the server turns out to host a different room */
  start(getSnapshot: () => NodeSnapshot | null, onNewRoom?: () => void): void {
    this.stop()
    let isPolling = false
    /**
     * When the server connection was opened, as of the previous poll. The initial value of Infinity
     * stops the first connection from triggering a request. That request would repeat the one made
     * at start-up.
     */
    let linkedAt: number | null = Infinity
    const poll = async (): Promise<void> => {
      const node = getSnapshot()
      if (node === null || isPolling) return
      const isSameConnection =
        node.linkedAt !== null && linkedAt !== null && node.linkedAt <= linkedAt + RECONNECT_TOLERANCE_MS
      linkedAt = node.linkedAt
      if (isSameConnection) return
      isPolling = true
      const server = await this.#fetchBootstrap().catch(() => null)
      isPolling = false
      if (server === null || timer !== this.#timer) return
      this.change = detectChange(node, server)
      if (this.change === 'room') onNewRoom?.()
    }
    const timer = setInterval(() => void poll(), POLL_INTERVAL_MS)
    this.#timer = timer
  }

  stop(): void {
    clearInterval(this.#timer)
    this.#timer = undefined
    this.change = null
  }
}

function detectChange({ networkId, knownRules, room }: NodeSnapshot, server: Bootstrap): ServerWatch['change'] {
  if (server.networkId === null) return null
  if (server.networkId === networkId)
    return server.rules !== null && knownRules !== null && server.rules > knownRules ? 'rules' : null
  // A room link may point to an unrelated server, in which case this server's room is irrelevant.
  const isServersRoom =
    room === null ||
    room.relays.some(relay => server.relays.some(other => withoutPeerId(other) === withoutPeerId(relay)))
  return isServersRoom ? 'room' : null
}

/**
 * Strips the peer id from a relay address, because a server with a new network also has a new peer
 * id.
 */
const withoutPeerId = (relay: string): string => relay.split('/p2p/')[0]!
