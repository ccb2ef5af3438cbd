/**
 * Checks that a peer's snapshot descends from this node's final block, because a certified snapshot
 * can still belong to a conflicting history.
 * The node sends the peer two extra requests, called probes. The first asks for the blocks after
 * this node's final block. The second asks for the peer's last state header up to that block, in
 * case the peer has pruned the blocks. Peers retain a state header for every forced restart.
 */
import { toHex } from '#core/encoding/bytes'
import type { StateHeader } from '#core/light/schema'
import { MAX_RANGE_BLOCKS } from '#core/limits'
import { blockHash } from '#core/crypto/signing'
import type { NodeContext } from '../base/nodeContext.ts'
import type { PeerId } from '../ports.ts'

/**
 * The start height that marks a range request as an ancestry probe. No other request starts at
 * height 0.
 */
export const PROBE = 0
/** After this many failed requests, the peer's snapshot is evaluated without the probe. */
const MAX_ATTEMPTS = 3

interface Probe {
  peer: PeerId
  kind: 'range' | 'header'
  /** The id of the probe request, or null until the request is sent. */
  id: number | null
  attempts: number
}

export class AncestryProbes {
  readonly context: NodeContext
  #open: Probe[] = []

  constructor(context: NodeContext) {
    this.context = context
  }

  add(peer: PeerId): void {
    if (!this.isOpen(peer))
      this.#open.push({ peer, kind: 'range', id: null, attempts: 0 }, { peer, kind: 'header', id: null, attempts: 0 })
  }

  isOpen(peer: PeerId): boolean {
    return this.#open.some(probe => probe.peer === peer)
  }

  send(): void {
    const { context } = this
    const { height } = context.tree.final
    for (const probe of this.#open) {
      probe.id ??=
        probe.kind === 'range'
          ? context.request(probe.peer, 'rangeRequest', { from: height + 1, count: MAX_RANGE_BLOCKS }, { from: PROBE })
          : context.request(probe.peer, 'stateHeaderRequest', { above: 0, height })
    }
  }

  /**
   * Marks the peer's block range probe as answered. The caller, `CatchUp`, checks the received
   * blocks for conflicts, as it does for any range.
   */
  takeRange(peer: PeerId): void {
    this.#open = this.#open.filter(probe => probe.peer !== peer || probe.kind !== 'range')
  }

  /**
   * Records a conflict if the header differs from this node's final block at that height.
   * @returns whether the reply belonged to a probe
   */
  takeHeader(id: number, header: StateHeader | undefined): boolean {
    const probe = this.#open.find(open => open.id === id)
    if (probe === undefined) return false
    this.#open = this.#open.filter(open => open !== probe)
    const own = header === undefined ? null : this.context.finalAt(header.header.height)
    if (own !== null && own !== toHex(blockHash(this.context.networkId, header!.header)))
      this.context.peers.noteConflict(probe.peer)
    return true
  }

  failed(id: number): void {
    const probe = this.#open.find(open => open.id === id)
    if (probe === undefined) return
    probe.id = null
    if (++probe.attempts >= MAX_ATTEMPTS) this.#open = this.#open.filter(open => open !== probe)
  }

  clear(): void {
    this.#open = []
  }
}
