/**
 * Looks at the server that sent this page while no link leads to it, and once when one does again: it may have another room by now, or a room with rules that this page does not know. A node hears nothing
 * of either: it looks for the others of its own network.
 */
import type { Hex } from '../../../bridge/views'
import type { Bootstrap } from '../../bootstrap'
import type { Room } from '../settings.svelte'

/** Between two looks, ms: a person who waits in front of the page learns it soon, and a server that starts is not besieged. */
const LOOK_MS = 5000
/** By so much more than the last one a link was made later, or it is the same: its age comes in whole seconds, and a little late. */
const NEWER_LINK_MS = 3000

/** What is known of the node when the server is looked at. */
interface Present {
  networkId: Hex
  /** When the link to a server was made, ms; null: there is none, or it is unknown. */
  linkedAt: number | null
  /** The newest rules that this page knows; null: not told yet. */
  knownRules: number | null
  /** From the link that it came by. */
  room: Room | null
}

export class ServerWatch {
  news = $state.raw<'room' | 'rules' | null>(null)
  readonly #ask: () => Promise<Bootstrap>
  #timer: ReturnType<typeof setInterval> | undefined

  constructor(ask: () => Promise<Bootstrap>) {
    this.#ask = ask
  }

  /** @param onNewRoom called when the server turns out to have another room */
  begin(present: () => Present | null, onNewRoom?: () => void): void {
    this.end()
    let isLooking = false
    /** Of the last look. The server was asked a moment ago: its first link is no news. */
    let linkedAt: number | null = Infinity
    const look = async (): Promise<void> => {
      const node = present()
      if (node === null || isLooking) return
      const isSame = node.linkedAt !== null && linkedAt !== null && node.linkedAt <= linkedAt + NEWER_LINK_MS
      linkedAt = node.linkedAt
      if (isSame) return
      isLooking = true
      const server = await this.#ask().catch(() => null)
      isLooking = false
      if (server === null || timer !== this.#timer) return
      this.news = newsOf(node, server)
      if (this.news === 'room') onNewRoom?.()
    }
    const timer = setInterval(() => void look(), LOOK_MS)
    this.#timer = timer
  }

  end(): void {
    clearInterval(this.#timer)
    this.#timer = undefined
    this.news = null
  }
}

function newsOf({ networkId, knownRules, room }: Present, server: Bootstrap): ServerWatch['news'] {
  if (server.networkId === null) return null
  if (server.networkId === networkId) return server.rules !== null && knownRules !== null && server.rules > knownRules ? 'rules' : null
  // A room link may lead to somebody else's server, which has nothing to do with this one.
  const isOfServer = room === null || room.relays.some(relay => server.relays.some(other => placeOf(other) === placeOf(relay)))
  return isOfServer ? 'room' : null
}

/** `/ip4/…/tcp/…/ws` without whose key answers there: a new network has a new one. */
const placeOf = (relay: string): string => relay.split('/p2p/')[0]!
