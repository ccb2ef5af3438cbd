/** Decides whether this tab runs a light or a full node. */
import type { Bootstrap } from '../bootstrap.ts'
import type { SessionEnvironment } from '../environment.ts'
import { largeStateOf } from './startOptions.ts'

export class NodeRole {
  /** The network of the last class that this page has found, or null if it has found none. */
  classNetworkId = $state<string | null>(null)
  /** Whether the last start asked for a full node and got a light one, because of the state's size. */
  hasDeclinedState = $state(false)
  readonly #environment: SessionEnvironment
  readonly #server: () => Bootstrap | null

  /** @param server returns the server's bootstrap data from the last start */
  constructor(environment: SessionEnvironment, server: () => Bootstrap | null) {
    this.#environment = environment
    this.#server = server
  }

  /**
   * The node's current or future role. Unless the user has chosen one, a phone is a full node in a
   * class or a testnet, which need its vote, and a light node elsewhere. So is any device that lacks
   * the state of a large room.
   */
  get current(): 'light' | 'full' {
    const { isSmallDevice, settings } = this.#environment
    const prefersLight = isSmallDevice || this.hasDeclinedState
    return settings.role ?? (prefersLight && !this.#needsEveryVote ? 'light' : 'full')
  }

  /** Whether the tab is a light node only because the room's state is large. */
  get isLightForSize(): boolean {
    return this.hasDeclinedState && this.#environment.settings.role === null
  }

  /** What a light node would download to vote, in bytes, or null if that is little or the node is a full one. */
  get votingDownload(): number | null {
    return this.current === 'light' ? largeStateOf(this.#environment.settings, this.#server()) : null
  }

  get #needsEveryVote(): boolean {
    const { settings } = this.#environment
    // A network that exists only in this browser has no id until its node runs.
    const networkId = settings.room?.networkId ?? this.#server()?.networkId ?? this.classNetworkId
    const isInClass = this.classNetworkId !== null && this.classNetworkId === networkId
    return isInClass || settings.isInTestnet
  }

  /**
   * Looks for a class if that decides the role. A phone that started as a light node would give up
   * its vote at every reload.
   */
  async lookForClass(server: Bootstrap): Promise<void> {
    const mayBeLight = this.current === 'light' || this.stateToDecline !== null
    if (server.networkId === null || this.#environment.settings.role !== null || !mayBeLight) return
    this.classNetworkId = await this.#environment.findClass()
  }

  /** The size of a large state, if this tab would be a full node only by default. */
  get stateToDecline(): number | null {
    const { settings } = this.#environment
    const isFullByDefault = settings.role === null && this.current === 'full' && !this.#needsEveryVote
    return isFullByDefault ? largeStateOf(settings, this.#server()) : null
  }
}
