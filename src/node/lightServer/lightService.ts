/**
 * The part of a full node that serves light nodes. It provides state headers by height, and the
 * state that proofs are built against (proofService.ts).
 */
import type { BlockEntry } from '../../core/chain/blockTree'
import type { HeaderQuery } from '../../core/light/headerSync'
import { lightNetwork } from '../../core/light/stateHeader'
import type { StateHeader } from '../../core/light/schema'
import type { Certificate } from '../../core/schema'
import type { NodeContext } from '../base/nodeContext'
import type { StoredStateHeader } from '../ports'
import { CheckpointHeaders } from './checkpointHeaders'
import { StateHeaderIndex } from './stateHeaderIndex'
import type { ProvableState } from './stateHeaderIndex'

export class LightService {
  readonly #context: NodeContext
  readonly headers: StateHeaderIndex
  readonly checkpoints: CheckpointHeaders

  /** @param storedHeaders encoded state headers from the store, in ascending order */
  constructor(context: NodeContext, storedHeaders: readonly Uint8Array[]) {
    this.#context = context
    this.headers = new StateHeaderIndex(context.genesis, context.tree.final)
    this.headers.restore(storedHeaders)
    this.checkpoints = new CheckpointHeaders(lightNetwork(context.genesis))
  }

  /**
   * Records newly finalised blocks.
   * @returns the headers to persist
   */
  note(finals: readonly BlockEntry[], certificate: Certificate | null): StoredStateHeader[] {
    this.checkpoints.note(finals, certificate)
    return this.headers.note(finals, certificate)
  }

  /**
   * Returns the newest state that can be proved. Right after a restart, the node has not yet seen a
   * block become final. It then uses the stored certificate of its last final block.
   */
  provableState(): ProvableState | null {
    const { final } = this.#context.tree
    const certificate = this.#context.rounds.peek(final.height)?.finalisation ?? null
    if (certificate !== null) this.headers.resume(final, certificate)
    return this.headers.newest()
  }

  /**
   * Returns the state header that answers a light node's query, if there is one. The result is a
   * list of at most one header, because that is the format of the reply.
   */
  stateHeader(query: HeaderQuery): StateHeader[] {
    this.provableState()
    // Prefer a checkpoint header at exactly this height, because a light node may be starting from
    // it.
    const found = (query.height > query.above && this.checkpoints.at(query.height)) || this.headers.find(query)
    return found === null ? [] : [found]
  }
}
