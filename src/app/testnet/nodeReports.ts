/**
 * Lets the tabs of a testnet tell each other about the nodes that they run. A tab reports only when
 * another one asks, because browsers throttle the timers of hidden tabs but deliver their messages.
 */
import type { Hex } from '#shared/hex'
import type { Status } from '#shared/views/status'

export interface NodeReport {
  /** The node's index in the plan's workers, or null for a tab's own node. */
  worker: number | null
  phase: 'starting' | 'running' | 'stopped' | 'failed'
  /** Why the node or its agent has failed. */
  problem: string | null
  status: Status | null
  /** For a tab's own node, the stored identity that it holds or is opening. */
  identity?: string | null
  /** Whether the node is that of a closed tab, which another tab runs until it has left (standIns.ts). */
  isStandIn?: boolean
}

/** A tab that has not answered for this long is frozen or gone. */
const REPORT_TTL_MS = 10_000
/** The most tabs whose reports are kept. No more can connect to each other. */
const MAX_REPORTING_TABS = 32

type Message = { kind: 'ask' } | { kind: 'report'; tab: string; nodes: NodeReport[] }

export class ReportChannel {
  readonly #channel: BroadcastChannel
  readonly #tab = crypto.getRandomValues(new Uint32Array(2)).join('-')
  readonly #received = new Map<string, { at: number; nodes: NodeReport[] }>()

  constructor(networkId: Hex, handlers: { onAsk: () => void; onReport: () => void }) {
    this.#channel = new BroadcastChannel(`quorumble/testnet/${networkId}`)
    this.#channel.onmessage = ({ data }: MessageEvent<Message | null>) => {
      if (data?.kind === 'ask') handlers.onAsk()
      if (data?.kind !== 'report' || !Array.isArray(data.nodes)) return
      this.#expire()
      if (data.nodes.length === 0) this.#received.delete(data.tab)
      else if (this.#received.has(data.tab) || this.#received.size < MAX_REPORTING_TABS)
        this.#received.set(data.tab, { at: Date.now(), nodes: data.nodes })
      handlers.onReport()
    }
  }

  /** The nodes that the other tabs have reported recently. */
  get others(): NodeReport[] {
    this.#expire()
    return [...this.#received.values()].flatMap(({ nodes }) => nodes)
  }

  ask(): void {
    this.#post({ kind: 'ask' })
  }

  report(nodes: NodeReport[]): void {
    this.#post({ kind: 'report', tab: this.#tab, nodes })
  }

  /** Tells the other tabs that this one runs no nodes any more. */
  close(): void {
    this.report([])
    this.#channel.close()
  }

  #post(message: Message): void {
    this.#channel.postMessage(message)
  }

  #expire(): void {
    for (const [tab, { at }] of this.#received) if (at < Date.now() - REPORT_TTL_MS) this.#received.delete(tab)
  }
}
