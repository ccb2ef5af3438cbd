/**
 * The part of a full node that serves light nodes. It provides state headers by height, the
 * state that proofs are built against (proofService.ts) and, on a server, the `headers` feed.
 */
import type { BlockEntry } from '#core/chain/blockTree'
import type { HeaderQuery } from '#core/light/headerSync'
import { lightNetwork } from '#core/light/stateHeader'
import { fromUtf8 } from '#core/encoding/bytes'
import type { MessageOf } from '#core/encoding/wire'
import { MAX_HEIGHT } from '#core/light/schema'
import type { StateHeader } from '#core/light/schema'
import { proveAgents } from '#core/proofs/agentRecords'
import type { ValuesReply } from '#core/proofs/proofSchema'
import { noValues, proveValues } from '#core/proofs/stateValues'
import type { Certificate } from '#core/schema'
import type { NodeContext } from '../base/nodeContext.ts'
import type { StoredStateHeader } from '../ports.ts'
import { CheckpointHeaders } from './checkpointHeaders.ts'
import { HeaderFeed } from './headerFeed.ts'
import { StateHeaderIndex } from './stateHeaderIndex.ts'
import type { ProvableState } from './stateHeaderIndex.ts'

export class LightService {
  readonly #context: NodeContext
  readonly headers: StateHeaderIndex
  readonly checkpoints: CheckpointHeaders
  readonly #feed = new HeaderFeed()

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
    const stored = this.headers.note(finals, certificate)
    const update = this.#context.isRelay ? this.#feed.next(finals, this.headers.newest()) : null
    if (update !== null)
      this.#context.effect({ type: 'broadcast', feed: 'headers', message: { kind: 'headerUpdate', value: update } })
    return stored
  }

  /**
   * Returns the newest state that can be proved. Right after a restart, the node has not yet seen a
   * block become final. It then uses the stored certificate of its last final block.
   */
  provableState(): ProvableState | null {
    const { tree } = this.#context
    const { final } = tree
    const certificate = this.#context.rounds.peek(final.height)?.finalisation ?? null
    if (certificate !== null) this.headers.resume(final, certificate, tree.get(final.parent))
    return this.headers.newest()
  }

  agents(keys: readonly Uint8Array[]): MessageOf<'agentsReply'>['value'] {
    const provable = this.provableState()
    return provable === null
      ? { headers: [], records: [] }
      : { headers: [provable.header], records: proveAgents(provable.entry.state!, keys) }
  }

  values(subjects: readonly Uint8Array[]): ValuesReply {
    const provable = this.provableState()
    if (provable === null) return noValues('nothing-final')
    return proveValues(this.#context.networkId, provable.header, provable.entry.state!, subjects.map(fromUtf8))
  }

  /** Returns the state headers that answer a light node's query, as `StateHeaderReply` describes. */
  stateHeader(query: HeaderQuery): StateHeader[] {
    this.provableState()
    if (query.height === MAX_HEIGHT && this.#context.features.headerPaths) return this.headers.path(query.above)
    // Prefer a checkpoint header at exactly this height, because a light node may be starting from
    // it.
    const found = (query.height > query.above && this.checkpoints.at(query.height)) || this.headers.find(query)
    return found === null ? [] : [found]
  }
}
